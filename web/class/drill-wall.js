// A drill on the wall: the run in the frame, and what the room is asked about it.
//
// This window holds the state; the speaker's window (`drill-speaker.js`) shows it and sends deeds. No line is
// typed but by one of these, or on the wall itself.

import { answersTo } from "./drill-answers.js";
import { drillOf, player, send } from "./drill-parts.js";
import { drawPoll } from "./drill-poll.js";
import { drawRuns, judge } from "./drill-runs.js";
import { stepsOf } from "./drill-steps.js";
import { id, say, wish } from "./parts.js";

/// Buttons of the page that the speaker's window offers, too.
const PRESSES = ["drill-wait", "drill-wait-long", "drill-hint", "drill-stage", "drill-back", "drill-see", "drill-again"];

const key = location.hash.slice(1);
const frame = id("class-frame");
const play = player();
let place, seen = { led: true };
/// What the worker says of the run on the wall, and of the causes of its drill.
let report, causes = [];
/// Where everybody begins on their own, and which of the speaker's notes is due.
let start, step = 0, lastStep = 0;
/// What the room is asked: `kind`, `id`, `line`, `answers`, `isShown`; of a guess also `real` and `right`.
let poll;
let showsRuns = false, trouble = "";

/// The page in the frame is somewhere else, or a step further.
export async function moved(to) {
  if (to === place) return;
  place = to;
  // A question is about the run as it was; only its own line leaves the result standing.
  if (poll?.isTyped) poll.isTyped = false;
  else poll = undefined;
  if (drillOf(to) !== report?.drill) report = undefined;
  if (!drillOf(to)) return;
  try {
    const [now, shelf] = await Promise.all([play("report", to), play("shelf")]);
    if (to !== place) return;
    [report, causes, trouble] = [now, shelf.find(({ drill }) => drill === now.drill)?.causes ?? [], ""];
    settle();
  } catch (error) {
    trouble = error.message;
  }
}

/// While everybody is on their own, the run that the speaker looks at changes nothing for them.
function settle() {
  const begins = causes.find(({ twist }) => twist === report?.twist)?.fragment;
  if (!report || !seen.led || begins === start) return;
  // The last note has the speaker choose a cause and go on reading.
  const stays = drillOf(start) === report.drill && step === lastStep;
  lastStep = stepsOf(report).length - 1;
  [start, step] = [begins, stays ? lastStep : 0];
}

/// News of the class.
export function heard(news) {
  if (news.led !== seen.led) [showsRuns, poll] = [!news.led, undefined];
  seen = news;
  settle();
  judge(key, news.runs);
}

/// What the class is to be told of the drill.
export function told() {
  if (!drillOf(place)) return {};
  // A new start ends the proposals, so the class hears of a drill only together with it.
  if (!report) return { place: undefined };
  if (!poll?.answers) return { start, poll: "propose" };
  return { start, poll: poll.kind, line: poll.line, question: poll.id, choices: poll.answers.length, open: !poll.isShown };
}

/// The words of the answers, if the room is asked.
export const answers = () => poll?.answers;

/// How many have answered, and what: `{ text, count, isRight }` for each answer.
function result() {
  if (!poll?.answers || seen.question !== poll.id) return [];
  if (poll.answers.length === 0) return seen.drill?.guesses ?? [];
  return poll.answers.map((text, at) => ({ text, count: seen.counts[at] ?? 0, isRight: at === poll.right }));
}

/// All that the speaker's window shows of the drill.
export function state() {
  if (!drillOf(place)) return undefined;
  if (!report) return { trouble };
  const page = frame.contentDocument;
  const words = (element) => element.innerText.replace(/\s+/g, " ").trim();
  const price = (row) => ({ line: words(row.querySelector("code")), says: [...row.querySelectorAll("p > span")].map(words).join(" · "), to: id("drill-from-here", row).hash });
  const { drill, twist, story, good, done, verdict, felt, last } = report;
  return {
    drill, twist, story, good, done, verdict, felt, last, causes, step, showsRuns,
    poll: poll && { ...poll, result: result() },
    presses: PRESSES.filter((name) => id(name, page)).map((name) => [name, words(id(name, page))]),
    prices: [...page.querySelectorAll('[data-testid="drill-price"]')].map(price),
    trouble: trouble || id("drill-notice", page)?.textContent,
  };
}

export function draw() {
  const hasRuns = Boolean(report) && (showsRuns || !seen.led);
  id("class-all-runs").hidden = !hasRuns;
  id("class-all-runs").textContent = say(showsRuns ? "hide-runs" : "all-runs");
  drawPoll(poll?.answers && { ...poll, result: result() }, seen.here, deeds.drop);
  drawRuns(hasRuns && showsRuns ? report.drill : undefined, seen, deeds.open);
}

const newPoll = (kind, line, title) => ({ kind, line, id: `drill-${report.drill}/${Date.now()}/${title}` });

/// Takes it off the list of proposals or guesses. If that fails it stays there, for all to see.
const strike = (text) => send("strike", key, { text }).catch(() => {});

function type(line) {
  showsRuns = false;
  wish(frame, { type: "line", line });
  strike(line);
}

/// What the speaker does.
export const deeds = {
  type(line) {
    poll = undefined;
    type(line);
  },
  async guess(line) {
    const asked = (poll = newPoll("guess", line, line));
    try {
      Object.assign(asked, await answersTo(play, { ...report, run: place }, causes, line));
    } catch (error) {
      if (poll === asked) [poll, trouble] = [undefined, error.message];
    }
  },
  vote(lines) {
    poll = { ...newPoll("vote", "", say("which-line")), answers: lines };
  },
  reveal() {
    if (!poll?.answers || poll.isShown) return;
    poll.isShown = true;
    poll.isTyped = poll.kind === "guess";
    if (poll.isTyped) type(poll.line);
  },
  drop() {
    poll = undefined;
  },
  strike,
  press: (name) => id(name, frame.contentDocument)?.click(),
  turn(by) {
    if (seen.led) step = Math.max(0, Math.min(step + by, lastStep));
    if (poll?.isShown && poll.kind === "guess") poll = undefined;
  },
  runs() {
    showsRuns = !showsRuns;
  },
  open(to) {
    showsRuns = false;
    frame.contentWindow.location.hash = to;
  },
};
