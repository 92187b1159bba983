// A student plays the class's drill on their own: where do they begin, and how does the run get to the teacher?

import { drillOf, send } from "./drill-parts.js";
import { Refused, id, keep, recall, say } from "./parts.js";

/// The run that was sent last, and what came of that.
let sent = {};

/// What the run that the browser keeps must be of: this seat, and this drill with its cause.
const owner = (key, { start }) => `${key} ${start} `;

/// Where the student goes when the class is set free: on with their own run, or to the beginning.
export function ownPlace(key, { drill, place }) {
  if (!drill) return undefined;
  const kept = recall("class-drill") ?? "";
  if (kept.startsWith(owner(key, drill))) return kept.slice(owner(key, drill).length);
  return drillOf(drill.start) ? drill.start : `#/drills/${drillOf(place)}`;
}

/// Keeps the run at `place`, and hands it in once it is over. The words for the line above the page, if it is a
/// run of the class's drill.
export function watchOwn(key, heard, frame, place) {
  if (heard.led || !heard.drill || drillOf(place) !== drillOf(heard.drill.start || heard.place)) return undefined;
  const kept = owner(key, heard.drill) + place;
  if (recall("class-drill") !== kept) keep("class-drill", kept);
  const { face, busy } = (frame.contentDocument && id("drill", frame.contentDocument))?.dataset ?? {};
  if (face !== "debrief") return say("own-drill");
  // Between two runs the face is that of the old one, and the address that of the new.
  if (sent.place !== place && busy === "false" && frame.contentWindow.location.hash === place) {
    const now = (sent = { place, words: "own-drill" });
    send("run", key, { run: place }).then(() => { now.words = "handed-in"; }, (error) => {
      if (error instanceof Refused) now.words = error.message === "full" ? "too-many-runs" : "not-handed-in";
      else now.place = undefined;
    });
  }
  return say(sent.words ?? "own-drill");
}
