// Among which answers can a room choose when it guesses what a line will print?
//
// None is made up. The wrong ones are what the same line prints with another cause behind the alert, or when it is
// said to another server. If these do not make a fair question there are none, and everybody writes a guess.

import { shortNames } from "./drill-parts.js";
import { say } from "./parts.js";

const ANSWERS_MAX = 4;
/// Nobody compares longer ones on a phone.
const ROWS_MAX = 4, LETTERS_MAX = 360;
/// Who wrote a row of a log, and when, would tell the answers apart.
const STAMP = /^\d+:[A-Z] [\d:.]+ /gm;

const short = (output) => shortNames(output).replace(STAMP, "").trim();
const fits = (text) => text.length <= LETTERS_MAX && text.split("\n").length <= ROWS_MAX;
const rows = (text) => text.replace(/[0-9a-f]{8}…|\d+/g, "0").split("\n");
/// With a row in common, or other numbers only, both would be half right.
const isAlike = (one, other) => rows(one).some((row) => rows(other).includes(row));

/// `{ real, answers, right }`: what `line` would print after the run of `report`, the answers in their order,
/// and which of them is the real one. `causes` are the drill's, as the shelf has them.
export async function answersTo(play, report, causes, line) {
  const real = await play("peek", report.run, line);
  const found = [short(real.output)];
  if (!fits(found[0])) return { real, answers: [] };
  const port = report.ports.map(String).find((one) => line.includes(one));
  const others = [
    ...causes.filter(({ twist }) => twist !== report.twist).map(({ run }) => [run, port]),
    ...(port ? report.ports.map((other) => [report.run, `${other}`]) : []),
  ];
  for (const [run, other] of others) {
    if (found.length === ANSWERS_MAX) break;
    const swap = (text, from, to) => (port ? text.replaceAll(from, to) : text);
    const heard = await play("peek", run, swap(line, port, other)).catch(() => real);
    const text = short(swap(heard.output, other, port));
    if (fits(text) && !found.some((one) => isAlike(one, text))) found.push(text);
  }
  // "This, or nothing" gives itself away.
  if (!found.slice(1).some(Boolean)) return { real, answers: [] };
  const answers = found.slice(1), right = Math.floor(Math.random() * found.length);
  answers.splice(right, 0, found[0]);
  return { real, right, answers: answers.map((text) => text || say("prints-nothing")) };
}
