// Finds layout problems on the current screen, such as text that is clipped, outside the window or
// covered. Returns one message per problem.
const found = new Set();
const short = (text) => (text.length > 40 ? text.slice(0, 40) + '…' : text);
const scrolls = (element) => /auto|scroll/.test(getComputedStyle(element).overflow);
const clips = (element) => /hidden|clip/.test(getComputedStyle(element).overflow);

// On a phone, text scrolls under the stage on purpose.
const scrolled = scrollY;
scrollTo({ top: 0, behavior: 'instant' });

// Judge the servers at the places to which they are moving.
for (const animation of document.getAnimations()) {
  if (animation instanceof CSSTransition && animation.effect.target.closest('.stage')) animation.finish();
}

// Collect every visible line of text with its bounding box.
const lines = [];
const root = document.querySelector('[data-testid=app]');
// An open menu covers the page on purpose, so only the menu is checked.
const menu = root.querySelector('.lab-menu-body');
const walker = document.createTreeWalker(menu ?? root, NodeFilter.SHOW_TEXT);
while (walker.nextNode()) {
  const [node, owner] = [walker.currentNode, walker.currentNode.parentElement];
  const text = node.data.trim();
  const hidden = '.unseen, option, title, desc, details:not([open]) > div';
  if (text === '' || owner.closest(hidden) || !owner.checkVisibility({ visibilityProperty: true })) continue;
  // Like `.unseen`: the name of an icon button, for screen readers only.
  if (getComputedStyle(owner).clipPath === 'inset(50%)') continue;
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
const end = Math.max(innerHeight, document.scrollingElement.scrollHeight);

for (const line of shown) {
  if (line.left < 0 || line.top < 0 || line.right > innerWidth || line.bottom > end) {
    found.add(`outside of the window: “${short(line.text)}”`);
    continue;
  }
  if (line.owner instanceof SVGElement || line.bottom > innerHeight) continue;
  const above = document.elementFromPoint((line.left + line.right) / 2, (line.top + line.bottom) / 2);
  const isOpaque = above && getComputedStyle(above).opacity !== '0';
  if (isOpaque && !above.contains(line.owner) && !line.owner.contains(above)) {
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

// On a stage, text stays inside, keeps off other servers, and is large enough on a desk.
const covers = (line, body) => {
  const { left, top, right, bottom, width } = body.getBoundingClientRect();
  if (line.right < left + 2 || line.left > right - 2 || line.bottom < top + 2 || line.top > bottom - 2) return false;
  if (body.tagName !== 'circle') return true;
  const [x, y] = [(left + right) / 2, (top + bottom) / 2];
  const gap = (from, to, at) => Math.max(from - at, at - to, 0);
  return Math.hypot(gap(line.left, line.right, x), gap(line.top, line.bottom, y)) < width / 2 - 2;
};
for (const stage of document.querySelectorAll('[data-testid=stage]')) {
  const box = stage.getBoundingClientRect();
  const bodies = [...stage.querySelectorAll('[data-testid=node] > .body')];
  for (const line of shown.filter(({ owner }) => owner instanceof SVGElement && stage.contains(owner))) {
    if (line.left < box.left - 1 || line.right > box.right + 1 || line.top < box.top - 1 || line.bottom > box.bottom + 1) {
      found.add(`outside of the stage: “${short(line.text)}”`);
    }
    for (const body of bodies.filter((body) => !body.parentElement.contains(line.owner) && covers(line, body))) {
      found.add(`on server ${body.parentElement.dataset.node}: “${short(line.text)}”`);
    }
    const pixels = parseFloat(getComputedStyle(line.owner).fontSize) * line.owner.closest('text').getScreenCTM().a;
    if (innerWidth >= 1280 && pixels < 11.9) found.add(`smaller than 12 px: “${short(line.text)}”`);
  }
}

// A figure keeps its text inside its frame. In a lesson, it needs no scrolling.
for (const panel of document.querySelectorAll('[data-testid=figure-panel]')) {
  const list = panel.parentElement;
  if (panel.scrollWidth > panel.clientWidth + 1) found.add('the figure is wider than its frame');
  if (panel.closest('.on-lesson') && list.scrollHeight > list.clientHeight + 1) found.add('the figure is higher than the stage');
}

// Readers overlook answers that they have to scroll to.
for (const answer of document.querySelectorAll('[data-testid=lesson-answer]')) {
  const { top, bottom } = answer.getBoundingClientRect();
  const edge = Math.min(answer.closest('.text-column').getBoundingClientRect().bottom, innerHeight);
  if ((top + bottom) / 2 > edge) found.add(`an answer below the edge: “${short(answer.textContent)}”`);
}

// The cluster must fill half of the stage's height, unless it already fills most of its width. A terminal or a
// figure makes the stage low or narrow, so there half of the width is enough.
const nodes = [...document.querySelectorAll('[data-testid=node]')].map((node) => node.getBoundingClientRect());
const stage = document.querySelector('[data-testid=stage]');
if (stage?.checkVisibility() && nodes.length > 3) {
  const height = Math.max(...nodes.map((node) => node.bottom)) - Math.min(...nodes.map((node) => node.top));
  const width = Math.max(...nodes.map((node) => node.right)) - Math.min(...nodes.map((node) => node.left));
  const isShared = root.querySelector(innerWidth >= 1024 ? '.terminal, .figure-panels' : '.figure-panels');
  const isWide = width / stage.clientWidth >= (isShared ? 0.5 : 0.75);
  const share = height / stage.clientHeight;
  if (share < 0.5 && !isWide) found.add(`the cluster takes ${Math.round(share * 100)} % of its stage`);
}
scrollTo({ top: scrolled, behavior: 'instant' });
return [...found];
