// Operates the tabs and the Copy buttons of web/src/view/code_page.rs, on the static page and on the live one.

const TAB = ".code-tabs [role=tab]";
/** Long enough to read the longer of the two messages. */
const STATUS_MS = 5000;
let statusTimer = 0;

/** @param {HTMLElement} tab */
function select(tab) {
  const page = tab.closest(".code-page");
  for (const other of page?.querySelectorAll(TAB) ?? []) {
    other.setAttribute("aria-selected", String(other === tab));
    other.setAttribute("tabindex", other === tab ? "0" : "-1");
    page?.querySelector(`#${other.getAttribute("aria-controls")}`)?.toggleAttribute("data-selected", other === tab);
  }
  tab.focus();
}

/** @param {Element} button */
async function copy(button) {
  const source = button.parentElement?.querySelector("pre"), status = button.closest(".code-page")?.querySelector("output");
  if (!source || !status) return;
  try {
    await navigator.clipboard.writeText(source.textContent ?? "");
    status.value = status.dataset.copied ?? "";
  } catch {
    // A page that is served over plain HTTP, as in a classroom, has no clipboard.
    getSelection()?.selectAllChildren(source);
    status.value = status.dataset.failed ?? "";
  }
  clearTimeout(statusTimer);
  statusTimer = setTimeout(() => status.replaceChildren(), STATUS_MS);
}

document.addEventListener("click", ({ target }) => {
  const button = target instanceof Element && target.closest(".code-page button");
  if (!(button instanceof HTMLElement)) return;
  if (button.matches(TAB)) select(button);
  else copy(button);
});

document.addEventListener("keydown", (event) => {
  const { target, key } = event;
  if (!(target instanceof HTMLElement) || !target.closest(".code-page") || event.altKey || event.metaKey) return;
  // Here these keys change the tab or scroll the code. They must not also turn the lesson's page.
  if (key.startsWith("Arrow") || (key.startsWith("Page") && target.matches("pre"))) event.stopPropagation();
  if (!target.matches(TAB)) return;
  const first = target.parentElement?.firstElementChild, last = target.parentElement?.lastElementChild;
  const next = { ArrowLeft: target.previousElementSibling ?? last, ArrowRight: target.nextElementSibling ?? first, Home: first, End: last }[key];
  if (!(next instanceof HTMLElement)) return;
  event.preventDefault();
  select(next);
}, true);
