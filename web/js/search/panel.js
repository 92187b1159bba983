// The search field as an ARIA combobox: the focus stays in the field, and the arrow keys select a result.
// The engine and the index load on first use.

import { commonQuestions, groupResults } from "./groups.js";
import { element, resultRow, showPreview } from "./view.js";

/** @typedef {import("./engine.js").Engine} Engine */

/** Laying out a longer line makes the field slow. */
const MAX_PASTE_CHARS = 40_000;
/** Safari ends a composition before it sends the Enter that confirmed it, with this code. */
const IME_KEY_CODE = 229;

/** @type {Map<string, Promise<Engine>>} */
const engines = new Map();
/** @type {WeakMap<Element, Panel>} */
const panels = new WeakMap();

/** @param {string} url */
async function loadEngine(url) {
  const [{ Engine }, index] = await Promise.all([import("./engine.js"), fetch(url).then((response) => response.json())]);
  return new Engine(index);
}

/** The engine for the page's language, or null. After a failure, the next call tries again. */
function currentEngine() {
  const { files, lang } = document.documentElement.dataset;
  const url = `${files}search/${lang}.json`;
  const engine = engines.get(url) ?? loadEngine(url);
  engines.set(url, engine);
  return engine.catch(() => {
    engines.delete(url);
    return null;
  });
}

/** @param {Element} parent */
export function panelIn(parent) {
  const panel = panels.get(parent) ?? new Panel(parent);
  panels.set(parent, panel);
  return panel;
}

class Panel {
  /** A row without an entry expands its group. @type {{ row: HTMLElement, entry?: import("./engine.js").Entry }[]} */
  #options = [];
  #selected = 0;
  /** @type {Set<string>} */
  #expanded = new Set();

  /** @param {Element} parent */
  constructor(parent) {
    const part = (/** @type {string} */ name) => /** @type {HTMLElement} */ (parent.querySelector(`.search-${name}`));
    this.root = part("panel");
    this.input = /** @type {HTMLInputElement} */ (part("field input"));
    this.list = part("results");
    this.status = part("status");
    this.preview = part("preview");
    /** @type {Record<string, string>} */
    this.labels = JSON.parse(this.root.dataset.labels ?? "{}");
    this.input.addEventListener("input", (event) => {
      if (!(event instanceof InputEvent && event.isComposing)) this.#refresh();
    });
    this.input.addEventListener("compositionend", () => this.#refresh());
    this.input.addEventListener("keydown", (event) => this.#onKey(event));
    this.input.addEventListener("paste", (event) => this.#onPaste(event));
    this.list.addEventListener("mousedown", (event) => event.preventDefault());
    this.#setState("loading");
  }

  focus() {
    this.input.focus();
    this.input.select();
    this.#refresh();
  }

  /** @param {string} query */
  search(query) {
    this.input.value = query;
    this.#refresh();
  }

  #refresh() {
    this.#expanded.clear();
    this.list.scrollTop = 0;
    this.#update(0);
  }

  /** @param {number} selected */
  async #update(selected) {
    const engine = await currentEngine();
    if (!engine) return this.#setState("failed");
    const query = this.input.value.trim();
    const found = groupResults(engine.search(query));
    const groups = found.length ? found : [commonQuestions(engine.entries)];
    const highlight = engine.highlighter(query);
    this.#options = [];
    this.list.replaceChildren(...groups.map((group) => this.#group(group, highlight)));
    this.list.hidden = false;
    this.input.setAttribute("aria-expanded", "true");
    this.#setState(query && !found.length ? "none" : "count", groups.flatMap((group) => group.entries).length);
    this.#select(selected);
  }

  /** @param {"loading" | "failed" | "none" | "count"} state */
  #setState(state, count = 0) {
    this.root.dataset.state = state;
    this.status.textContent = this.labels[state].replace("#", String(count));
  }

  /** @param {import("./groups.js").Group} group @param {(title: string) => number[][]} highlight */
  #group({ id, entries, shown }, highlight) {
    const visible = this.#expanded.has(id) ? entries : entries.slice(0, shown);
    const rows = visible.map((entry) => this.#addOption(resultRow(entry, highlight, id), entry));
    if (visible.length < entries.length) {
      const more = element("div", { class: "search-more" }, this.labels.more.replace("#", String(entries.length - shown)));
      const position = this.#options.length;
      more.addEventListener("click", () => {
        this.#expanded.add(id);
        this.#update(position);
      });
      rows.push(this.#addOption(more));
    }
    const heading = element("div", { class: "search-heading", "aria-hidden": "true" }, this.labels[id]);
    return element("div", { role: "group", "aria-label": this.labels[id] }, heading, ...rows);
  }

  /** @param {HTMLElement} row @param {import("./engine.js").Entry} [entry] */
  #addOption(row, entry) {
    const position = this.#options.push({ row, entry }) - 1;
    row.id = `${this.list.id}-${position}`;
    row.setAttribute("role", "option");
    // Not mouseenter, which also fires when the list scrolls under a resting pointer.
    row.addEventListener("mousemove", () => {
      if (position !== this.#selected) this.#select(position);
    });
    return row;
  }

  /** @param {number} position */
  #select(position) {
    const option = this.#options[position];
    if (!option) return;
    this.#selected = position;
    for (const { row } of this.#options) row.setAttribute("aria-selected", String(row === option.row));
    this.input.setAttribute("aria-activedescendant", option.row.id);
    if (option.entry) showPreview(this.preview, option.entry, this.labels);
  }

  /** @param {KeyboardEvent} event */
  async #onKey(event) {
    if (event.isComposing || event.keyCode === IME_KEY_CODE || !["ArrowDown", "ArrowUp", "Enter"].includes(event.key)) return;
    event.preventDefault();
    // A quick typist presses Enter before the index has loaded. The pending update runs first.
    await currentEngine();
    if (document.activeElement !== this.input) return;
    if (event.key === "Enter") return this.#options[this.#selected]?.row.click();
    const count = this.#options.length;
    this.#select((this.#selected + (event.key === "ArrowDown" ? 1 : count - 1)) % count);
    this.#options[this.#selected]?.row.scrollIntoView({ block: "nearest" });
  }

  /** @param {ClipboardEvent} event */
  #onPaste(event) {
    const text = event.clipboardData?.getData("text") ?? "";
    if (text.length <= MAX_PASTE_CHARS) return;
    event.preventDefault();
    this.search(`${text.slice(0, MAX_PASTE_CHARS / 2)} … ${text.slice(-MAX_PASTE_CHARS / 2)}`.replace(/\s+/g, " "));
  }
}
