// Opens and closes the search dialog. The live page replaces the dialog when its language changes.

import { panelIn } from "./search/panel.js";

const data = document.documentElement.dataset;
const findDialog = () => /** @type {HTMLDialogElement | null} */ (document.getElementById("search-dialog"));

function open() {
  const dialog = findDialog();
  if (!dialog || dialog.open) return;
  // A listener that is already there is not added again.
  dialog.addEventListener("keydown", keepFromPage);
  dialog.addEventListener("keyup", keepFromPage);
  dialog.addEventListener("mousedown", closeOnBackdrop);
  dialog.addEventListener("click", closeOnChoice);
  dialog.showModal();
  panelIn(dialog).focus();
}

/** The live page has shortcuts on the window. @param {KeyboardEvent} event */
function keepFromPage(event) {
  event.stopPropagation();
}

/** @param {MouseEvent} event */
function closeOnBackdrop({ target }) {
  if (target instanceof HTMLDialogElement) target.close();
}

/** @param {MouseEvent} event */
function closeOnChoice({ target, ctrlKey, metaKey }) {
  if (!ctrlKey && !metaKey && target instanceof Element && target.closest("a, [data-search-close]")) findDialog()?.close();
}

/** @param {KeyboardEvent} event */
function isShortcut({ key, ctrlKey, metaKey, altKey, shiftKey, target }) {
  if (altKey) return false;
  if (ctrlKey || metaKey) return !shiftKey && (key === "k" || key === "K");
  // The field of a dialog that has just closed keeps the focus until the next frame.
  const isTyping = target instanceof Element && target.matches(":is(input, textarea, select):not(dialog:not([open]) *)");
  // In the Lab, the slash opens the console.
  return key === "/" && !isTyping && data.screenKind !== "lab";
}

document.addEventListener("keydown", (event) => {
  if (data.framed || event.isComposing || !isShortcut(event)) return;
  event.preventDefault();
  event.stopPropagation();
  open();
}, { capture: true });

document.addEventListener("click", ({ target }) => {
  if (target instanceof Element && target.closest("[data-search]")) open();
});
