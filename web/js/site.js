// What every page needs: the navigation bar's switches, search and the share menu.

import "./polyfills.js";
import "./code.js";
import "./search.js";
import "./share.js";

const data = document.documentElement.dataset;

/** @param {string} key @param {string} value */
function store(key, value) {
  try {
    localStorage.setItem(`slotscope-${key}`, value);
  } catch {
    // Without storage, the choice lasts for this page.
  }
}

document.addEventListener("click", ({ target }) => {
  const control = target instanceof Element && target.closest("a, button");
  if (!(control instanceof HTMLElement)) return;
  const { setTheme, language } = control.dataset;
  if (setTheme) store("theme", (data.theme = setTheme));
  if (!(control instanceof HTMLAnchorElement)) return;
  if (language) store("lang", language);
  if (language || control.id === "framed") control.hash = location.hash;
  // A frame stays on its page.
  if (data.framed && !control.getAttribute("href")?.startsWith("#")) control.target = "_blank";
  const menu = control.closest("[popover]");
  if (menu instanceof HTMLElement) menu.hidePopover();
});
