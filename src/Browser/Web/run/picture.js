// Copies what a part of the page shows into an SVG. The browser has laid it out, so this only reads boxes, lines of text and styles.
import { draw } from "../base/dom.js";
import { paintOf, rounded, sheetOf } from "../base/svg.js";
import { ornamentsOf } from "./picture-ornaments.js";

/** Controls, and panels that are not a part of the picture. */
const LEFT_OUT = ".words, .foot, .steer, .branches, .goal-moves, .rules, .joined, .widener, .centre > .hint, .more, nav, [role=alert], input, "
  + ".head > button, .buttons, run-cluster > .head, run-code, akka-settings, .editor, details:not([open]) > :not(summary)";
const MARGIN = 12;
/** Those of an SVG in the page, which gets them from style sheets. */
const PRESENTATION = ["stroke-width", "stroke-dasharray", "stroke-linecap", "stroke-linejoin", "opacity", "font-size", "font-weight", "font-family",
  "text-anchor", "dominant-baseline", "paint-order"];

/** @type {(one: DOMRect, other: DOMRect) => boolean} */
const meet = (one, other) => one.right >= other.left && one.left <= other.right && one.bottom >= other.top && one.top <= other.bottom;

/** @type {(box: DOMRect, style: CSSStyleDeclaration) => unknown[]} Its background and its borders. */
function frameOf({ x, y, width, height }, style) {
  const sides = ["top", "right", "bottom", "left"].map(side => Number.parseFloat(style.getPropertyValue(`border-${side}-width`)));
  const line = Math.max(...sides);
  const side = ["top", "right", "bottom", "left"][sides.indexOf(line)];
  const isDashed = style.getPropertyValue(`border-${side}-style`) !== "solid";
  const ink = paintOf("stroke", style.getPropertyValue(`border-${side}-color`));
  const pen = { ...ink, "stroke-width": line, "stroke-dasharray": isDashed && "5 3" };
  const fill = paintOf("fill", style.backgroundColor);
  const [across, down = across] = style.borderTopLeftRadius.split(" ");
  /** @type {(radius: string, extent: number) => number} */
  const radiusOf = (radius, extent) =>
    rounded(radius.endsWith("%") ? extent * Number.parseFloat(radius) / 100 : Math.min(Number.parseFloat(radius), width / 2, height / 2));
  const isClosed = sides.every(Boolean);
  const inset = isClosed ? line / 2 : 0;
  const box = {
    x: rounded(x + inset), y: rounded(y + inset), width: rounded(width - 2 * inset), height: rounded(height - 2 * inset),
    rx: radiusOf(across, width), ry: radiusOf(down, height),
  };
  const corners = [[x, y], [x + width, y], [x + width, y + height], [x, y + height], [x, y]].map(corner => corner.map(rounded).join(" "));
  const edges = sides.map((thickness, place) => thickness ? `M${corners[place]}L${corners[place + 1]}` : "").join("");
  return [
    (fill.fill !== "none" || (isClosed && ink.stroke !== "none")) && draw("rect", { ...box, ...fill, ...isClosed && pen }),
    !isClosed && edges && draw("path", { d: edges, fill: "none", ...pen }),
  ].filter(Boolean);
}

/** @type {(text: Text) => {words: string, box: DOMRect}[]} */
function linesOf(text) {
  /** @type {{words: string, range: Range}[]} */
  const lines = [];
  const range = new Range();
  range.selectNodeContents(text);
  // Only a text that the browser has broken is measured letter by letter.
  const pieces = range.getClientRects().length > 1 ? /\S/gu : /\S(.*\S)?/gsu;
  for (const { 0: piece, index } of text.data.matchAll(pieces)) {
    range.setStart(text, index);
    range.setEnd(text, index + piece.length);
    const last = lines.at(-1);
    const isSameLine = last && Math.abs(last.range.getBoundingClientRect().top - range.getBoundingClientRect().top) < 2;
    const line = isSameLine ? last : { words: "", range: range.cloneRange() };
    line.range.setEnd(text, index + piece.length);
    line.words = line.range.toString().replace(/\s+/g, " ");
    if (!isSameLine) lines.push(line);
  }
  return lines.map(line => ({ words: line.words, box: line.range.getBoundingClientRect() }));
}

/** @type {(words: string, box: DOMRect, style: CSSStyleDeclaration) => SVGElement} Its length keeps its place in another font. */
const wordsOf = (words, box, style) => draw("text", {
  "x": rounded(box.x), "y": rounded(box.y + box.height / 2 + Number.parseFloat(style.fontSize) * 0.35), "textLength": rounded(box.width),
  "font-size": rounded(Number.parseFloat(style.fontSize)), "font-weight": style.fontWeight !== "400" && style.fontWeight,
  "font-family": style.fontFamily.includes("monospace") && "monospace", "text-decoration": style.textDecorationLine === "line-through" && "line-through",
  ...paintOf("fill", style.color),
}, words);

/** @type {(original: Element) => SVGElement | undefined} */
function copyOf(original) {
  const style = getComputedStyle(original);
  if (style.display === "none" && !original.closest("marker, defs")) return undefined;
  const own = [...original.attributes].filter(({ name }) => !/^(class|style|role|tabindex|aria-.*|data-.*)$/.test(name));
  /** @type {(use: "fill" | "stroke") => Record<string, unknown>} An arrowhead cannot take its line's colour everywhere. */
  const paint = use => {
    const opacity = Number(style.getPropertyValue(`${use}-opacity`));
    return { ...paintOf(use, style[use].replace("context-stroke", style.color)), ...opacity < 1 && { [`${use}-opacity`]: opacity } };
  };
  const isText = original.matches("text, tspan");
  const looks = PRESENTATION.filter(name => isText || /^(stroke|opacity)/.test(name)).map(name => [name, style.getPropertyValue(name)]);
  return draw(original.localName, { ...Object.fromEntries([...own.map(({ name, value }) => [name, value]), ...looks]), ...paint("fill"), ...paint("stroke") },
    [...original.childNodes].map(child => child instanceof Element ? copyOf(child) : child.textContent));
}

/** @type {(sheet: SVGElement | undefined, box: DOMRect, style: CSSStyleDeclaration) => SVGElement | undefined} */
function placed(sheet, { x, y, width, height }, { overflow, paddingTop }) {
  const padding = Number.parseFloat(paddingTop);
  const inner = { x: x + padding, y: y + padding, width: width - 2 * padding, height: height - 2 * padding };
  for (const [name, value] of Object.entries(inner)) sheet?.setAttribute(name, String(rounded(value)));
  sheet?.setAttribute("overflow", overflow === "visible" ? "visible" : "hidden");
  return sheet;
}

/** @type {(element: Element, sight: DOMRect) => unknown} What is scrolled out of sight is left out. */
function partsOf(element, sight) {
  const style = getComputedStyle(element);
  const box = element.getBoundingClientRect();
  const hasBox = style.display !== "contents";
  if (element.matches(LEFT_OUT) || style.display === "none" || style.visibility === "hidden" || (hasBox && !meet(box, sight))) return undefined;
  if (element instanceof SVGElement) return [frameOf(box, style), placed(copyOf(element), box, style)];
  const diagram = element instanceof HTMLCanvasElement && element.closest("space-time-diagram");
  if (diagram) return placed(/** @type {import("../diagram/diagram.js").SpaceTimeDiagram} */ (diagram).toSvg(), box, style);
  const inner = hasBox && style.overflowY !== "visible" ? box : sight;
  /** @param {Text} text */
  const write = text => linesOf(text)
    .filter(({ box: line }) => line.width > 1 && line.top + 2 >= inner.top && line.bottom - 2 <= inner.bottom && meet(line, inner))
    .map(line => wordsOf(line.words, line.box, style));
  const frames = style.display === "inline" ? [...element.getClientRects()] : [box];
  const parts = [
    hasBox && frames.map(frame => frameOf(frame, style)), ornamentsOf(element, box, style),
    [...element.childNodes].map(child => child instanceof Element ? partsOf(child, inner) : child instanceof Text && write(child)),
  ];
  const effects = { opacity: Number(style.opacity) < 1 && style.opacity, filter: style.filter.includes("grayscale") && "url(#grey)" };
  return effects.opacity || effects.filter ? draw("g", effects, parts) : parts;
}

/** @type {(part: Element, size?: {width: number, height: number}) => SVGElement} Without a size, it has all but the controls at its foot. */
export function pictureOf(part, size) {
  const box = Object.assign(boxOf(part), size);
  const { backgroundColor, fontFamily } = getComputedStyle(document.body);
  const { x, y, width, height } = box;
  const paper = draw("rect", { x: x - 1, y: y - 1, width: width + 3, height: height + 3, ...paintOf("fill", backgroundColor) });
  const grey = draw("filter", { id: "grey" }, draw("feColorMatrix", { type: "saturate", values: 0 }));
  document.body.classList.add("pictured"); // Hides the invitations to click.
  const parts = partsOf(part, part.getBoundingClientRect());
  document.body.classList.remove("pictured");
  return sheetOf(box, grey, paper, draw("g", { "font-family": fontFamily }, parts));
}

/** @param {Element} part */
export function boxOf(part) {
  const whole = part.getBoundingClientRect();
  const shown = [...part.querySelectorAll(".screen, .centre, .extras > run-state")].filter(area => area.checkVisibility())
    .map(area => area.getBoundingClientRect());
  const foot = part.querySelector(".foot, .goal-moves")?.getBoundingClientRect();
  const [left, top] = [Math.min(whole.right, ...shown.map(area => area.left)), Math.min(whole.bottom, ...shown.map(area => area.top))];
  const right = Math.max(left, ...shown.map(area => area.right));
  const isFootLast = foot && foot.height > 0 && shown.every(area => area.top < foot.top);
  const bottom = isFootLast ? foot.top : Math.max(top, ...shown.map(area => area.bottom));
  return new DOMRect(left - MARGIN, top - MARGIN, right - left + 2 * MARGIN, bottom - top + 2 * MARGIN);
}
