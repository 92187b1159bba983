// The window for the projector: the ordinary page, and below it how to join and what the class answers.
//
// Where the page in the frame is, there is the class. The second window (`notes.js`) tells this one what to
// do, so that the speaker's notes stay on the laptop. What a drill adds is in `drill-wall.js`.

import { drillOf } from "./drill-parts.js";
import * as drill from "./drill-wall.js";
import { ask, bars, clock, follow, hold, id, make, say, shown, speak, wish } from "./parts.js";
import { plans } from "./plans.js";
import { saveResults } from "./results.js";

/// The page may change at every frame; where it stands changes with a press.
const LOOK_MS = 150;
/// What lights the spot, around the pointer.
const SPOT = "radial-gradient(circle 130px at var(--x) var(--y), transparent 98%, rgb(0 0 0 / .72))";

const key = location.hash.slice(1);
const frame = id("class-frame");
const notes = new BroadcastChannel("slotscope-class");
let seen = { led: true, counts: [] };
/// What the class was told last.
let told = {};
/// The last question, in the words of the page.
let question = { id: "", answers: [] };
let isShown = false, isAbout = false;
let looked, ends;
/// Where the page in the frame has said that it is.
let place = "#/learn";

const lead = (what) => ask("lead", key, what).catch(() => { told = {}; });

// --- Where the page is ---------------------------------------------------------------------------

function look() {
  const now = shown(frame);
  // Once the outcome is on its way, everybody could know it.
  const asks = now.face === "asked" && !now.moves;
  const there = { place, open: asks, ...drill.told() };
  if (asks) {
    if (now.question !== question.id) isShown = false;
    question = { id: now.question, answers: now.answers };
    Object.assign(there, { question: now.question, choices: now.answers.length });
  }
  // Answers stay on the wall as long as the class speaks about them.
  isAbout = asks || now.face === "answered" || (isAbout && now.moves);
  if (Object.entries(there).some(([name, value]) => told[name] !== value)) {
    told = { ...told, ...there };
    lead({ ...there, answers: drill.answers() ?? question.answers });
  }
  drill.draw();
  const news = JSON.stringify([now, next(), drill.state()]);
  if (news !== looked) {
    looked = news;
    draw();
    tellNotes();
  }
}

/// The notes know what this window shows.
function tellNotes() {
  notes.postMessage({ at: { ...shown(frame), place }, next: next(), seen, answers: isAbout ? question.answers : [], onCall: drill.state() });
}

/// What the main button of the page says.
function next() {
  const page = frame.contentDocument;
  const button = page && (id("lesson-main", page) ?? id("click-on", page));
  return button?.innerText.trim();
}

// --- What the class does -------------------------------------------------------------------------

function draw() {
  const board = id("class-bars");
  const { counts = [], open, here = 0, led } = seen;
  const answered = counts.reduce((sum, count) => sum + count, 0);
  for (const one of document.querySelectorAll('[data-testid="class-here"]')) one.textContent = say("here", { n: here });
  id("class-lead").textContent = say(led ? "set-free" : "lead");
  id("class-lead").dataset.led = led;
  const hasQuestion = led && isAbout && seen.question === question.id && counts.length > 0;
  id("class-show-answers").hidden = !hasQuestion || !open || isShown;
  if (!hasQuestion || (!open && answered === 0)) return board.replaceChildren();
  // Who sees what the others think does not think.
  if (open && !isShown) return board.replaceChildren(make("p", {}, say("answered", { n: answered, of: here })));
  board.replaceChildren(...bars(question.answers, counts));
}

// --- What the speaker does -----------------------------------------------------------------------

/// Since when the picture stands still, how much of the page's time that has cost, and what waits.
let frozen, late = 0, held = [];

/// The picture stands still wherever it is, also half way through an election. Time in the page is the
/// time of its frames, so nothing has passed when it goes on.
function freeze() {
  const page = frame.contentWindow;
  if (frozen === undefined) {
    frozen = performance.now();
  } else {
    late += performance.now() - frozen;
    frozen = undefined;
    for (const then of held.splice(0)) page.requestAnimationFrame(then);
  }
  for (const one of page.document.getAnimations()) frozen ? one.pause() : one.play();
  document.body.toggleAttribute("data-frozen", frozen !== undefined);
}

function lendFrames(page) {
  const request = page.requestAnimationFrame.bind(page);
  const give = (then) => (ms) => (frozen === undefined ? then(ms - late) : held.push(then));
  page.requestAnimationFrame = (then) => request(give(then));
}

function spot({ clientX, clientY }) {
  id("class-spotlight").style.background = SPOT.replace("var(--x)", `${clientX}px`).replace("var(--y)", `${clientY}px`);
}

const deeds = {
  // The countdown was for those on their own.
  lead: () => lead(seen.led ? { led: false } : { led: true, countdown: 0 }),
  answers: () => { isShown = !isShown; draw(); },
  freeze,
  spotlight: () => { id("class-spotlight").hidden ^= true; },
  minute: () => lead({ countdown: (ends > Date.now() ? ends - Date.now() : 0) + 60_000 }),
  stop: () => lead({ countdown: 0 }),
  door: () => { id("class-welcome").hidden ^= true; },
  results: () => saveResults(key),
  next: () => press("PageDown"),
  back: () => press("PageUp"),
  // The notes were opened, and know nothing yet.
  hello: tellNotes,
  notes: () => open(`notes.html${location.search}#${key}`, "slotscope-notes", "width=720,height=900"),
};

/// A clicker goes on: it presses the main button, but never chooses an answer. In a drill it turns the notes.
function press(name) {
  if (drillOf(place)) return drill.deeds.turn(name === "PageDown" ? 1 : -1);
  const page = frame.contentWindow;
  const button = id("lesson-main", page.document);
  if (name === "PageDown" && button && !button.closest(".moving")) return button.click();
  page.dispatchEvent(new page.KeyboardEvent("keydown", { key: name, bubbles: true, cancelable: true }));
}

function go(to) {
  id("class-welcome").hidden = true;
  drill.deeds.open(to);
}

/// A step of a plan is for the whole class, also after everybody was on their own.
function teach(to) {
  go(to);
  if (!seen.led) lead({ led: true });
}

notes.addEventListener("message", ({ data }) => {
  if (data.teach) teach(data.teach);
  else if (data.go) go(data.go);
  else if (data.answer) wish(frame, { type: "answer", choice: Number(data.answer) });
  else if (data.drill) drill.deeds[data.drill]?.(data.what);
  else deeds[data.deed]?.();
});
for (const [name, deed] of [["class-lead", deeds.lead], ["class-show-answers", deeds.answers], ["class-all-runs", drill.deeds.runs]]) id(name).addEventListener("click", deed);
addEventListener("pointermove", spot);
addEventListener("keydown", (event) => {
  if (["PageDown", "PageUp"].includes(event.key)) press(event.key);
});

function watch(page) {
  lendFrames(page);
  // The browser closes a menu when another place of its own page is pressed, not of a frame.
  page.addEventListener("pointerdown", () => document.querySelector("#tools").hidePopover());
  const box = () => frame.getBoundingClientRect();
  page.addEventListener("pointermove", (event) => {
    const { left, top, width } = box();
    const scale = width / frame.offsetWidth;
    spot({ clientX: left + event.clientX * scale, clientY: top + event.clientY * scale });
  });
  page.addEventListener("keydown", (event) => {
    // What this window sends itself is for the page.
    const turns = drillOf(place) ? ["PageDown", "PageUp"] : id("lesson", page.document) ? ["PageDown"] : [];
    if (!event.isTrusted || !turns.includes(event.key)) return;
    event.preventDefault();
    event.stopImmediatePropagation();
    press(event.key);
  }, true);
}

// --- Beginning -----------------------------------------------------------------------------------

// A wall needs the contrast of white.
document.documentElement.dataset.theme = "light";
await speak();
const door = await ask("door", key).catch(() => undefined);
if (!door) {
  id("class-welcome").replaceChildren(make("h1", {}, say("no-key")));
  throw new Error("this address has no key of a class");
}
const drawn = `<svg viewBox="-2 -2 ${door.size + 4} ${door.size + 4}" role="img"><path d="${door.picture}"/></svg>`;
id("class-picture").innerHTML = drawn;
for (const one of document.querySelectorAll('[data-testid="class-address"]')) one.textContent = door.address.replace("http://", "");
for (const one of document.querySelectorAll('[data-testid="class-letters"]')) one.textContent = door.letters;
document.querySelector("#tools").append(...["notes", "door", "minute", "stop", "freeze", "spotlight", "results"].map((name) =>
  make("button", { click: deeds[name], popovertarget: "tools", popovertargetaction: "hide", "data-testid": `class-${name}` }, say(name))));
id("class-plans").append(...await plans(teach),
  make("p", { class: "aside" }, make("button", { click: deeds.notes, "data-testid": "class-notes-first" }, say("notes")), say("notes-where")));
hold(frame, "profile=projector&theme=light", "#/learn", watch, { place: ({ fragment }) => drill.moved((place = fragment)) });
frame.addEventListener("load", () => setInterval(look, LOOK_MS), { once: true });
setInterval(() => {
  const countdown = id("class-countdown");
  countdown.hidden = ends === undefined || Date.now() > ends + 5000;
  countdown.textContent = clock(ends - Date.now());
}, 250);
await lead({ led: true });
follow("class", key, (news) => {
  document.body.toggleAttribute("data-lost", !news);
  if (!news) return;
  seen = news;
  drill.heard(news);
  ends = news.left === null ? undefined : Date.now() + news.left;
  draw();
  tellNotes();
}).then(() => document.body.toggleAttribute("data-lost", true));
