// Starts the WebAssembly module, and keeps the static parts around it in step with its screen and language.

import "./lesson-focus.js";
import "./tooltips.js";

const html = document.documentElement, data = html.dataset;
let shownLang = data.lang;

/**
 * Makes links absolute, because the module changes the document's path.
 * @param {ParentNode} parent @param {string} base
 */
function resolveLinks(parent, base) {
  for (const element of parent.querySelectorAll(":is(a, use, link:not([rel=stylesheet]))[href^='.']")) {
    element.setAttribute("href", new URL(element.getAttribute("href") ?? "", base).href);
  }
}

/** The start page has both static parts: the sections below its first screen, and the search dialog. */
async function updateStaticParts() {
  const { lang, screenKind } = data, isStart = screenKind === "start";
  const below = document.getElementById("below");
  if (!isStart) below?.replaceChildren();
  if (data.framed || (lang === shownLang && (!isStart || below?.hasChildNodes()))) return;
  const url = `${data.root}${lang}/`;
  const response = await fetch(url).catch(() => null);
  if (!response?.ok) return;
  const page = new DOMParser().parseFromString(await response.text(), "text/html");
  if (lang !== data.lang || screenKind !== data.screenKind) return;
  resolveLinks(page, url);
  const adopt = (/** @type {string} */ id) => document.getElementById(id)?.replaceWith(page.getElementById(id) ?? "");
  if (isStart) adopt("below");
  if (lang !== shownLang) adopt("dialogs");
  shownLang = lang;
}

/** Without `update`, the browser decides when to check for a new build. */
async function registerServiceWorker() {
  const registration = await navigator.serviceWorker.register(`${data.root}worker.js`);
  if (registration.active) await registration.update();
}

async function start() {
  resolveLinks(document, location.href);
  new MutationObserver(updateStaticParts).observe(html, { attributeFilter: ["data-lang", "data-screen-kind"] });
  const module = await import(`${data.files}slotscope-web.js`);
  await module.default();
  if (data.framed || !navigator.serviceWorker) return;
  // The page works without the worker, only not offline.
  const register = () => registerServiceWorker().catch(() => {});
  if ("requestIdleCallback" in window) requestIdleCallback(register, { timeout: 2000 });
  else setTimeout(register);
}

/** @param {unknown} error */
function showFailure(error) {
  // A panic has a card of its own.
  if (document.querySelector(".panic")) return;
  data.failure = "start";
  document.querySelector("#missing samp")?.replaceChildren(String(error));
}

// An old browser gets a warning, and may still work.
if ((!data.failure || data.failure === "old") && data.framed !== "refused") await start().catch(showFailure);
