// A student's phone while the class plays a drill together: the alert, the last output, and a say in what comes next.
//
// The run is played here, too, so that all of it is in the student's own language.

import { fill, inOrder, player, printed, prose, send } from "./drill-parts.js";
import { question } from "./drill-poll.js";
import { Refused, id, make, say } from "./parts.js";

/// What is tedious to type on a phone. The same in every drill, so that they give nothing away.
const TAPS = ["redis-cli -p", "log", "app", "start", "CLUSTER", "NODES", "INFO", "replication", "| grep", "| tail"];

const play = player();
const [form, field] = [id("class-say"), id("class-say-text")];
let key, heard, place, report;
/// The proposals as they stand in the list.
let listed = [];
/// What was answered to which question. The class says it back only with its next news.
let own = {};
/// Counts what was sent: only the last is worth sending again.
let sent = 0;

const ownAnswer = () => (own.question === heard.question ? own.answer : heard.answer ?? heard.drill.guess);
const isAsked = () => heard.open && heard.drill.poll !== "propose";
const complain = (words) => { id("class-drill-trouble").textContent = words; };

/// Whether the class has got it.
async function tell(what, said) {
  const number = ++sent;
  complain("");
  try {
    await send(what, key, said, () => number === sent);
    return true;
  } catch (error) {
    complain(say(!(error instanceof Refused) ? "trouble-network" : error.message === "full" ? "too-many-lines" : "not-a-line"));
    return false;
  }
}

async function answer(what, said, given) {
  const { question } = heard;
  if (!await tell(what, { question, ...said })) return false;
  own = { question, answer: given };
  draw();
  return true;
}

function page({ story, verdict, felt, last }) {
  if (verdict) {
    return [make("p", { class: "from", "data-testid": "class-verdict", "data-verdict": verdict.id }, verdict.words), make("h1", {}, prose(verdict.sentence)),
      ...verdict.sentences.slice(1).map((text) => make("p", {}, prose(text))), make("p", {}, felt)];
  }
  return [
    make("p", { class: "from" }, story.from), make("h1", { "data-testid": "class-alert" }, prose(story.alert)),
    story.context.map((text) => make("p", {}, prose(text))), last && printed(last),
  ];
}

const choice = (name, text, isOwn, click, count) =>
  make("button", { click, "data-testid": name, "data-text": text, "data-count": count, "aria-pressed": `${isOwn}` }, make("code", {}, text), count && make("b", {}, count));

function asked({ poll, line, answers }, given) {
  return [
    make("h2", {}, question({ kind: poll, line })),
    answers.map((text, at) => choice("class-option", text, at === given, () => answer("answer", { answer: at }, at))),
    typeof given === "string" && make("p", {}, say("you-guessed"), make("code", {}, given)),
  ];
}

function proposed(proposals, mine) {
  const second = (text) => () => tell("propose", { line: text === mine ? null : text });
  return [
    make("h2", {}, say("what-to-type")),
    proposals.map(({ text, count }) => choice("class-proposal", text, text === mine, second(text), `${count}`)),
    make("p", {}, say(proposals.length ? "second-how" : "propose-how")),
  ];
}

function draw() {
  if (!heard?.drill) return;
  const { drill } = heard, given = ownAnswer(), writes = isAsked() && drill.answers.length === 0;
  const proposes = !isAsked() && !report?.done;
  const proposals = inOrder(drill.proposals, listed);
  listed = proposals.map(({ text }) => text);
  const guessed = drill.poll === "guess" && (drill.answers[given] ?? given);
  fill(id("class-drill-page"), report?.run, () => report && page(report));
  fill(id("class-drill-asks"), isAsked() ? [heard.question, given] : [proposes, proposals, drill.proposal, guessed], () => (isAsked() ? asked(drill, given) : [
    typeof guessed === "string" && make("p", {}, say("you-guessed"), make("code", {}, guessed)),
    ...(proposes ? proposed(proposals, drill.proposal) : []),
  ]));
  form.hidden = !writes && !proposes;
  // Half a line is no guess.
  if (form.dataset.writes !== `${writes}`) field.value = "";
  form.dataset.writes = writes;
  // As much as the class takes (`native/src/commands/class/room/drill.rs`).
  field.maxLength = writes ? 60 : 160;
  field.placeholder = field.ariaLabel = say(writes ? "guess-hint" : "line-hint");
  id("class-say-send").textContent = say(writes ? "send-guess" : "propose");
  const tap = (word) => make("button", { type: "button", click: () => { field.value = `${field.value.trimEnd()} ${word} `.trimStart(); } }, word);
  fill(id("class-taps"), [writes, report?.ports], () => !writes && [...TAPS, ...report?.ports ?? []].map(tap));
  const words = !isAsked() ? "on-call" : (given ?? null) === null ? "guess" : "guessed";
  id("class-state").textContent = say(writes && words === "guess" ? "write-guess" : words);
  document.body.dataset.state = words;
}

/// Shows the drill of these news to the student with this key; without news, nothing.
export function showDrill(news, seat) {
  const isNew = news?.open && !(heard?.open && heard.question === news.question);
  [heard, key] = [news, seat];
  id("class-drill").hidden = !news;
  if (!news) return;
  draw();
  if (isNew) id("class-drill-asks").scrollIntoView({ block: "nearest" });
  if (news.place === place) return;
  place = news.place;
  play("report", place).then((now) => {
    report = now;
    draw();
  }, (error) => {
    // The next news try it again.
    place = undefined;
    complain(error.message);
  });
}

form.addEventListener("submit", async (event) => {
  event.preventDefault();
  const text = field.value.trim();
  if (text && await (isAsked() ? answer("guess", { text }, text) : tell("propose", { line: text }))) field.value = "";
});
