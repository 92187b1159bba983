// The controls of an answer page. The simulator loads only when the reader plays the figure.

/** Swaps the figure's frames for the live run, and back. @param {Element} figure */
function setUpFigure(figure) {
  const still = figure.querySelector("div");
  const [play, close] = figure.querySelectorAll("button");
  if (!still) return;
  /** @param {boolean} isLive */
  const show = (isLive) => {
    figure.querySelector("iframe")?.remove();
    if (isLive) {
      const { src, title } = play.dataset;
      still.after(Object.assign(document.createElement("iframe"), { src, title }));
    }
    still.hidden = isLive;
    play.hidden = isLive;
    close.hidden = !isLive;
    (isLive ? close : play).focus({ preventScroll: true });
    figure.scrollIntoView({ block: "nearest" });
  };
  play.addEventListener("click", () => show(true));
  close.addEventListener("click", () => show(false));
}

/** Marks the reader's version, which the live page stores too. @param {HTMLSelectElement[]} selectors */
function setUpVersions(selectors) {
  if (selectors.length === 0) return;
  const key = `slotscope-${selectors[0].dataset.storageKey}`;
  /** @param {string} version */
  const show = (version) => {
    for (const selector of selectors) {
      selector.value = version;
      if (selector.selectedIndex < 0) selector.value = "";
    }
    for (const mark of document.querySelectorAll(".answer-yours")) {
      mark.toggleAttribute("hidden", mark.getAttribute("data-version") !== version);
    }
  };
  for (const selector of selectors) {
    selector.addEventListener("change", () => {
      show(selector.value);
      try {
        localStorage.setItem(key, selector.value);
      } catch {
        // Without storage, the choice holds for this page only.
      }
    });
  }
  try {
    show(localStorage.getItem(key) ?? "");
  } catch {
    show("");
  }
}

/** Marks the section that is being read in the list of contents. */
function markCurrentSection() {
  const links = [...document.querySelectorAll(".answer-contents a")];
  const isAtEnd = scrollY + innerHeight >= document.documentElement.scrollHeight - 1;
  const reached = links.filter((link) => {
    const heading = document.querySelector(link.getAttribute("href") ?? "");
    return heading && (isAtEnd || heading.getBoundingClientRect().top < innerHeight / 3);
  });
  for (const link of links) link.ariaCurrent = link === reached.at(-1) ? "location" : null;
}

document.querySelectorAll(".answer-figure").forEach(setUpFigure);
setUpVersions([...document.querySelectorAll("select")].filter((it) => it.dataset.storageKey));
addEventListener("scroll", markCurrentSection, { passive: true });
markCurrentSection();
