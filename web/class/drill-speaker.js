// The speaker's window during a drill: the note that is due, its lines, and what the room proposes and guesses.
//
// It only shows what the wall says (`drill-wall.js`), and its buttons do something over there.

import { fill, inOrder, printed, prose } from "./drill-parts.js";
import { answered, question, tallied } from "./drill-poll.js";
import { stepsOf } from "./drill-steps.js";
import { clock, id, make, say } from "./parts.js";

/// A vote on more lines is no choice.
const VOTE_MAX = 4;

const wall = new BroadcastChannel("slotscope-class");
const tell = (drill, what) => wall.postMessage({ drill, what });
/// The proposals as they stand in the list.
let listed = [];

/// The second press of a double click would type the line again, or press what comes in its place.
const button = (name, words, deed, attributes = {}) =>
  make("button", { type: "button", class: "minor", click: (event) => event.detail < 2 && deed(), "data-testid": `notes-${name}`, ...attributes }, words);
const main = { class: "main" };

const ways = (line) => [button("type", say("type-it"), () => tell("type", line)), button("guess", say("let-guess"), () => tell("guess", line))];
const strike = (text) => button("strike", "×", () => tell("strike", text), { class: "strike", title: say("strike"), "aria-label": say("strike") });
const vote = (name, lines) => button(name, say("let-vote", { n: lines.length }), () => tell("vote", lines));

function note({ says, until }, at, all, isLed) {
  const free = button("free", say("set-free"), () => wall.postMessage({ deed: "lead" }), main);
  return [
    make("div", { class: "note" }, says.map((text) => make("p", {}, prose(text)))),
    make("p", { class: "ways" },
      at + 1 < all ? button("next-note", say("next-note"), () => tell("turn", 1), main) : isLed ? free : undefined,
      at > 0 && isLed ? button("last-note", say("back"), () => tell("turn", -1)) : undefined,
      make("span", {}, say("note-of", { n: at + 1, of: all }), until ? ` · ${say("note-until", { time: clock(until * 60_000) })}` : "")),
  ];
}

function offered({ lines, choice }) {
  const row = (line) => make("li", { "data-testid": "notes-line", "data-line": line }, make("code", {}, line), ways(line));
  return [choice && vote("vote", choice.slice(0, VOTE_MAX)), make("ul", { class: "lines" }, lines.map(row))];
}

function proposed(proposals) {
  const row = ({ text, count }) => make("li", { "data-testid": "notes-proposal", "data-line": text, "data-count": `${count}` },
    make("b", {}, `${count}`), make("code", {}, text), ways(text), strike(text));
  const first = [...proposals].sort((one, other) => other.count - one.count).slice(0, VOTE_MAX).map(({ text }) => text);
  return [
    make("h2", {}, say("room-proposes")),
    proposals.length ? make("ul", { class: "lines" }, proposals.map(row)) : make("p", { class: "faint" }, say("no-proposals")),
    first.length > 1 && vote("vote-proposals", first),
  ];
}

function polled(poll, here) {
  const { kind, answers, result, isShown } = poll;
  const drop = (words, attributes) => button("drop", say(words), () => tell("drop"), attributes);
  if (!answers) return [make("p", {}, say("preparing")), drop("never-mind")];
  const most = Math.max(...result.map(({ count }) => count));
  const beside = ({ text, count }) => {
    if (kind === "vote" && isShown) return button("type", say("type-it"), () => tell("type", text), { "data-line": text, ...(count === most && main) });
    return answers.length === 0 ? strike(text) : undefined;
  };
  const reveal = button("reveal", say(kind === "vote" ? "end-vote" : "reveal"), () => tell("reveal"), main);
  return [
    make("h2", {}, question(poll)),
    make("p", { class: "ways" }, !isShown ? [reveal, drop("never-mind")] : drop("to-terminal", kind === "guess" ? main : {}),
      make("span", { "data-testid": "notes-guessed" }, say("answered", { n: answered(result), of: here }))),
    make("ul", { class: "tallies" }, tallied(result, beside)),
  ];
}

function judged({ verdict, felt, prices }) {
  const row = ({ line, says, to }) => make("li", { "data-testid": "notes-price" },
    make("span", {}, make("code", {}, line), make("br"), says), button("from-here", say("from-here"), () => tell("open", to)));
  return [
    make("h2", { "data-testid": "notes-verdict", "data-verdict": verdict.id }, say("verdict-felt", { verdict: verdict.words, felt })),
    ...verdict.sentences.map((text) => make("p", {}, prose(text))),
    make("ul", { class: "lines" }, prices.map(row)),
  ];
}

function tools({ done, presses, showsRuns }, isLed) {
  return [
    !done && button("close", say("close-alert"), () => tell("press", "drill-done")),
    presses.map(([name, words]) => button(name, words, () => tell("press", name))),
    !isLed && button("all-runs", say(showsRuns ? "hide-runs" : "all-runs"), () => tell("runs")),
  ];
}

function others({ causes, twist }) {
  const cause = (one, at) => button("cause", say("cause-n", { n: at + 1 }), () => wall.postMessage({ teach: one.fragment }),
    { "data-twist": one.twist ?? "", "aria-pressed": `${one.twist === twist}` });
  return [make("span", {}, say("start-with")), causes.map(cause)];
}

function solution({ story, good }) {
  const part = (title, texts) => [make("h2", {}, say(title)), ...texts.map((text) => make("p", {}, prose(text)))];
  return [part("hints", story.hints), part("cause", story.cause), part("repair", [...story.repair, ...story.procedures]),
    make("h2", {}, say("good-run")), make("pre", { class: "printed" }, good.join("\n"))];
}

/// Shows the drill as the wall has it, or none.
export function drawDrill(drill, seen) {
  document.body.toggleAttribute("data-drill", Boolean(drill));
  id("notes-drill-trouble").textContent = drill?.trouble ?? "";
  id("notes-drill").hidden = !drill?.story;
  if (!drill?.story) return;
  const { poll, done, last } = drill, steps = stepsOf(drill), at = seen.led ? Math.min(drill.step, steps.length - 1) : steps.length - 1;
  const types = !poll && !done;
  const part = (name, isShown, what, draw) => fill(id(`notes-${name}`), [Boolean(isShown), what], () => isShown && draw());
  const fresh = seen.drill?.proposals ?? [];
  const proposals = id("notes-proposals").matches(":hover") ? inOrder(fresh, listed) : fresh;
  listed = proposals.map(({ text }) => text);
  id("notes-place").textContent = `${say("drill", { n: Number(drill.drill) })} · ${drill.story.title}`;
  part("step", true, [steps[at], at, seen.led], () => note(steps[at], at, steps.length, seen.led));
  part("lines", types && steps[at].lines.length, steps[at], () => offered(steps[at]));
  part("proposals", types && seen.led, proposals, () => proposed(proposals));
  part("poll", poll, [poll, seen.here], () => polled(poll, seen.here));
  part("judged", done, [drill.verdict, drill.prices], () => judged(drill));
  part("last", !done && last, last, () => printed(last));
  part("presses", true, [done, drill.presses, drill.showsRuns, seen.led], () => tools(drill, seen.led));
  part("causes", true, [drill.causes, drill.twist], () => others(drill));
  part("solution", true, drill.story, () => solution(drill));
  id("notes-typing").hidden = !types;
}

id("notes-typing").addEventListener("submit", (event) => {
  event.preventDefault();
  const field = id("notes-own-line");
  if (field.value.trim()) tell(event.submitter?.value ?? "type", field.value.trim());
  field.value = "";
});
