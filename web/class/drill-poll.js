// What does the wall show while the room guesses or votes in a drill?
//
// First only the question and how many have answered, below the terminal; then all answers, over it.

import { fill, printed, shortNames } from "./drill-parts.js";
import { id, make, say } from "./parts.js";

/// So many written guesses, and so many rows of a real answer, can be read from the last row.
const GUESSES_MAX = 7, ROWS_MAX = 12;

export const answered = (result) => result.reduce((sum, { count }) => sum + count, 0);

/// A bar for each answer; `beside` may add something to it.
export function tallied(result, beside = () => undefined) {
  const all = Math.max(answered(result), 1);
  return result.map((one) => make("li", { "data-testid": "class-tally", "data-count": `${one.count}`, "data-right": one.isRight && "true" },
    make("code", {}, one.text), make("b", {}, `${one.count}`), beside(one), make("i", { style: `--part: ${one.count / all}` })));
}

/// The question, with its line as code.
export function question({ kind, line }) {
  if (kind === "vote") return [say("which-line")];
  const [before, after] = say("what-answer", { line: "\n" }).split("\n");
  return [before, make("code", {}, line), after];
}

function asking(poll, here) {
  return [
    make("h1", {}, question(poll)),
    make("p", { "data-testid": "class-guessed" }, say("answered", { n: answered(poll.result), of: here })),
    poll.kind === "vote" && make("ul", { class: "lines" }, poll.answers.map((line) => make("li", {}, make("code", {}, line)))),
  ];
}

function showing(poll, close) {
  const rows = shortNames(poll.real?.output ?? "").split("\n");
  const output = rows.length > ROWS_MAX ? [...rows.slice(0, ROWS_MAX), "…"].join("\n") : rows.join("\n") || say("prints-nothing");
  const more = answered(poll.result.slice(GUESSES_MAX));
  return [
    make("h1", {}, question(poll)),
    make("button", { click: close, "data-testid": "class-poll-close" }, say("to-terminal")),
    make("section", {}, make("h2", {}, say(poll.real ? "room-guessed" : "room-voted")),
      make("ul", { class: "tallies" }, tallied(poll.result.slice(0, GUESSES_MAX))), more ? make("p", {}, say("and-more", { n: more })) : undefined),
    poll.real && make("section", {}, make("h2", {}, say("real-answer")), printed({ ...poll.real, output })),
  ];
}

/// The poll, or none.
export function drawPoll(poll, here, close) {
  const board = id("class-poll");
  board.hidden = !poll;
  if (!poll) return;
  board.dataset.shown = Boolean(poll.isShown);
  // Who sees what the others think does not think.
  fill(board, [poll, here], () => (poll.isShown ? showing(poll, close) : asking(poll, here)));
}
