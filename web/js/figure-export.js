// Exports the figure of an answer as one SVG file, which needs no style sheet.

const MARGIN = 24;
const GAP = 16;
/** What diagram.css sets. All of them are inherited. */
const PROPERTIES = [
  "fill", "fill-opacity", "stroke", "stroke-width", "stroke-dasharray", "stroke-linecap", "stroke-linejoin",
  "font-family", "font-size", "font-weight", "letter-spacing", "text-anchor",
];

/** @param {string} name @param {Record<string, string | number>} attributes */
function create(name, attributes) {
  const element = document.createElementNS("http://www.w3.org/2000/svg", name);
  for (const [key, value] of Object.entries(attributes)) element.setAttribute(key, String(value));
  return element;
}

/**
 * Writes the computed styles of `original` and its descendants into the attributes of `copy`.
 * @param {Element} original @param {Element} copy @param {CSSStyleDeclaration} [inherited]
 */
function copyStyles(original, copy, inherited) {
  const style = getComputedStyle(original);
  copy.removeAttribute("class");
  for (const name of PROPERTIES) {
    const value = style.getPropertyValue(name);
    if (value !== inherited?.getPropertyValue(name)) copy.setAttribute(name, value);
  }
  [...original.children].forEach((child, index) => copyStyles(child, copy.children[index], style));
}

/** @param {SVGSVGElement[]} frames */
function sideBySide(frames) {
  const tokens = getComputedStyle(document.documentElement);
  const { width } = frames[0].viewBox.baseVal;
  const height = Math.max(...frames.map((frame) => frame.viewBox.baseVal.height));
  const size = { width: frames.length * (width + GAP) - GAP + 2 * MARGIN, height: height + 2 * MARGIN };
  const picture = create("svg", { ...size, viewBox: `0 0 ${size.width} ${size.height}` });
  const title = create("title", {});
  title.textContent = document.title;
  picture.append(title, create("rect", { ...size, fill: tokens.getPropertyValue("--ground") }));
  frames.forEach((frame, index) => {
    const group = create("g", { transform: `translate(${MARGIN + index * (width + GAP)} ${MARGIN})` });
    group.append(...frame.cloneNode(true).childNodes);
    copyStyles(frame, group);
    group.prepend(create("rect", { width, height, rx: 12, fill: tokens.getPropertyValue("--stage") }));
    picture.append(group);
  });
  return picture;
}

/** The page's figure in the light theme, or "" if it has none. @returns {string} */
export function pictureSvg() {
  const frames = [...(document.querySelector(".answer-frames")?.querySelectorAll("svg") ?? [])];
  if (frames.length === 0) return "";
  const { dataset } = document.documentElement;
  const theme = dataset.theme ?? "light";
  // The browser does not paint before the theme is restored.
  dataset.theme = "light";
  const picture = sideBySide(frames);
  dataset.theme = theme;
  return new XMLSerializer().serializeToString(picture);
}
