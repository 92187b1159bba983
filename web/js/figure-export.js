// Exports the figure of an answer as one SVG file, which needs no style sheet.

const MARGIN = 24;
const GAP = 16;
const HEADING_HEIGHT = 40;
const HEADING_SIZE = 22;
const SOURCE_HEIGHT = 18;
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
  // A wider font than the site's must not push text out of its frame. A hidden figure has no lengths.
  const length = original instanceof SVGTextElement ? original.getComputedTextLength() : 0;
  if (length > 0) {
    copy.setAttribute("textLength", length.toFixed(1));
    copy.setAttribute("lengthAdjust", "spacingAndGlyphs");
  }
  for (const name of PROPERTIES) {
    const value = style.getPropertyValue(name);
    if (value !== inherited?.getPropertyValue(name)) copy.setAttribute(name, value);
  }
  [...original.children].forEach((child, index) => copyStyles(child, copy.children[index], style));
}

/**
 * The page's question, made smaller if it would not fit on one line, and the site's name.
 * @param {{ width: number, height: number }} size @param {CSSStyleDeclaration} tokens
 */
function headingAndSource({ width, height }, tokens) {
  const question = document.querySelector("h1")?.textContent ?? "";
  // A picture cannot load the site's own font.
  const family = "system-ui, sans-serif";
  const context = new OffscreenCanvas(1, 1).getContext("2d");
  if (context) context.font = `700 ${HEADING_SIZE}px ${family}`;
  const scale = Math.min(1, (width - 2 * MARGIN) / (context?.measureText(question).width ?? 1));
  const shared = { x: MARGIN, "font-family": family, fill: tokens.getPropertyValue("--ink") };
  const heading = create("text", { ...shared, y: MARGIN + HEADING_SIZE, "font-size": Math.floor(HEADING_SIZE * scale), "font-weight": 700 });
  const source = create("text", { ...shared, y: height - GAP, "font-size": 13 });
  heading.textContent = question;
  source.textContent = `Slotscope · ${document.querySelector(".answer-topic")?.textContent ?? ""}`;
  return [heading, source];
}

/** @param {SVGSVGElement[]} frames */
function sideBySide(frames) {
  const tokens = getComputedStyle(document.documentElement);
  const { width } = frames[0].viewBox.baseVal;
  const height = Math.max(...frames.map((frame) => frame.viewBox.baseVal.height));
  const size = { width: frames.length * (width + GAP) - GAP + 2 * MARGIN, height: HEADING_HEIGHT + height + SOURCE_HEIGHT + 2 * MARGIN };
  const picture = create("svg", { ...size, viewBox: `0 0 ${size.width} ${size.height}` });
  const title = create("title", {});
  title.textContent = document.title;
  picture.append(title, create("rect", { ...size, fill: tokens.getPropertyValue("--ground") }));
  picture.append(...headingAndSource(size, tokens));
  frames.forEach((frame, index) => {
    const group = create("g", { transform: `translate(${MARGIN + index * (width + GAP)} ${MARGIN + HEADING_HEIGHT})` });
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
