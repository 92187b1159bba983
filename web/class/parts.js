// What do the three pages of a class have in common?
//
// Their words, their requests, and the ordinary page in a frame. It is led by its address, asked and heard
// by messages (`web/src/model/iframe.rs`), and what it shows is read by its contract (`web/TESTIDS.md`).

export const id = (name, within = document) => within.querySelector(`[data-testid="${name}"]`);

/// An element with its attributes; functions are listeners, and text can never become markup.
export function make(tag, attributes = {}, ...inside) {
  const element = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) {
    if (typeof value === "function") element.addEventListener(name, value);
    else if (value !== undefined && value !== false) element.setAttribute(name, value === true ? "" : value);
  }
  element.append(...inside.flat().filter((one) => one !== undefined && one !== null));
  return element;
}

// --- Words ---------------------------------------------------------------------------------------

/// The program's list of languages, English first: `id`, `tag` and `name` of each.
export let languages = [];
let words = {};

/// The language that was asked for, was chosen in the page, or is the reader's own.
export function lang() {
  const asked = new URLSearchParams(location.search).get("lang") ?? recall("lang") ?? navigator.language;
  return (languages.find((one) => one.id === asked.toLowerCase().split(/[-_]/)[0]) ?? languages[0]).id;
}

/// Loads the words of the reader's language, and puts them where the page names them.
export async function speak() {
  languages = await (await fetch("words/languages.json")).json();
  const chosen = lang();
  words = await (await fetch(`words/${chosen}.json`)).json();
  document.documentElement.lang = languages.find((one) => one.id === chosen).tag;
  // The page in the frame speaks the same.
  keep("lang", chosen);
  for (const element of document.querySelectorAll("[data-say]")) element.textContent = say(element.dataset.say);
  for (const element of document.querySelectorAll("[data-hint]")) element.placeholder = say(element.dataset.hint);
  document.title = `${say("class")} · Slotscope`;
}

/// A sentence; `{n}` in it stands for a value.
export function say(key, values = {}) {
  return (words[key] ?? key).replace(/\{(\w+)\}/g, (_, name) => values[name] ?? "");
}

/// What the ordinary page remembers, under its names. A browser that keeps nothing is no obstacle.
export function recall(name) {
  try { return localStorage.getItem(`slotscope-${name}`); } catch { return null; }
}

export function keep(name, value) {
  try { localStorage.setItem(`slotscope-${name}`, value); } catch { /* It is chosen again next time. */ }
}

/// The colours of the page: as it was chosen there, or as the system has them.
export function dress() {
  const dark = matchMedia("(prefers-color-scheme: dark)").matches ? "dark" : "light";
  document.documentElement.dataset.theme = new URLSearchParams(location.search).get("theme") ?? recall("theme") ?? dark;
}

// --- Requests ------------------------------------------------------------------------------------

/// A request that the class refused: `message` says what for.
export class Refused extends Error {}

/// After so long a network has lost the request. Whoever waits for news is answered within 20 s.
const LOST_MS = 30_000;

export async function ask(what, key, said) {
  const body = said && JSON.stringify(said);
  const headers = { "x-key": key ?? "" };
  const signal = AbortSignal.timeout(LOST_MS);
  const answer = await fetch(`../api/${what}`, { method: body ? "POST" : "GET", headers, body, signal, cache: "no-store" });
  if (answer.status === 429) throw new Error("too fast");
  const heard = await answer.json();
  if (!answer.ok) throw new Refused(heard.error);
  return heard;
}

/// Hears all news, one after the other, as long as the page lives; `then(undefined)` says that the class
/// does not answer. Ends when the class does not know the key any more.
export async function follow(what, key, then) {
  let news = 0;
  for (;;) {
    try {
      const heard = await ask(`${what}?since=${news}`, key);
      news = heard.news;
      then(heard);
      // Forty answers in one second are two pictures, not forty; so are forty proposals.
      if (what === "class" || heard.drill) await pause(200);
    } catch (error) {
      if (error instanceof Refused) return error.message;
      then(undefined);
      await pause(1500);
    }
  }
}

export const pause = (ms) => new Promise((done) => setTimeout(done, ms));

// --- The page in the frame -----------------------------------------------------------------------

/// What the browser keeps of a lesson before anything was pressed in it: it leads to the beginning.
export const UNTOUCHED = "2AAAAAAA";

/// Puts the ordinary page into `frame`, and calls `then` each time it was loaded. `hears` has a function for
/// each type of message that is wanted of it:
///
/// - `place`, with a `fragment`: the page is somewhere else, and this leads another one there;
/// - `run`, with a `fragment`: the run that was asked for;
/// - `private`: that run is of somebody's own cluster, and stays where it is.
export function hold(frame, query, place, then, hears) {
  addEventListener("message", ({ origin, source, data }) => {
    if (origin === location.origin && source === frame.contentWindow) hears[data?.type]?.(data);
  });
  frame.addEventListener("load", () => then(frame.contentWindow));
  frame.toggleAttribute("data-holds", true);
  frame.src = `../index.html?${query}${place}`;
}

/// Asks the page for something: `{ type: "run" }`, or `{ type: "answer", choice }` to the question that it shows.
export const wish = (frame, message) => frame.contentWindow.postMessage(message, location.origin);

/// What a lesson in the frame shows: which screen, and whether it tells, asks or answers.
export function shown(frame) {
  const page = frame.contentDocument;
  const lesson = page && id("lesson", page);
  if (!lesson) return {};
  const { lesson: number, screen, face, moving } = lesson.dataset;
  const answers = [...page.querySelectorAll('[data-testid="lesson-answer"]')];
  // Facts that are sorted have the same answers, one after the other.
  const question = `${number}/${screen}/${lesson.querySelector("h1")?.innerText}`.slice(0, 400);
  return { lesson: number, screen, face, question, moves: moving === "true", answers: answers.map((one) => one.innerText.trim()) };
}

/// What the class answered: a bar for each answer, as long as its share of all.
export function bars(answers, counts, attributes = () => ({})) {
  const all = Math.max(counts.reduce((sum, count) => sum + count, 0), 1);
  return counts.map((count, at) => make("p", { "data-testid": "class-bar", "data-count": `${count}`, ...attributes(at) },
    make("span", { class: isLong(answers[at]) && "long" }, answers[at]), make("b", {}, `${count}`), make("i", { style: `--part: ${count / all}` })));
}

/// Longer than one line on the wall; a Chinese character is as wide as two others.
const isLong = (text) => text.replace(/[\u2E80-\uFFFF]/g, "--").length > 12;

/// A clock that runs down: minutes and seconds.
export function clock(ms) {
  const seconds = Math.ceil(Math.max(ms, 0) / 1000);
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, "0")}`;
}
