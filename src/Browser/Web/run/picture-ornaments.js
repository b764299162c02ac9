// What the stages draw with gradients and pseudo-elements, which have no boxes that picture.js could read.
import { draw } from "../base/dom.js";
import { paintOf, rounded } from "../base/svg.js";

/** @typedef {(box: DOMRect, style: CSSStyleDeclaration, element: Element) => unknown} Ornament */

const TOOTH = 10;

/** @type {(style: CSSStyleDeclaration, name: string) => string} */
const variableOf = (style, name) => style.getPropertyValue(`--${name}`).trim();

/** @type {(points: number[][], style: CSSStyleDeclaration, dashes?: string) => SVGElement} */
const lineThrough = (points, style, dashes) => draw("polyline", {
  "points": points.flat().map(rounded).join(" "), "fill": "none", "stroke": variableOf(style, "ink"), "stroke-width": 3, "stroke-dasharray": dashes,
});

/** @type {Ornament} A dash along the outline of the shape, which begins at the top. */
function timerOf({ x, y, width, height }, style, body) {
  const share = Number(variableOf(style, "timer"));
  const radius = height / 2 + 8;
  const straight = Math.max(0, width - height) / 2;
  const turn = `a${rounded(radius)} ${rounded(radius)} 0 0 1 0`;
  const outline = `M${rounded(x + width / 2)} ${rounded(y - 8)}h${straight}${turn} ${rounded(2 * radius)}h${-2 * straight}${turn} ${rounded(-2 * radius)}z`;
  const length = 2 * Math.PI * radius + 4 * straight;
  return share > 0 && draw("path", {
    "d": outline, "fill": "none", "stroke": variableOf(getComputedStyle(body, "::before"), "pen"), "stroke-width": 4,
    "stroke-dasharray": `${rounded(share * length)} ${rounded(length)}`,
  });
}

/** @type {Ornament} */
const personOf = ({ x, y, width, height }, style) => draw("g", { fill: variableOf(style, "pen") },
  draw("circle", { cx: rounded(x + width / 2), cy: rounded(y + height / 4), r: rounded(height / 4.4) }),
  draw("path", { d: `M${rounded(x)} ${rounded(y + height)}a${rounded(width / 2)} ${rounded(height * 0.45)} 0 0 1 ${rounded(width)} 0z` }));

/** @type {Ornament} */
const lidOf = ({ x, y, width, height }, style) => draw("ellipse", {
  "cx": rounded(x + width / 2), "cy": rounded(y + height * 0.14), "rx": rounded(width / 2 - 1.5), "ry": rounded(height * 0.13),
  "fill": "none", "stroke": variableOf(style, "pen"), "stroke-width": 3,
});

/** @type {Ornament} */
function zigzagOf({ x, y, width, height }, style) {
  const teeth = Array.from({ length: Math.floor(Math.max(width, height) / TOOTH) + 1 }, (_, tooth) => [tooth * TOOTH, tooth % 2 ? -4 : 4]);
  return lineThrough(teeth.map(([along, aside]) => width > height ? [x + along, y + height / 2 + aside] : [x + width / 2 + aside, y + along]), style);
}

/** @type {Ornament} */
const partingOf = ({ x, top, bottom }, style) => lineThrough([[x - 7, top - 10], [x - 7, bottom + 10]], style, "3 4");

/** @type {Ornament} */
function indexOf({ x, y, width }, style, cell) {
  const isShown = getComputedStyle(cell, "::after").content !== "none";
  const place = { "x": rounded(x + width / 2), "y": rounded(y - 6), "text-anchor": "middle", "font-size": Number.parseFloat(style.fontSize) };
  return isShown && draw("text", { ...place, fill: variableOf(style, "soft") }, cell.getAttribute("data-index"));
}

/** @type {Ornament} */
const barOf = ({ x, y, width, height }, style) => [
  draw("rect", { x, y, width, height, fill: variableOf(style, "line") }),
  draw("rect", { x, y, width: width * Math.min(1, Number(variableOf(style, "share"))), height, ...paintOf("fill", style.color) }),
];

/** @type {Record<string, Ornament>} By selector. */
const ORNAMENTS = {
  ".actor:not(.person) .body": timerOf, ".person .body": personOf, ":not(.tiny *).cylinder .body": lidOf, ".divide": zigzagOf,
  ".log > .parting": partingOf, ".log > [data-index]": indexOf, ".phi": barOf,
};

/** @type {(element: Element, box: DOMRect, style: CSSStyleDeclaration) => unknown} */
export const ornamentsOf = (element, box, style) =>
  Object.entries(ORNAMENTS).map(([selector, ornament]) => element.matches(selector) && ornament(box, style, element));
