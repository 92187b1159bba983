// After each step of a lesson, brings its result into view, and replaces the focus if its button is gone.

/** Whether the reader last worked in the text column, and not in the terminal or a menu. */
let isInColumn = false;
/** The screen and the question that were shown last. */
let shown = { screen: "", face: "" };

/** @param {HTMLElement} column @param {boolean} isNew Whether the screen or the question is new. */
function restoreFocus(column, isNew) {
  // After a task is solved, Enter must not repeat the last action.
  const isSolved = column.querySelector(".lesson-verdict[data-state=passed]") && document.activeElement?.matches(".lesson-action");
  if (!isInColumn || !document.hasFocus() || (document.activeElement !== document.body && !isSolved)) return;
  // Where the reader has to choose, one more Enter must not choose for them.
  const mustChoose = column.querySelector("button.lesson-choice, .lesson-action, .by-hand, .link-card");
  const isDecided = column.querySelector(".lesson-verdict:not([data-state=open])");
  const heading = column.querySelector("h1[tabindex]");
  const button = column.querySelector(".action-area .main");
  const target = mustChoose && (isNew || !isDecided) ? heading ?? button : button ?? heading;
  if (target instanceof HTMLElement) target.focus({ preventScroll: true });
}

/** Scrolls as little as possible. If not everything fits, the verdict or the reader's answer wins. @param {HTMLElement} column */
function revealResult(column) {
  // A frame must not scroll the article around it, and the terminal must stay in view while it is used.
  if (column.closest(".embedded-lesson") || document.activeElement?.closest(".workspace input")) return;
  for (const selector of [".lesson-notes :is(.task, .command)", ".lesson-choices ~ :is(.main, .lesson-picker)", "[data-mark=right]", "[data-chosen=true]", ".lesson-verdict"]) {
    column.querySelector(selector)?.scrollIntoView({ block: "nearest" });
  }
}

function update() {
  const column = document.querySelector(".lesson-column");
  if (!(column instanceof HTMLElement)) return;
  const { lesson, screen, face = "", moving } = column.dataset;
  const now = { screen: `${lesson}/${screen}`, face };
  const isNew = now.screen !== shown.screen || (face === "asked" && shown.face !== face);
  shown = now;
  // Not on blur: the stage would return in the middle of a tap, and cover its button.
  if (!(document.activeElement instanceof HTMLInputElement)) delete document.documentElement.dataset.typing;
  if (isNew || column.querySelector("h1:not([tabindex])")) {
    column.querySelector(".lesson-body")?.scrollTo(0, 0);
    if (column.closest(".on-lesson")) scrollTo(0, 0);
  } else if (moving === "false") {
    revealResult(column);
  }
  restoreFocus(column, isNew);
}

for (const type of ["focusin", "pointerdown"]) {
  addEventListener(type, ({ target }) => {
    isInColumn = target instanceof Element && target.closest(".lesson-column") !== null;
  }, true);
}
addEventListener("focusin", ({ target }) => {
  if (target instanceof HTMLInputElement) document.documentElement.dataset.typing = "";
});
new MutationObserver(update).observe(document.body, { subtree: true, attributeFilter: ["data-lesson-step"] });
