// The page of a student: the ordinary page, and one line above it.
//
// While the class goes together, the page in the frame is led to where the teacher is, and a press on an
// answer is a guess: it is kept until the class goes on, so that everybody sees at once how it ends. A drill
// that the class plays together takes the frame's place (`drill-phone.js`).

import { ownPlace, watchOwn } from "./drill-own.js";
import { showDrill } from "./drill-phone.js";
import { Refused, ask, clock, dress, follow, hold, id, keep, lang, languages, make, pause, recall, say, shown, speak, wish } from "./parts.js";

/// What would take a student somewhere else than the class.
const LEADS_AWAY = ["lesson-main", "lesson-door", "lesson-back", "lesson-pick", "start-over", "to-map", "to-lab"]
  .map((name) => `[data-testid="${name}"]`).concat('a[href^="#"]').join(", ");
/// These keys turn pages.
const TURNS = ["ArrowLeft", "ArrowRight", "PageUp", "PageDown"];
/// A guess in the frame looks like an answer that was given, and a button that waits for the class like one
/// that waits.
const LOOK = `
[data-guess] { background: var(--ink) !important; border-color: var(--ink) !important; color: var(--stage) !important; }
[data-together] :is([data-testid="lesson-main"], [data-testid="lesson-pick"], [data-testid="lesson-door"]) {
  background: none !important; box-shadow: inset 0 0 0 1.5px var(--hair) !important; color: var(--ink-3) !important; cursor: default; }
[data-together] [data-testid="lesson-door"] * { color: inherit !important; }
[data-silent] [data-testid="outcome"] { visibility: hidden; }`;

const [frame, form, state] = [id("class-frame"), id("class-join"), id("class-state")];
const line = document.querySelector("header");
/// Whoever comes back sits where they sat.
let key = recall("class-key");
let heard;
/// The last place that the class was led to, and the answer that waits for the class.
let led, guess, ends;
/// Where the page in the frame is.
let place = "";

const together = () => heard?.led && heard.place.includes("?at=");
const isOnCall = () => Boolean(heard?.led && heard.drill);

// --- Joining -------------------------------------------------------------------------------------

function open() {
  form.hidden = false;
  frame.hidden = line.hidden = true;
  heard = undefined;
  showDrill(undefined);
  const letters = location.hash.slice(1, 5).toUpperCase();
  if (letters) form.letters.value = letters;
  form.name.value ||= recall("class-name") ?? "";
  (form.letters.value ? form.name : form.letters).focus();
}

form.addEventListener("submit", async (event) => {
  event.preventDefault();
  const said = { letters: form.letters.value, name: form.name.value };
  try {
    ({ key } = await ask("join", undefined, said));
  } catch (error) {
    id("class-trouble").textContent = say(error instanceof Refused ? `trouble-${error.message}` : "trouble-network");
    return;
  }
  keep("class-key", key);
  keep("class-name", said.name);
  begin();
});

function offerLanguages() {
  const choose = (other) => () => {
    keep("lang", other.id);
    location.search = "";
  };
  form.querySelector(".lang").append(...languages.filter((one) => one.id !== lang()).map((other) =>
    make("button", { type: "button", lang: other.tag, "data-testid": "class-lang", click: choose(other) }, other.name)));
}

// The picture on the wall was scanned while this page stood open.
addEventListener("hashchange", () => form.hidden || open());

async function begin() {
  await follow("now", key, hear);
  // This is another class, or it began anew.
  keep("class-key", "");
  open();
}

// --- Following -----------------------------------------------------------------------------------

function hear(news) {
  if (!news) {
    state.textContent = say("looking");
    document.body.dataset.state = "lost";
    return;
  }
  const before = heard;
  heard = news;
  ends = news.left === null ? undefined : Date.now() + news.left;
  form.hidden = true;
  line.hidden = false;
  frame.hidden = isOnCall();
  showDrill(isOnCall() ? news : undefined, key);
  const own = news.led ? undefined : ownPlace(key, news);
  if (isOnCall()) {
    led = undefined;
  } else if (!frame.src) {
    led = news.led ? news.place : undefined;
    hold(frame, new URLSearchParams(location.search), news.led ? news.place : own ?? "#/learn", guard, hears);
  } else if (news.led && news.place !== led) {
    go();
  } else if (own && (before?.led !== false || before.drill?.start !== news.drill.start)) {
    // Until the page says where it is, nothing is kept or handed in.
    if (own !== place) place = "";
    replace(own);
  }
  if (before?.question !== news.question) guess = news.answer ?? undefined;
  tell();
}

/// To where the class is. Whoever has guessed sees what came of their own answer.
function go() {
  led = heard.place;
  const { face, answers } = shown(frame), asks = face === "asked";
  if (!heard.open && guess !== undefined && asks && guess < answers.length) {
    wish(frame, { type: "answer", choice: guess });
  } else {
    replace(led);
  }
}

function replace(to) {
  frame.contentWindow.location.replace(`${frame.contentWindow.location.href.split("#")[0]}${to}`);
}

function tell() {
  id("class-hand-in").hidden = !heard || heard.led || !place.startsWith("#/lab");
  if (!heard || isOnCall()) return;
  const isOpen = together() && heard.open;
  const words = !heard.led ? "free" : !together() ? "soon" : isOpen ? (guess === undefined ? "guess" : "guessed") : "led";
  state.textContent = watchOwn(key, heard, frame, place) ?? say(words);
  document.body.dataset.state = words;
  const page = frame.contentDocument?.documentElement;
  page?.toggleAttribute("data-together", Boolean(together()));
  // "As you said" was said to the teacher.
  page?.toggleAttribute("data-silent", Boolean(together()) && guess === undefined);
}

/// Stands between the student's hand and the page, as long as the class goes together.
function guard(page) {
  page.document.head.append(page.document.createElement("style"));
  page.document.head.lastChild.textContent = LOOK;
  tell();
  const stop = (event) => {
    event.preventDefault();
    event.stopImmediatePropagation();
  };
  page.addEventListener("click", (event) => {
    if (!together()) return;
    const answer = chosen(page.document, event.target);
    if (answer) {
      stop(event);
      if (heard.open) answered(page.document, answer);
    } else if (event.target.closest(LEADS_AWAY)) {
      stop(event);
      line.animate([{ opacity: 0.3 }, { opacity: 1 }], 400);
    }
  }, true);
  page.addEventListener("keydown", (event) => together() && TURNS.includes(event.key) && stop(event), true);
}

/// The answer that was pressed; a server on the stage can be one, too.
function chosen(page, target) {
  const answer = target.closest('[data-testid="lesson-answer"]');
  const port = target.closest('[data-testid="node"][data-answers]')?.dataset.node;
  if (answer || !port) return answer;
  const answers = [...page.querySelectorAll('[data-testid="lesson-answer"]')];
  return answers.find((one) => one.innerText.trim() === port);
}

/// Shows the guess in the page, which may have drawn its answers anew.
function mark(page) {
  for (const answer of page.querySelectorAll('[data-testid="lesson-answer"]')) {
    answer.toggleAttribute("data-guess", together() && Number(answer.dataset.value) === guess);
  }
}

async function answered(page, answer) {
  guess = Number(answer.dataset.value);
  mark(page);
  tell();
  const said = { question: heard.question, answer: guess };
  // What the network loses is sent again, as long as it is still the answer.
  for (let left = 5; left > 0 && said.answer === guess; left--) {
    try {
      return await ask("answer", key, said);
    } catch (error) {
      if (error instanceof Refused) return;
      await pause(700);
    }
  }
}

// --- A run for the teacher -----------------------------------------------------------------------

id("class-hand-in").addEventListener("click", () => wish(frame, { type: "run" }));

/// The button says for a while what came of it.
async function handed(how) {
  const button = id("class-hand-in");
  button.textContent = say(how);
  await pause(4000);
  button.textContent = say("hand-in");
}

/// What the page in the frame says.
const hears = {
  place({ fragment }) {
    place = fragment;
    tell();
  },
  run: ({ fragment }) => ask("run", key, { run: fragment }).then(() => "handed-in", () => "not-handed-in").then(handed),
  private: () => handed("stays-private"),
};

setInterval(() => {
  const countdown = id("class-countdown");
  countdown.hidden = ends === undefined || Date.now() > ends + 5000;
  countdown.textContent = clock(ends - Date.now());
  if (frame.contentDocument) mark(frame.contentDocument);
  if (document.body.dataset.state === "free" && heard?.drill) tell();
}, 250);

dress();
await speak();
offerLanguages();
key ? begin() : open();
