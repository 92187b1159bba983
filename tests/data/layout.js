// What a reader cannot read on the page as it is now: text that is cut off, lies outside of the
// window, or under something else. Returns a sentence for each.
const found = new Set();
const short = (text) => (text.length > 40 ? text.slice(0, 40) + '…' : text);
const scrolls = (element) => /auto|scroll/.test(getComputedStyle(element).overflow);
const clips = (element) => /hidden|clip/.test(getComputedStyle(element).overflow);

// Every line of text that is to be seen, with the box of its letters.
const lines = [];
const root = document.querySelector('[data-testid=app]');
const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
while (walker.nextNode()) {
  const [node, owner] = [walker.currentNode, walker.currentNode.parentElement];
  const text = node.data.trim();
  const hidden = '.unseen, option, title, desc, details:not([open]) > div';
  if (text === '' || owner.closest(hidden) || !owner.checkVisibility({ visibilityProperty: true })) continue;
  const range = document.createRange();
  range.selectNodeContents(node);
  for (const { left, top, right, bottom } of range.getClientRects()) {
    if (right - left < 2) continue;
    // The box of a line is higher than its letters.
    const air = (bottom - top) * 0.2;
    lines.push({ text, owner, left: left + 1, right: right - 1, top: top + air, bottom: bottom - air });
  }
}

// What has been scrolled away, or can be scrolled to, is not cut.
const isThere = (line) => {
  for (let element = line.owner; element !== root; element = element.parentElement) {
    const inner = element.getBoundingClientRect();
    const inside = line.top >= inner.top - 1 && line.bottom <= inner.bottom + 1 &&
      line.left >= inner.left - 1 && line.right <= inner.right + 1;
    if (inside || element instanceof SVGElement) continue;
    if (scrolls(element)) return false;
    // What has a title can be read in full.
    if (clips(element) && !line.owner.closest('[title]')) {
      found.add(`cut: “${short(line.text)}”`);
      return false;
    }
  }
  return true;
};
const shown = lines.filter(isThere);
// The page itself may scroll down, as the map does.
const end = Math.max(innerHeight, document.scrollingElement.scrollHeight - scrollY);

for (const line of shown) {
  if (line.left < 0 || line.top < 0 || line.right > innerWidth || line.bottom > end) {
    found.add(`outside of the window: “${short(line.text)}”`);
    continue;
  }
  if (line.owner instanceof SVGElement || line.bottom > innerHeight) continue;
  const above = document.elementFromPoint((line.left + line.right) / 2, (line.top + line.bottom) / 2);
  if (above && !above.contains(line.owner) && !line.owner.contains(above)) {
    found.add(`covered: “${short(line.text)}” by ${above.dataset.testid || above.tagName}`);
  }
}
for (const [at, one] of shown.entries()) {
  for (const other of shown.slice(at + 1)) {
    const wide = Math.min(one.right, other.right) - Math.max(one.left, other.left);
    const high = Math.min(one.bottom, other.bottom) - Math.max(one.top, other.top);
    if (wide > 2 && high > 2 && one.owner !== other.owner) {
      found.add(`on top of each other: “${short(one.text)}” and “${short(other.text)}”`);
    }
  }
}

// An answer that has to be scrolled to is never chosen.
for (const answer of document.querySelectorAll('[data-testid=lesson-answer]')) {
  const { top, bottom } = answer.getBoundingClientRect();
  const edge = answer.closest('.text-column').getBoundingClientRect().bottom;
  if ((top + bottom) / 2 > edge) found.add(`an answer below the edge: “${short(answer.textContent)}”`);
}

// The cluster is the hero of its stage.
const nodes = [...document.querySelectorAll('[data-testid=node]')].map((node) => node.getBoundingClientRect());
const stage = document.querySelector('[data-testid=stage]');
if (stage && nodes.length > 3) {
  const high = Math.max(...nodes.map((node) => node.bottom)) - Math.min(...nodes.map((node) => node.top));
  const share = high / stage.getBoundingClientRect().height;
  if (share < 0.5) found.add(`the cluster takes ${Math.round(share * 100)} % of its stage`);
}
return [...found];
