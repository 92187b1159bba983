// What does the speaker of a drill say and do, one step after the other?
//
// A drill's own notes were written for its first cause. Any other drill or cause gets the same few steps, with
// its hints, its good run, its cause and its repair in them.

import { say } from "./parts.js";

/// What is a whole line of the terminal begins with one of its programs.
const LINE = /^(redis-cli|valkey-cli|log|app|map|df|ping|jobs|start|stop|restart|ls|du|rm)( |$)/;
/// A note may begin with its minutes, in brackets of either width.
const MINUTES = /^[(（](\d+)[^)）]*[)）]\s*/;

const linesIn = (text) => [...new Set(text.split("`").filter((part, at) => at % 2 && LINE.test(part)))];

/// Lines that one sentence names together are there to be chosen from.
const choiceIn = (text) => text.split(/[.?] |[。？]/).map(linesIn).find((lines) => lines.length > 1);

/// `{ says, lines, choice, until }` for each step: paragraphs, the lines to offer, those among them to vote on, and
/// the minute in which it should end.
export function stepsOf({ twist, story, good }) {
  const last = { says: [say("step-free")], lines: [] };
  if (twist || story.notes.length === 0) {
    return [
      { says: [say("step-alert")], lines: [] },
      { says: [say("step-look"), ...story.hints], lines: [...new Set(story.hints.flatMap(linesIn))] },
      { says: [say("step-repair")], lines: good },
      { says: [say("step-verdict"), ...story.cause, ...story.repair], lines: [] },
      last,
    ];
  }
  let until = 0, lines = [];
  const step = (note) => {
    until += Number(note.match(MINUTES)?.[1] ?? 0);
    // "Try the other line" means one of the note before.
    if (linesIn(note).length > 0) lines = linesIn(note);
    return { says: [note.replace(MINUTES, "")], lines, choice: choiceIn(note), until };
  };
  return [...story.notes.map(step), last];
}
