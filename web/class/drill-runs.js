// The runs that students have handed in, below each other on one axis, with a good one.
//
// A student sends only the lines. Each run is played here, so its verdict is nobody's claim.

import { drillOf, fill, named, player, send } from "./drill-parts.js";
import { clock, id, make, say } from "./parts.js";

/// Seconds between two labels of the axis: the first of which it needs no more than six.
const ROUND_S = [30, 60, 120, 300, 600, 1200, 3600];

/// A long run must not keep the speaker's next line waiting.
const play = player();
/// By fragment: the worker's report; `null` while it comes, and of what is no finished run.
const reports = new Map();
/// The verdicts that are on their way to the class.
const sending = new Set();
let latest = [];

/// Plays the runs that are new, and tells the class how they have ended.
export function judge(key, runs) {
  latest = runs;
  for (const { run, verdict } of runs.filter(({ run }) => drillOf(run))) {
    const report = reports.get(run);
    if (report === undefined) {
      reports.set(run, null);
      // What cannot be played stays without a verdict, and says why when it is opened.
      play("report", run).then((it) => {
        if (it.done && it.drill === drillOf(run)) reports.set(run, it);
        judge(key, latest);
      }, () => {});
    } else if (report && !verdict && !sending.has(run)) {
      sending.add(run);
      const said = { run, verdict: say("verdict-felt", { verdict: report.verdict.words, felt: report.felt }) };
      // It is sent again with the next news.
      send("judged", key, said).catch(() => {}).then(() => sending.delete(run));
    }
  }
}

/// Writes of each second, where lost ones had their OK, and the typed lines.
function strip({ ok, failed, lost, marks }, seconds) {
  const at = (ms) => `left: ${ms / 10 / seconds}%`;
  const stretches = [];
  ok.forEach((good, second) => {
    const kind = failed[second] ? "failed" : good ? "ok" : "none", last = stretches.at(-1);
    if (last?.kind === kind) last.length++;
    else stretches.push({ kind, second, length: 1 });
  });
  return make("span", { class: "strip", "aria-hidden": "true" },
    stretches.map(({ kind, second, length }) => make("i", { class: kind, style: `${at(second * 1000)}; width: ${length * 100 / seconds}%` })),
    [...new Set(lost.map((ms) => Math.floor(ms / 1000)))].map((second) => make("i", { class: "lost", style: at(second * 1000) })),
    marks.filter(({ step }) => step.startsWith("$")).map((mark) => make("i", { class: mark.deed ? "deed" : "look", style: at(mark.at), title: mark.step })));
}

function axis(seconds) {
  const apart = ROUND_S.find((round) => round * 6 >= seconds) ?? ROUND_S.at(-1);
  const moments = Array.from({ length: Math.ceil(seconds * 0.95 / apart) }, (_, n) => n * apart);
  return make("p", { class: "axis" }, moments.map((second) => make("span", { style: `left: ${second * 100 / seconds}%` }, clock(second * 1000))));
}

function rows(runs, open) {
  const seconds = Math.max(...runs.flatMap(({ report }) => [report.strip.ok.length, report.goodStrip.ok.length]));
  const row = ({ report, ...run }) => make("button", { class: "run", click: () => open(run.run), "data-testid": "class-run", "data-verdict": report.verdict.id },
    make("b", {}, named(run)), make("strong", {}, report.verdict.words), make("small", {}, report.felt), strip(report.strip, seconds));
  const good = ({ goodStrip, verdict }) => make("p", { class: "run good", "data-testid": "class-good-run" },
    make("b", {}, verdict.numbers[1][0]), make("small", {}, verdict.numbers[1][1]), strip(goodStrip, seconds));
  // Each cause has its own good run.
  const twists = [...new Set(runs.map(({ report }) => report.twist))];
  const groups = twists.map((twist) => runs.filter(({ report }) => report.twist === twist));
  const keys = [["look", "key-look"], ["deed", "key-deed"], ["failed", "key-failed"], ["lost", "key-lost"]];
  return [
    make("div", { class: "rows" }, groups.map((group) => make("section", {}, good(group[0].report), group.map(row)))),
    axis(seconds),
    make("p", { class: "keys" }, keys.map(([kind, words]) => make("span", {}, make("i", { class: kind }), say(words)))),
  ];
}

/// The runs of a drill, or nothing; `open` gets the one that is pressed.
export function drawRuns(drill, { runs = [], here }, open) {
  const board = id("class-runs-board");
  board.hidden = !drill;
  if (!drill) return;
  const judged = runs.filter(({ run }) => drillOf(run) === drill && reports.get(run)).sort((one, other) => one.number - other.number);
  const finished = new Set(judged.map(({ number }) => number)).size;
  board.firstElementChild.textContent = say("finished", { n: finished, of: Math.max(here, finished) });
  fill(board.lastElementChild, judged.map(({ number, run }) => [number, run]), () => {
    if (judged.length === 0) return make("p", { class: "empty" }, say("own-how"));
    return rows(judged.map((run) => ({ ...run, report: reports.get(run.run) })), open);
  });
}
