// Ranks the entries of the index for a query. It uses no DOM, so it also runs in Node. See docs/search.md.

import MiniSearch from "../../vendor/minisearch/index.js";
import { errorScore, messageParts, pastedParts } from "./errors.js";
import { Analyzer, UNIT, isHan, units } from "./terms.js";

/**
 * @typedef {object} Entry
 * @property {keyof typeof KIND_WEIGHTS} kind
 * @property {string} url Below the language's folder.
 * @property {string} title
 * @property {string} note Shown beside the title.
 * @property {string} summary Shown in the preview.
 * @property {string} [body] Searched, but not shown.
 * @property {string[]} [also] Other wordings of the title.
 * @property {string[]} [keywords] Like `also`, but never an exact match.
 * @property {string[]} [errors] The messages that the page explains.
 *
 * @typedef {{ stop: string[], aliases: Record<string, string[]>, entries: Entry[] }} Index
 * @typedef {Map<string, number>} Vector The weight of each term.
 */

/** Most people come with a question, so a page that was written to answer one goes first. */
const KIND_WEIGHTS = {
  answer: 1, error: 0.95, question: 0.85, page: 0.85, setting: 0.75, term: 0.7,
  lesson: 0.7, repair: 0.65, fact: 0.6, screen: 0.55, situation: 0.55, drill: 0.45,
};
const FIELD_WEIGHTS = { wordings: 2, summary: 0.8, body: 0.8 };
/** The share of the score that comes from the closest single wording. The rest is BM25. */
const WORDING_SHARE = 0.4;
/** A Chinese word yields several pairs, and some pairs span two words. */
const PAIR_WEIGHT = 0.6;
/** Results below this share of the best score are noise. */
const CUTOFF = 0.2;
/** Of a longer query, both ends are read: a stack trace has its message at one of them. */
const MAX_QUERY_CHARS = 40_000;
const MAX_QUERY_UNITS = 80;

/** @param {string} text */
const exactForm = (text) => units(text).join(" ").toLowerCase();
/** @param {Entry} entry */
const namesOf = ({ title, also = [], errors = [] }) => [...new Set([title, ...also, ...errors])];

export class Engine {
  #analyzer;
  #documents;
  /** In how many entries each term occurs. @type {Map<string, number>} */
  #counts = new Map();
  #index = new MiniSearch({
    fields: Object.keys(FIELD_WEIGHTS),
    tokenize: (terms) => terms.split(" "),
    processTerm: (term) => term,
    searchOptions: { boost: FIELD_WEIGHTS, bm25: { k: 0.9, b: 0.3, d: 0.3 } },
  });
  /** The words as they are written, to complete and correct those of a query. */
  #spelling = new MiniSearch({ fields: ["id"] });

  /** @param {Index} index */
  constructor(index) {
    this.entries = index.entries;
    this.#analyzer = new Analyzer(index);
    const wordings = this.entries.map((entry, id) => this.#add(entry, id));
    this.#documents = this.entries.map((entry, id) => ({
      vectors: wordings[id].map((terms) => this.#vector(terms)),
      names: namesOf(entry).map(exactForm),
      errors: (entry.errors ?? []).map(messageParts),
    }));
    const text = [...this.entries.flatMap(namesOf), ...Object.values(index.aliases).flat()].join(" ");
    this.#spelling.addAll([...new Set(text.toLowerCase().match(/[a-z]{3,}/g))].map((id) => ({ id })));
  }

  /** The matching entries, best first, with at most one for each answer page. @param {string} query */
  search(query) {
    const half = MAX_QUERY_CHARS / 2;
    const text = query.length > MAX_QUERY_CHARS ? `${query.slice(0, half)} ${query.slice(-half)}` : query;
    const [exact, pasted] = [exactForm(text), pastedParts(text)];
    const scores = this.#scores(this.#queryTerms(text));
    const cutoff = CUTOFF * Math.max(...scores);
    const hits = this.#documents.map(({ names, errors }, id) => {
      const entry = this.entries[id];
      return {
        entry,
        exact: exact && entry.kind !== "screen" && names.includes(exact) ? KIND_WEIGHTS[entry.kind] : 0,
        error: Math.max(0, ...errors.map((message) => errorScore(message, pasted))),
        score: scores[id],
      };
    });
    const seen = new Set();
    return hits
      .filter((hit) => hit.exact || hit.error || hit.score > cutoff)
      .sort((a, b) => b.exact - a.exact || b.error - a.error || b.score - a.score)
      .map((hit) => hit.entry)
      .filter(({ kind, url }) => {
        const page = kind === "question" ? url.split("#")[0] : url;
        return !seen.has(page) && seen.add(page);
      });
  }

  /** Returns a function that finds the start and end of the query's words in a title. @param {string} query */
  highlighter(query) {
    const terms = new Set(this.#queryTerms(query.slice(0, MAX_QUERY_CHARS)));
    return (/** @type {string} */ title) => [...title.matchAll(UNIT)]
      .filter(({ 0: word, index }) => {
        const forms = isHan(word) ? [title[index - 1] + word, word + title[index + 1]] : [this.#analyzer.stem(word)];
        return forms.some((form) => terms.has(form));
      })
      .map(({ 0: word, index }) => [index, index + word.length]);
  }

  /** Indexes an entry, and returns the terms of each of its wordings. @param {Entry} entry @param {number} id */
  #add(entry, id) {
    const texts = [entry.summary, entry.body ?? "", ...namesOf(entry), ...entry.keywords ?? []];
    const all = texts.map((text) => this.#analyzer.terms(text));
    const [summary, body, ...wordings] = all;
    this.#index.add({ id, wordings: wordings.flat().join(" "), summary: summary.join(" "), body: body.join(" ") });
    for (const term of new Set(all.flat())) this.#counts.set(term, (this.#counts.get(term) ?? 0) + 1);
    return wordings;
  }

  /** @param {string} text */
  #queryTerms(text) {
    const words = units(text);
    words.splice(MAX_QUERY_UNITS / 2, words.length - MAX_QUERY_UNITS);
    const corrected = words.map((word, at) => this.#correct(word, at === words.length - 1));
    const terms = this.#analyzer.terms(corrected.join(" ")).filter((term) => this.#counts.has(term));
    if (terms.length || words.length !== 1 || !isHan(words[0])) return terms;
    // One Chinese character is not a pair yet.
    return [...this.#counts.keys()].filter((term) => term.startsWith(words[0]));
  }

  /** Splits, completes or corrects a word that the site does not have. @param {string} word @param {boolean} isLast */
  #correct(word, isLast) {
    const count = (/** @type {string} */ text) => Math.max(0, ...this.#analyzer.terms(text).map((term) => this.#counts.get(term) ?? 0));
    if (!/^[a-z]{2,}$/i.test(word) || count(word) || !this.#analyzer.terms(word).length) return word;
    if (/[a-z][A-Z]/.test(word)) return word.replace(/([a-z])([A-Z])/g, "$1 $2");
    const lower = word.toLowerCase();
    const letters = (/** @type {string} */ text) => [...text].sort().join("");
    const find = (/** @type {import("../../vendor/minisearch/index.js").SearchOptions} */ options) =>
      this.#spelling.search(lower, options).map(({ id }) => String(id)).filter((it) => it[0] === lower[0]).sort((a, b) => count(b) - count(a));
    const completions = isLast ? find({ prefix: true }) : [];
    if (completions.length || word.length < 5) return completions[0] ?? word;
    // Two swapped letters count as two edits. Any two edits would turn a short word into another one.
    return find({ fuzzy: 1 })[0] ?? find({ fuzzy: 2 }).find((it) => word.length > 8 || letters(it) === letters(lower)) ?? word;
  }

  /** A score from 0 to 1 for each entry. @param {string[]} terms */
  #scores(terms) {
    const query = this.#vector(terms);
    const bm25 = this.entries.map(() => 0);
    // One search for all terms would multiply each score by the number of matches, and so favour common words.
    for (const term of query.keys()) {
      for (const { id, score } of this.#index.search(term)) bm25[id] += score * termWeight(term);
    }
    const best = Math.max(...bm25);
    return bm25.map((score, id) => {
      if (!score) return 0;
      const closest = Math.max(...this.#documents[id].vectors.map((wording) => dot(query, wording)));
      return KIND_WEIGHTS[this.entries[id].kind] * (WORDING_SHARE * closest + (1 - WORDING_SHARE) * score / best);
    });
  }

  /** A vector of length 1, in which rare terms weigh most. @param {string[]} terms @returns {Vector} */
  #vector(terms) {
    const unique = [...new Set(terms)];
    const weights = unique.map((term) => termWeight(term) * Math.log(1 + this.entries.length / (this.#counts.get(term) ?? 1)));
    const length = Math.hypot(...weights);
    return new Map(unique.map((term, at) => [term, weights[at] / length]));
  }
}

/** @param {string} term */
function termWeight(term) {
  return isHan(term) ? PAIR_WEIGHT : 1;
}

/** @param {Vector} a @param {Vector} b */
function dot(a, b) {
  let sum = 0;
  for (const [term, weight] of b) sum += weight * (a.get(term) ?? 0);
  return sum;
}
