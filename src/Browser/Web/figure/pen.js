// What all figures are drawn with: words, boxes and arrows in SVG.
import { LINE, sizeOf, wrapped } from "./text.js";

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

const BORDER = 6;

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

/**
 * @param {Area} one
 * @param {Area} other
 */
export const overlap = (one, other) =>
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
  /** Labels stay between these. */
  bounds = { left: -Infinity, right: Infinity };
  /** How many labels found no free place. */
  omitted = 0;

  /**
   * @param {number} width Of the frame to lay the figure out for. Without one, it has its natural size and all its labels.
   * @param {number} stretch How much taller than usual it is, to make room for labels.
   */
  constructor(width = Infinity, stretch = 1) {
    this.isFitting = width < Infinity;
    this.room = width - 2 * BORDER;
    this.stretch = stretch;
  }

  get bottom() {
    return Math.max(...this.#taken.map(({ y, height }) => y + height / 2));
  }

  /**
   * @param {Box} box
   * @param {Point} point
   */
  write({ text, ink }, { x, y }) {
    const lines = text.split("\n");
    if (text) this.#taken.push({ x, y, ...sizeOf(text, 1) });
    return this.#words.appendChild(shape("g", { class: ink },
      ...lines.flatMap((line, i) => [shape("text", { x, y: y + (i - (lines.length - 1) / 2) * LINE + 4.5 }, line), " "])));
  }

  /**
   * Writes at the first place that is free. In a frame, a label may also move aside or wrap; if that does not help, it becomes a tooltip.
   * @param {Box} box
   * @param {(size: {width: number, height: number}) => Point[]} placesFor
   */
  label(box, placesFor) {
    for (const lineWidth of this.isFitting ? [this.room / 2, 110, 60] : [Infinity]) {
      const label = wrapped(box, lineWidth);
      const place = this.#freePlace(sizeOf(label.text, 1), placesFor(sizeOf(label.text)));
      if (place) return this.write(label, place);
    }
    if (!this.isFitting || !box.text) return this.write(box, placesFor(sizeOf(box.text))[0]);
    this.omitted++;
    return this.#words.appendChild(shape("g", { class: box.ink }, shape("title", {}, box.text)));
  }

  /** @type {(size: {width: number, height: number}, places: Point[]) => Point | undefined} */
  #freePlace({ width, height }, places) {
    const { left, right } = this.bounds;
    for (const shift of this.isFitting ? [0, 0.25, -0.25, 0.5, -0.5] : [0]) {
      for (const { x, y } of places) {
        const area = { x: Math.max(left + width / 2, Math.min(right - width / 2, x + shift * width)), y, width, height };
        if (!this.#taken.some(other => overlap(area, other))) return area;
      }
    }
    return undefined;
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
   * @param {Point} side The direction in which the label stands off the arrow.
   */
  arrow(label, from, to, side = { x: 0, y: 0 }) {
    const angle = Math.atan2(to.y - from.y, to.x - from.x);
    const [left, right] = [angle - 0.4, angle + 0.4].map(turned => ({ x: to.x - 9 * Math.cos(turned), y: to.y - 9 * Math.sin(turned) }));
    const shaft = this.line(label.ink, from, to);
    this.line(`${label.ink} tip`, left, to, right);
    if (!label.text) return;
    const parts = [0.35, 0.5, 0.67, 0.2, 0.8].concat(this.isFitting ? [0.42, 0.58, 0.28, 0.74, 0.12, 0.88] : []);
    const group = this.label(label, ({ width, height }) => {
      const clear = (Math.abs(side.x) * (width + 6) + Math.abs(side.y) * (height + 4)) / 2;
      return parts.map(part => between(from, to, part)).map(({ x, y }) => ({ x: x + side.x * clear, y: y + side.y * clear }));
    });
    shaft.append(...group.querySelectorAll("title"));
  }

  /** @param {string} description */
  finish(description) {
    const xs = this.#taken.flatMap(({ x, width }) => [x - width / 2 - BORDER, x + width / 2 + BORDER]);
    const ys = this.#taken.flatMap(({ y, height }) => [y - height / 2 - BORDER, y + height / 2 + BORDER]);
    const [left, top] = [xs, ys].map(edges => edges.length > 0 ? Math.min(...edges) : 0);
    const width = Math.max(left, ...xs) - left;
    const height = Math.max(top, ...ys) - top;
    const viewBox = `${left} ${top} ${width} ${height}`;
    return shape("svg", { "class": "figure", viewBox, width, height, "role": "group", "aria-label": description }, this.#lines, this.#words);
  }
}
