// The speaker's window: what to say now, what to do next, and the question that comes.
//
// It stands on the laptop while the other window is on the wall. It shows what the class answered before the
// class sees it, and its buttons do something over there.

import { drillOf, fill, named } from "./drill-parts.js";
import { drawDrill } from "./drill-speaker.js";
import { UNTOUCHED, ask, bars, clock, dress, id, lang, languages, make, say, speak } from "./parts.js";
import { plans } from "./plans.js";
import { saveResults } from "./results.js";

const wall = new BroadcastChannel("slotscope-class");
/// Since when the class is in a lesson.
let began;
/// Notes by lesson, as they were read; none while they come.
const read = {};
let at = {};
let ends;
/// The answers that can be pressed here, and since when.
let offered = "", since = 0;
/// Who presses "Go on" twice has not answered what comes then.
const HASTY_MS = 800;

/// `notes.txt` of a lesson: by screen and face, what is said, done and asked in a language.
function parse(text, language) {
  const notes = {};
  let here;
  for (const row of text.split("\n")) {
    const [, kind, rest] = row.match(/^(\w+) (.+)$/) ?? [];
    if (kind === "go") here.go = rest;
    else if (kind === "at") here = notes[rest] = { say: [], do: [], ask: [] };
    else if (here?.[kind] && rest.startsWith(`${language} `)) here[kind].push(rest.slice(language.length + 1));
  }
  return notes;
}

/// The same in the speaker's language; at a screen without a word in it, in English.
function inOwnWords(text) {
  const own = Object.entries(parse(text, lang())).filter(([, here]) => here.say.length > 0);
  return { ...parse(text, languages[0].id), ...Object.fromEntries(own) };
}

async function notesOf(lesson) {
  if (!(lesson in read)) {
    read[lesson] = undefined;
    const answer = await fetch(`notes/${lesson}.txt`);
    read[lesson] = answer.ok ? inOwnWords(await answer.text()) : {};
    draw();
  }
  return read[lesson];
}

/// What is so on which version, by fact and language. Notes can be read without it.
let facts = {};
const FACT = /\[([^\]]+)\]\(fact:([a-z-]+)\)/g;

/// A note, and below it what of it depends on the version: `[words](fact:forget)`.
function noted(text) {
  const lines = [...text.matchAll(FACT)].flatMap(([, , fact]) => facts[fact]?.[lang()] ?? []);
  return [text.replace(FACT, "$1"), lines.map((line) => make("small", {}, line))];
}

const isMap = (place) => /^#\/(learn)?$/.test(place);

function draw() {
  const notes = read[at.lesson] ?? {};
  const here = notes[at.face === "told" ? at.screen : `${at.screen} ${at.face}`];
  id("notes-place").textContent = at.lesson ? say("lesson", { n: Number(at.lesson) }) : "";
  id("notes-say").replaceChildren(...(here?.say ?? [say(isMap(at.place) ? "notes-begin" : "no-notes")]).map((text) => make("p", {}, ...noted(text))));
  id("notes-do").replaceChildren(...noted(here?.do.join(" ") ?? "").flat());
  const asked = (here?.ask ?? []).map((text) => text.split(" = "));
  id("notes-asked").replaceChildren(...asked.map(([question, answer]) =>
    make("p", {}, make("span", {}, say("may-ask")), make("b", {}, ...noted(question)), ...noted(answer ?? ""))));
  const button = id("notes-next");
  button.textContent = at.next ?? "";
  button.hidden = !at.next;
  const other = id("notes-go");
  other.hidden = !here?.go;
  other.textContent = say("lesson", { n: Number(here?.go) });
  other.onclick = () => wall.postMessage({ teach: `#/learn/${here.go}?at=${UNTOUCHED}` });
}

function drawClass(seen, answers) {
  const { counts = [], seats = [], runs = [], here = 0 } = seen;
  const answered = counts.reduce((sum, count) => sum + count, 0);
  // The speaker answers here as well as on the wall.
  if (offered !== answers.join()) [offered, since] = [answers.join(), performance.now()];
  const answer = (n) => performance.now() - since > HASTY_MS && wall.postMessage({ answer: `${n}` });
  const press = (n) => ({ role: "button", tabindex: "0", click: () => answer(n) });
  id("class-bars").replaceChildren(...(answers.length === counts.length ? bars(answers, counts, seen.open ? press : undefined) : []));
  id("class-here").textContent = say("here", { n: here }) + (answered && answers.length ? ` · ${say("answered", { n: answered, of: here })}` : "");
  id("class-seats").replaceChildren(...seats.map((seat) =>
    make("li", { "data-here": `${seat.here}`, "data-answered": `${seat.answered}` }, named(seat))));
  fill(id("class-runs"), runs, () => runs.map((run) =>
    make("li", {}, make("button", { click: () => wall.postMessage({ go: run.run }) }, named(run), run.verdict && ` · ${run.verdict}`))));
  id("notes-lead").textContent = say(seen.led ? "set-free" : "lead");
  ends = (seen.left ?? null) === null ? undefined : Date.now() + seen.left;
}

wall.addEventListener("message", ({ data }) => {
  if (!data.at) return;
  drawClass(data.seen, data.answers);
  // While a lesson moves, it still says the old.
  if (data.at.moves) return;
  // The map lies between two classes, and a moment without a lesson between two lessons.
  // The notes of a drill count from its beginning.
  if (drillOf(data.at.place) && drillOf(data.at.place) !== drillOf(at.place)) began = Date.now();
  else if (data.at.lesson) began ??= Date.now();
  else if (isMap(data.at.place)) began = undefined;
  // What is said now stands on top.
  if (data.at.screen !== at.screen || drillOf(data.at.place) !== drillOf(at.place)) scrollTo(0, 0);
  at = { ...data.at, next: data.next };
  if (at.lesson) notesOf(at.lesson);
  draw();
  drawDrill(data.onCall, data.seen);
});

dress();
await speak();
const TOOLS = ["back", "lead", "answers", "freeze", "spotlight", "minute", "stop", "door"];
id("notes-tools").append(...TOOLS.map((name) =>
  make("button", { click: () => wall.postMessage({ deed: name }), "data-testid": `notes-${name}` }, say(name))));
// Saved from this window, the file does not show on the wall.
id("notes-tools").append(make("button", { click: () => saveResults(location.hash.slice(1)), "data-testid": "notes-results" }, say("results")));
id("notes-next").addEventListener("click", () => wall.postMessage({ deed: "next" }));
id("class-plans").append(...plans((teach) => wall.postMessage({ teach })));
addEventListener("keydown", (event) => {
  const deed = { PageDown: "next", ArrowRight: "next", PageUp: "back", ArrowLeft: "back" }[event.key];
  if (deed && !(event.target.matches("input") && event.key.startsWith("Arrow"))) wall.postMessage({ deed });
});
setInterval(() => {
  id("notes-clock").textContent = began ? clock(Date.now() - began) : "";
  const countdown = id("class-countdown");
  countdown.hidden = ends === undefined || Date.now() > ends + 5000;
  countdown.textContent = clock(ends - Date.now());
}, 250);
draw();
wall.postMessage({ deed: "hello" });
try {
  facts = await ask("facts");
  draw();
} catch { /* The notes say the rest. */ }
