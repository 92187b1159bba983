// What do the pages of a class have in common while a drill is played?
//
// A worker that plays runs (`web/TESTIDS.md`, "Drills"), and a few ways to show what it says.

import { Refused, ask, lang, make, pause, say } from "./parts.js";

/// The two digits of the drill that an address leads to.
export const drillOf = (place) => place?.match(/^#\/drills\/(\d+)/)?.[1];

/// A function that calls a worker of its own, in the reader's language. The worker starts with the first call.
export function player() {
  const waiting = new Map();
  let worker, calls = 0;
  function start() {
    // Only the pages are told the name of the build's folder.
    worker = new Worker(new URL("../drills/worker.js", document.querySelector('link[href$="tokens.css"]').href));
    worker.onmessage = ({ data: { id, value, error } }) => {
      const { done, failed } = waiting.get(id);
      waiting.delete(id);
      if (error === undefined) done(value);
      else failed(new Error(error));
    };
    worker.onerror = () => {
      worker = undefined;
      for (const { failed } of waiting.values()) failed(new Error(say("drill-no-worker")));
      waiting.clear();
    };
  }
  return (call, ...args) => new Promise((done, failed) => {
    if (!worker) start();
    waiting.set(++calls, { done, failed });
    worker.postMessage({ id: calls, call, args: [...args, lang()] });
  });
}

/// Sends something; what the network loses is sent again, as long as it `isWanted`.
export async function send(what, key, said, isWanted = () => true) {
  for (let left = 5; isWanted(); left--) {
    try {
      return await ask(what, key, said);
    } catch (error) {
      if (error instanceof Refused || left === 1) throw error;
      await pause(700);
    }
  }
}

const drawn = new WeakMap();

/// Fills an element anew only if `what` has changed: a button that is replaced under a finger is not pressed.
export function fill(element, what, draw) {
  const text = JSON.stringify([what]);
  if (drawn.get(element) === text) return;
  drawn.set(element, text);
  element.replaceChildren(...[draw()].flat(2).filter(Boolean));
}

/// Text in which backticks mark code.
export const prose = (text) => text.split("`").map((part, at) => (at % 2 ? make("code", {}, part) : part));

/// Eight digits of its name tell a node from the others, and leave room for what is said of it.
export const shortNames = (output) => output.replace(/\b([0-9a-f]{8})[0-9a-f]{32}\b/g, "$1…");

/// A line as it was typed, and what it printed.
export const printed = ({ prompt, line, output }) =>
  make("pre", { class: "printed", "data-testid": "class-printed" }, make("b", {}, `${prompt} ${line}`), output.split("\n").map((row) => make("span", {}, row)));

/// Tallies in the order in which they stand already, so that none moves under a finger; new ones follow.
export function inOrder(tallies, texts) {
  const at = ({ text }) => (texts.includes(text) ? texts.indexOf(text) : texts.length);
  return [...tallies].sort((one, other) => at(one) - at(other));
}

export const named = ({ name, number }) => name || say("student", { n: number });
