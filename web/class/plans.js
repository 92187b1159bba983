// What can be taught in ten, in 45 and in 90 minutes, and which drills can be played?
//
// Each row is a lesson, or a part of one, with its minutes; the words are in `web/locales`. Pressing a row goes
// there. `docs/writing-lessons.md` says which lessons have notes for the speaker.

import { player, prose } from "./drill-parts.js";
import { UNTOUCHED, make, say } from "./parts.js";

/// Minutes; then where each part begins and how long it takes.
const PLANS = [
  [10, ["#/learn/09", 8], ["#/learn/10", 2]],
  [45, ["#/learn/02", 8], ["#/learn/04", 7], ["#/learn/08", 10], ["#/learn/09", 12], ["#/learn/10", 8]],
  [90, ["#/learn/02", 8], ["#/learn/04", 8], ["#/learn/05", 12], ["#/learn/06", 12], ["#/learn/08", 10], ["#/learn/09", 14], ["#/learn/12", 12], ["#/lab", 14]],
];

/// Its notes for the speaker fill so many minutes.
const FIRST_DRILL = "08", DRILL_MINUTES = 15;

/// The plans as lists of buttons; `go` gets the place of the one that is pressed.
export function plans(go) {
  const row = (minutes) => ([to, lasts], at) => make("li", {},
    make("button", { click: () => go(to.startsWith("#/learn/") ? `${to}?at=${UNTOUCHED}` : to), "data-testid": "class-plan-step", "data-to": to },
      make("b", {}, say(`plan-${minutes}-${at + 1}`)), make("span", {}, say("minutes", { n: lasts }))));
  const lessons = PLANS.map(([minutes, ...rows], at) => make("details", { name: "plans", open: at === 0, "data-testid": "class-plan", "data-minutes": minutes },
    make("summary", {}, say(`plan-${minutes}`)), make("ol", {}, rows.map(row(minutes)))));
  return [...lessons, onCall(go)];
}

/// The drill with notes for the speaker; the others come from the shelf when they are asked for. They go by their
/// alerts, since a title tells the cause.
function onCall(go) {
  const row = (drill, words, minutes) => make("li", {},
    make("button", { click: () => go(`#/drills/${drill}`), "data-testid": "class-plan-step", "data-to": `#/drills/${drill}` },
      make("b", {}, words), make("span", {}, say("minutes", { n: minutes }))));
  const other = ({ drill, alert, minutes }) => row(drill, [say("drill", { n: Number(drill) }), " · ", ...prose(alert)], minutes);
  const [list, play] = [make("ol"), player()];
  const toggle = () => play("shelf").then(
    (shelf) => list.replaceChildren(...shelf.filter(({ drill }) => drill !== FIRST_DRILL).map(other)),
    (error) => list.replaceChildren(make("li", { class: "trouble" }, error.message)));
  return make("details", { name: "plans", "data-testid": "class-plan", "data-minutes": DRILL_MINUTES },
    make("summary", {}, say("plan-on-call")), make("ol", {}, row(FIRST_DRILL, say("plan-on-call-1"), DRILL_MINUTES)),
    make("details", { toggle, "data-testid": "class-other-drills" }, make("summary", {}, say("other-drills")), list));
}
