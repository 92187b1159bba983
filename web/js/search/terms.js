// Turns text into the terms of the index: English stems, pairs of Chinese characters, and the names of alias rows.

import { stemmer } from "../../vendor/stemmer/index.js";

/** A Chinese character, or a word of any other script. */
export const UNIT = /\p{sc=Han}|(?:(?!\p{sc=Han})[\p{L}\p{N}\p{M}]){1,40}/gu;
const HAN = /^\p{sc=Han}/u;
/** Begins a term that stands for a row of aliases. */
const ALIAS = "~";
/** Begins a term for a word in capitals: MOVED, ASK and WAIT are not the everyday verbs. */
const CAPITALS = "^";

/** @param {string} text */
export const isHan = (text) => HAN.test(text);

/** Splits text into words and Chinese characters. @param {string} text @returns {string[]} */
export function units(text) {
  const expanded = text.normalize("NFKC")
    .replace(/\b(?:can['’]?t|cannot|won['’]?t)\b/gi, "can not")
    .replace(/\b(do|does|did|is|are|was|were|has|have|could|would|should)n['’]?t\b/gi, "$1 not");
  return expanded.match(UNIT) ?? [];
}

/** @typedef {{ next: Map<string, Phrase>, aliases: string[], isStop: boolean }} Phrase A node in a trie of stems. */
/** @returns {Phrase} */
const newPhrase = () => ({ next: new Map(), aliases: [], isStop: false });

export class Analyzer {
  #phrases = newPhrase();
  /** @type {Map<string, string>} */
  #stems = new Map();
  #stop;

  /** @param {{ stop: string[], aliases: Record<string, string[]> }} words */
  constructor({ stop, aliases }) {
    this.#stop = new Set(stop.filter((word) => !isHan(word)));
    for (const phrase of stop.filter(isHan)) this.#insert(phrase).isStop = true;
    for (const [name, phrases] of Object.entries(aliases)) {
      for (const node of new Set(phrases.map((phrase) => this.#insert(phrase)))) node.aliases.push(ALIAS + name);
    }
  }

  /** @param {string} word */
  stem(word) {
    let stem = this.#stems.get(word);
    if (stem === undefined) this.#stems.set(word, (stem = stemmer(word)));
    return stem;
  }

  /** @param {string} text @returns {string[]} */
  terms(text) {
    return text.split(/[\n，。；：？、]/).flatMap((clause) => this.#clauseTerms(units(clause)));
  }

  /** @param {string[]} words */
  #clauseTerms(words) {
    const stems = words.map((word) => this.stem(word));
    const isStop = words.map((word) => this.#stop.has(word.toLowerCase()));
    const terms = [];
    let covered = 0;
    for (let at = 0; at < words.length; at++) {
      const { phrase, end } = this.#longestPhrase(stems, at);
      // A phrase inside a longer one has lost its own meaning: 故障 in 故障转移, "down" in "scale down".
      if (!phrase || end <= covered) continue;
      covered = end;
      terms.push(...phrase.aliases);
      if (phrase.isStop) isStop.fill(true, at, end);
    }
    for (const [at, word] of words.entries()) {
      if (isStop[at]) continue;
      if (!isHan(word)) terms.push(stems[at]);
      else if (isHan(words[at + 1] ?? "") && !isStop[at + 1]) terms.push(word + words[at + 1]);
      if (/^[A-Z]{3,}$/.test(word)) terms.push(CAPITALS + word);
    }
    return terms;
  }

  /** @param {string[]} stems @param {number} start */
  #longestPhrase(stems, start) {
    let phrase, end = start;
    let node = this.#phrases.next.get(stems[start]);
    for (let at = start + 1; node; node = node.next.get(stems[at++])) {
      if (node.isStop || node.aliases.length) [phrase, end] = [node, at];
    }
    return { phrase, end };
  }

  /** @param {string} phrase */
  #insert(phrase) {
    let node = this.#phrases;
    for (const stem of units(phrase).map((word) => this.stem(word))) {
      const next = node.next.get(stem) ?? newPhrase();
      node.next.set(stem, next);
      node = next;
    }
    return node;
  }
}
