// Searches for the words of the unknown address, which is in the hash.

import { panelIn } from "./search/panel.js";

const MAX_QUERY_CHARS = 200;

function suggest() {
  // Unlike decodeURIComponent, this accepts broken escapes.
  const path = new URLSearchParams(`path=${location.hash.slice(1)}`).get("path") ?? "";
  const segments = path.replace(/(?:index)?\.html?$/, "").split("/");
  const name = segments.filter((it) => it && it !== document.documentElement.dataset.lang).at(-1) ?? "";
  const main = document.querySelector("main");
  if (main) panelIn(main).search(name.replace(/[-_]+/g, " ").slice(0, MAX_QUERY_CHARS));
}

addEventListener("hashchange", suggest);
suggest();
