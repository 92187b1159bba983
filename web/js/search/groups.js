// Arranges ranked entries for display: the best ones of any kind, then the others by kind.

/** @typedef {import("./engine.js").Entry} Entry */
/** @typedef {{ id: string, entries: Entry[], shown: number }} Group `shown` entries are visible until it is expanded. */

const BEST_ROWS = 3;
const GROUP_ROWS = 2;
const MAX_GROUP_ROWS = 12;
/** What an empty field offers. */
const COMMON = ["how-failover-works", "lost-writes", "moved-vs-ask", "node-timeout", "why-16384", "sentinel-vs-cluster", "crossslot", "clusterdown"];

/** The group of each kind, in the order of display. @type {Record<Entry["kind"], string>} */
export const GROUP_OF = {
  answer: "answers", question: "answers", error: "errors", lesson: "lessons", screen: "lessons", term: "glossary",
  setting: "settings", page: "pages", repair: "pages", situation: "pages", drill: "pages", fact: "pages",
};

/** @param {Entry[]} ranked @returns {Group[]} */
export function groupResults(ranked) {
  const rest = ranked.slice(BEST_ROWS);
  const byKind = [...new Set(Object.values(GROUP_OF))].map((id) => (
    { id, entries: rest.filter(({ kind }) => GROUP_OF[kind] === id).slice(0, MAX_GROUP_ROWS), shown: GROUP_ROWS }
  ));
  return [{ id: "best", entries: ranked.slice(0, BEST_ROWS), shown: BEST_ROWS }, ...byKind].filter((it) => it.entries.length);
}

/** @param {Entry[]} all @returns {Group} */
export function commonQuestions(all) {
  const entries = COMMON.flatMap((slug) => all.find(({ url }) => url.endsWith(`/${slug}/`)) ?? []);
  return { id: "common", entries, shown: entries.length };
}
