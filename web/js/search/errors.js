// Recognises known error messages inside pasted text, whatever their addresses, slots and node IDs.

/** This many triples identify a message even without its beginning, which some client libraries drop. */
const DISTINCTIVE_TRIPLES = 5;

/** The words, with `@` for an address and `#` for a number or an ID. @param {string} text */
function wordsOf(text) {
  return text.toLowerCase()
    .replace(/['’\\]/g, "")
    .replace(/\s[\w.:?[\]-]{0,255}:\d{2,5}\b/g, " @ ")
    .replace(/\b(?:[\da-f]{40}|\d+)\b/g, " # ")
    .match(/[a-z]+|[@#]/g) ?? [];
}

/** Every run of `length` words. @param {string[]} words @param {number} length */
function runs(words, length) {
  return words.slice(length - 1).map((_, at) => words.slice(at, at + length).join(" "));
}

/** A message's triples of words, or all of a shorter one, such as the name of an exception. @param {string} message */
export function messageParts(message) {
  const words = wordsOf(message);
  return runs(words, Math.min(words.length, 3));
}

/** Everything in a text that could be a part of a message. @param {string} text */
export function pastedParts(text) {
  const words = wordsOf(text);
  return new Set([...words, ...runs(words, 2), ...runs(words, 3)]);
}

/**
 * How much of a message the text has, or 0. Of two messages that begin alike, the complete one scores higher.
 * @param {string[]} message @param {Set<string>} pasted The parts of both.
 */
export function errorScore(message, pasted) {
  const found = message.filter((triple) => pasted.has(triple)).length;
  const share = found / message.length;
  return found >= DISTINCTIVE_TRIPLES || (pasted.has(message[0]) && share > 0.5) ? found + share : 0;
}
