// What all figures are drawn with: words, boxes and arrows in SVG. A saved diagram has these modules too, so they import only each other.

/**
 * @typedef {{text: string, ink: string}} Box
 * @typedef {Box & {from: string, to: string}} Arrow
 * @typedef {Box & {id: string, column?: number, row: number, move?: string}} Vertex
 * @typedef {Box & {id: string, lane?: string, at: number, until?: number, concurrent?: string[]}} Spot
 * @typedef {{title: string, says: string, arrows: Arrow[], rows?: Box[][], vertices?: Vertex[], lanes?: string[], spots?: Spot[],
 *   cut?: string[]}} Figure
 * @typedef {{x: number, y: number}} Point
 * @typedef {Point & {width: number, height: number}} Area Its point is its middle.
 */

export const LINE = 16;

const ruler = /** @type {CanvasRenderingContext2D} */ (document.createElement("canvas").getContext("2d"));
ruler.font = '13px system-ui, "Segoe UI", Roboto, "DejaVu Sans", sans-serif';

/**
 * @param {string} tag
 * @param {Record<string, string | number>} attributes
 * @param {(Node | string)[]} children
 */
export function shape(tag, attributes, ...children) {
  const element = document.createElementNS("http://www.w3.org/2000/svg", tag);
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, String(value).replace(/(\.\d)\d+/g, "$1"));
  element.append(...children);
  return element;
}

/** @param {string} text */
export function sizeOf(text, padding = 0) {
  const lines = text.split("\n");
  return { width: Math.max(...lines.map(line => ruler.measureText(line).width)) + 3 * padding, height: lines.length * LINE + 2 * padding };
}

/**
 * @param {Area} one
 * @param {Area} other
 */
const overlap = (one, other) =>
  2 * Math.abs(one.x - other.x) < one.width + other.width && 2 * Math.abs(one.y - other.y) < one.height + other.height;

/**
 * @param {Point} from
 * @param {Point} to
 * @param {number} part
 */
export const between = (from, to, part) => ({ x: from.x + (to.x - from.x) * part, y: from.y + (to.y - from.y) * part });

/**
 * Makes a part of a figure work as a button.
 * @param {Element} element
 * @param {() => unknown} press
 */
export function onPress(element, press) {
  element.setAttribute("role", "button");
  element.setAttribute("tabindex", "0");
  element.addEventListener("click", press);
  element.addEventListener("keydown", event => /** @type {KeyboardEvent} */ (event).key === "Enter" && press());
}

/** It keeps words above lines, and knows which room is taken. */
export class Pen {
  #lines = shape("g", {});
  #words = shape("g", {});
  /** @type {Area[]} */
  #taken = [];

  /**
   * @param {Box} box
   * @param {Point[]} places The words go to the first that is free, or else to the first.
   */
  write({ text, ink }, ...places) {
    const areas = places.map(place => ({ ...place, ...sizeOf(text, 1) }));
    const area = areas.find(one => !this.#taken.some(other => overlap(one, other))) ?? areas[0];
    const lines = text.split("\n");
    if (text) this.#taken.push(area);
    return this.#words.appendChild(shape("g", { class: ink },
      ...lines.map((line, i) => shape("text", { x: area.x, y: area.y + (i - (lines.length - 1) / 2) * LINE + 4.5 }, line))));
  }

  /**
   * @param {Box} box
   * @param {Area} area
   */
  box({ text, ink }, area) {
    const { x, y, width, height } = area;
    const group = this.write({ text, ink: `box ${ink}` }, area);
    group.prepend(shape("rect", { x: x - width / 2, y: y - height / 2, width, height, rx: 5 }));
    this.#taken.push(area);
    return group;
  }

  /** @param {Area} area */
  keepFree(area) {
    this.#taken.push(area);
  }

  /**
   * @param {string} ink
   * @param {Point[]} points
   */
  line(ink, ...points) {
    this.#taken.push(...points.map(point => ({ ...point, width: 0, height: 0 })));
    return this.#lines.appendChild(shape("path", { class: ink, d: `M${points.map(({ x, y }) => `${x} ${y}`).join("L")}` }));
  }

  /**
   * @param {Box} label
   * @param {Point} from
   * @param {Point} to
   * @param {Point} aside How far the label stands from the arrow.
   */
  arrow(label, from, to, aside = { x: 0, y: 0 }) {
    const angle = Math.atan2(to.y - from.y, to.x - from.x);
    const [left, right] = [angle - 0.4, angle + 0.4].map(turned => ({ x: to.x - 9 * Math.cos(turned), y: to.y - 9 * Math.sin(turned) }));
    this.line(label.ink, from, to);
    this.line(`${label.ink} tip`, left, to, right);
    const places = [0.35, 0.5, 0.67, 0.2, 0.8].map(part => between(from, to, part)).map(({ x, y }) => ({ x: x + aside.x, y: y + aside.y }));
    if (label.text) this.write(label, ...places);
  }

  /** @param {string} description */
  finish(description) {
    const xs = this.#taken.flatMap(({ x, width }) => [x - width / 2 - 6, x + width / 2 + 6]);
    const ys = this.#taken.flatMap(({ y, height }) => [y - height / 2 - 6, y + height / 2 + 6]);
    const [left, top] = [xs, ys].map(edges => edges.length > 0 ? Math.min(...edges) : 0);
    const width = Math.max(left, ...xs) - left;
    const height = Math.max(top, ...ys) - top;
    const viewBox = `${left} ${top} ${width} ${height}`;
    return shape("svg", { "class": "figure", viewBox, width, height, "role": "group", "aria-label": description }, this.#lines, this.#words);
  }
}
