// Places the tooltip of a lesson's term at its word. It has a fixed position, because the text column clips its content.

/** The least distance from the edges of the window, in pixels. */
const MARGIN = 8;

/** @param {EventTarget | null} target */
function place(target) {
  const word = target instanceof Element && target.closest(".lesson-column .word");
  if (!(word instanceof HTMLElement)) return;
  const note = word.querySelector(".word-note");
  const style = note ? getComputedStyle(note) : getComputedStyle(word, "::after");
  const width = parseFloat(style.width), height = parseFloat(style.height);
  if (!height) return;
  const { top, bottom, left } = word.getBoundingClientRect();
  // Above the word, it leaves the buttons free.
  const y = top - height >= MARGIN ? top - height : Math.min(bottom, innerHeight - height - MARGIN);
  const x = Math.min(left, document.documentElement.clientWidth - width - MARGIN);
  word.style.setProperty("--tooltip-x", `${Math.max(x, MARGIN)}px`);
  word.style.setProperty("--tooltip-y", `${Math.max(y, MARGIN)}px`);
}

for (const type of ["focusin", "mousemove"]) addEventListener(type, ({ target }) => place(target));
for (const type of ["scroll", "resize"]) addEventListener(type, () => place(document.activeElement), true);

// Escape also closes a tooltip that the pointer holds open.
addEventListener("keydown", ({ key }) => {
  const word = key === "Escape" && document.querySelector(".lesson-column .word:hover");
  if (!word) return;
  word.setAttribute("data-dismissed", "");
  for (const type of ["mouseleave", "focus"]) word.addEventListener(type, () => word.removeAttribute("data-dismissed"), { once: true });
}, true);
