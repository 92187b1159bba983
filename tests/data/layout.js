// Finds layout problems on the current screen, such as text that is clipped, outside the window or
// covered. Returns one message per problem.
const found = new Set();
const short = (text) => (text.length > 40 ? text.slice(0, 40) + '…' : text);
const scrolls = (element) => /auto|scroll/.test(getComputedStyle(element).overflow);
const clips = (element) => /hidden|clip/.test(getComputedStyle(element).overflow);

// Collect every visible line of text with its bounding box.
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
    // A line box is taller than its glyphs.
    const inset = (bottom - top) * 0.2;
    lines.push({ text, owner, left: left + 1, right: right - 1, top: top + inset, bottom: bottom - inset });
  }
}

// Text that is scrolled out of view does not count as clipped.
const isInView = (line) => {
  for (let element = line.owner; element !== root; element = element.parentElement) {
    const inner = element.getBoundingClientRect();
    const inside = line.top >= inner.top - 1 && line.bottom <= inner.bottom + 1 &&
      line.left >= inner.left - 1 && line.right <= inner.right + 1;
    if (inside || element instanceof SVGElement) continue;
    if (scrolls(element)) return false;
    // Clipped text is acceptable if a tooltip shows it in full.
    if (clips(element) && !line.owner.closest('[title]')) {
      found.add(`cut: “${short(line.text)}”`);
      return false;
    }
  }
  return true;
};
const shown = lines.filter(isInView);
// The page itself may scroll vertically, as the course map does.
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
    const width = Math.min(one.right, other.right) - Math.max(one.left, other.left);
    const height = Math.min(one.bottom, other.bottom) - Math.max(one.top, other.top);
    if (width > 2 && height > 2 && one.owner !== other.owner) {
      found.add(`on top of each other: “${short(one.text)}” and “${short(other.text)}”`);
    }
  }
}

// Readers overlook answers that they have to scroll to.
for (const answer of document.querySelectorAll('[data-testid=lesson-answer]')) {
  const { top, bottom } = answer.getBoundingClientRect();
  const edge = answer.closest('.text-column').getBoundingClientRect().bottom;
  if ((top + bottom) / 2 > edge) found.add(`an answer below the edge: “${short(answer.textContent)}”`);
}

// The cluster must fill at least half of the stage's height.
const nodes = [...document.querySelectorAll('[data-testid=node]')].map((node) => node.getBoundingClientRect());
const stage = document.querySelector('[data-testid=stage]');
if (stage && nodes.length > 3) {
  const height = Math.max(...nodes.map((node) => node.bottom)) - Math.min(...nodes.map((node) => node.top));
  const share = height / stage.getBoundingClientRect().height;
  if (share < 0.5) found.add(`the cluster takes ${Math.round(share * 100)} % of its stage`);
}
return [...found];
