// The elements of a result and its preview. Text is only ever added as text nodes.

import { GROUP_OF } from "./groups.js";

/** @typedef {import("./engine.js").Entry} Entry */

/** The path of each group's icon. @type {Record<string, string>} */
const ICONS = {
  answers: "M14.2 8A6.2 6.2 0 1 1 1.8 8a6.2 6.2 0 0 1 12.4 0M6.3 6.5A1.7 1.7 0 1 1 8 8.2v.6M8 11.2v.1",
  errors: "M8 2.2 14.3 13.3H1.7zM8 6.5v2.8M8 11.2v.1",
  lessons: "M4 3h8a2 2 0 0 1 2 2v6a2 2 0 0 1-2 2H4a2 2 0 0 1-2-2V5a2 2 0 0 1 2-2M6.8 6v4L10 8z",
  glossary: "M3 12.5v-9A1.5 1.5 0 0 1 4.5 2H13v9H4.5a1.5 1.5 0 0 0 0 3H13",
  settings: "M2 5h6m4 0h2M2 11h2m4 0h6M12 5a2 2 0 1 1-4 0 2 2 0 0 1 4 0M8 11a2 2 0 1 1-4 0 2 2 0 0 1 4 0",
  pages: "M3.5 2H9l3.5 3.5V14h-9zM6 8h4M6 11h4",
};
const ARROW = "M3 8h10M9 4l4 4-4 4";
/** A figure is fetched only for a result that stays selected this long. */
const FIGURE_DELAY_MS = 200;

/** The entry that each preview shows. @type {WeakMap<Element, Entry>} */
const previewed = new WeakMap();

/** @param {string} tag @param {Record<string, string>} attributes @param {(Node | string)[]} children */
export function element(tag, attributes, ...children) {
  const node = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) node.setAttribute(name, value);
  node.append(...children);
  return node;
}

/** @param {Entry} entry @param {(text: string) => number[][]} highlight @param {string} group */
export function resultRow(entry, highlight, group) {
  // A screen's title says little outside its lesson, so the row shows the sentence that matches best.
  const sentences = entry.kind === "screen" ? entry.summary.split(/\n|(?<=[.?] |[。？])/) : [];
  const [text] = [entry.title, ...sentences].sort((a, b) => highlight(b).length - highlight(a).length);
  const title = element(titleTag(entry), {});
  let done = 0;
  for (const [start, end] of highlight(text)) {
    title.append(text.slice(done, start), element("mark", {}, text.slice(start, end)));
    done = end;
  }
  title.append(text.slice(done));
  // In these groups, the note would only repeat the heading.
  const note = ["common", "answers", "errors", "glossary"].includes(group) ? "" : entry.note;
  return element("a", { href: href(entry), tabindex: "-1" }, icon(ICONS[GROUP_OF[entry.kind]]), title, element("small", {}, note));
}

/** @param {HTMLElement} preview @param {Entry} entry @param {Record<string, string>} labels */
export function showPreview(preview, entry, labels) {
  if (previewed.get(preview) === entry) return;
  previewed.set(preview, entry);
  const isAnswer = entry.kind === "answer" || entry.kind === "error";
  // A short answer begins with its verdict.
  const verdict = (isAnswer && entry.summary.match(/^.*?(?:\. |。)/)?.[0]) || "";
  const summary = element("div", { class: "search-summary" },
    element("h2", {}, element(titleTag(entry), {}, entry.title)),
    element("p", {}, element("b", {}, verdict), entry.summary.slice(verdict.length)));
  const content = element("div", {}, summary);
  preview.replaceChildren(content, element("a", { href: href(entry) }, isAnswer ? labels.read : labels.open, icon(ARROW)));
  // The preview is complete without its figure, so a failure is ignored.
  if (isAnswer) setTimeout(() => addFigure(content, entry).catch(() => {}), FIGURE_DELAY_MS);
}

/** Adds the last moment of the answer's figure, if the preview is still visible. @param {HTMLElement} content @param {Entry} entry */
async function addFigure(content, entry) {
  if (!content.offsetParent) return;
  const response = await fetch(href(entry));
  const page = new DOMParser().parseFromString(await response.text(), "text/html");
  const frame = [...page.querySelectorAll(".answer-frames > div")].at(-1);
  if (frame) content.append(element("div", { class: "search-figure" }, ...frame.children));
}

/** @param {Entry} entry */
function href({ url }) {
  const { root, lang } = document.documentElement.dataset;
  return `${root}${lang}/${url}`;
}

/** @param {Entry} entry */
function titleTag({ kind }) {
  return kind === "error" || kind === "setting" ? "code" : "span";
}

/** @param {string} outline */
function icon(outline) {
  const [svg, path] = ["svg", "path"].map((tag) => document.createElementNS("http://www.w3.org/2000/svg", tag));
  svg.setAttribute("class", "site-icon");
  svg.setAttribute("viewBox", "0 0 16 16");
  svg.setAttribute("aria-hidden", "true");
  path.setAttribute("d", outline);
  svg.append(path);
  return svg;
}
