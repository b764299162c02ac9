// What stays on the stage beside the actors: outlines around groups, standing arrows, cut links, and buttons for what can be set off.
import { button, draw, make, put } from "../base/dom.js";
import { along, around, overlap, pathOf } from "./geometry.js";

/**
 * @typedef {import("./geometry.js").Size} Size
 * @typedef {import("./view.js").Actor & Size & {whole: Size}} Placed Its size is that of its shape. The whole has its words too.
 * @typedef {{address: string, label: string, move: string}} Prompt A step that starts at an actor, and waits for the reader.
 */

/** Where on an arrow its name may stand, the best first. The middle is where arrows cross. */
const ALONG_ARROWS = [0.68, 0.78, 0.58, 0.35, 0.25, 0.88];
const GAP = 6;

export class Overlay {
  lines = draw("g");
  labels = make("div");

  /**
   * @param {import("./view.js").View} view
   * @param {Placed[]} placed
   * @param {import("./geometry.js").Floor} floor Labels take their room there.
   * @param {(from: string, to: string) => import("./geometry.js").Curve | undefined} route
   */
  show({ groups, arrows, cuts, prompts }, placed, floor, route) {
    const broken = cuts.map(cut => cut.split(">")).map(([from, to]) => route(from, to));
    put(this.lines, broken.map(curve => curve && draw("path", { class: "bad lost", d: pathOf(curve) })));
    put(this.labels);
    for (const prompt of prompts) this.#prompt(prompt, placed, floor);
    for (const [depth, group] of groups.entries()) this.#outline(group, depth, placed, floor);
    for (const { from, to, label, ink } of arrows) {
      const curve = route(from, to);
      if (!curve) continue;
      this.lines.append(draw("path", { class: `told ${ink}`, d: pathOf(curve) }));
      this.#place(make("b", { class: `outline ${ink}` }, label), floor, () => ALONG_ARROWS.map(part => along(curve, part)));
    }
  }

  /** @type {(prompt: Prompt, placed: Placed[], floor: import("./geometry.js").Floor) => void} */
  #prompt({ address, label, move }, placed, floor) {
    const actor = placed.find(known => known.address === address);
    if (!actor) return;
    const attributes = { "class": "prompt-to", "aria-label": `${address}: ${label}`, "data-move": move };
    const prompt = button(label, () => prompt.dispatchEvent(new CustomEvent("take", { bubbles: true, detail: move })), attributes);
    // Servers with logs stand in a column, and their messages need the room at its left.
    /** @param {{width: number, height: number}} size */
    const underWords = ({ width, height }) => actor.log ? [1, 1.4, 1.8].map(rows => ({ x: actor.x + (actor.width + width) / 2, y: actor.y + rows * height })) : [];
    this.#place(prompt, floor,
      size => [...underWords(size), ...beside(actor, size), ...beside(actor.whole, size), ...overAndUnder(actor.whole, size)]);
  }

  /** @type {(group: import("../run/frames.js").GroupFrame, depth: number, placed: Placed[], floor: import("./geometry.js").Floor) => void} */
  #outline({ label, ink, members }, depth, placed, floor) {
    const inside = placed.filter(actor => members.includes(actor.address)).map(actor => actor.whole);
    if (inside.length === 0) return;
    const hasStrangers = placed.some(({ whole }) => !inside.includes(whole) && overlap(whole, around(inside, -4)));
    const boxes = (hasStrangers ? inside.map(box => [box]) : [inside]).map(together => around(together, 9))
      .map(box => within(floor.width, { ...box, width: box.width + 16 + 44 * depth }));
    this.lines.append(...boxes.map(({ x, y, width, height }) =>
      draw("rect", { class: ink, x: x - width / 2, y: y - height / 2, width, height, rx: 36 })));
    this.#place(make("b", { class: `outline ${ink}` }, label), floor, size => boxes.flatMap(box => [...overAndUnder(box, size), ...beside(box, size)]));
  }

  /**
   * An element that finds no room is left out.
   * @param {HTMLElement} element
   * @param {import("./geometry.js").Floor} floor
   * @param {(size: {width: number, height: number}) => import("./geometry.js").Point[]} placesFor
   */
  #place(element, floor, placesFor) {
    this.labels.append(element);
    const size = { width: element.offsetWidth, height: element.offsetHeight };
    const place = floor.take(placesFor(size), size);
    if (place) element.style.translate = `calc(${place.x}px - 50%) calc(${place.y}px - 50%)`;
    else element.remove();
  }
}

/** @type {(room: number, box: Size) => Size} The box without what lies beyond the left and right edges. */
function within(room, box) {
  const [left, right] = [Math.max(1, box.x - box.width / 2), Math.min(room - 1, box.x + box.width / 2)];
  return { ...box, x: (left + right) / 2, width: Math.max(0, right - left) };
}

/** @type {(box: Size, size: {height: number}) => import("./geometry.js").Point[]} */
const overAndUnder = ({ x, y, height }, size) => [-1, 1].map(sign => ({ x, y: y + sign * ((height + size.height) / 2 + 2) }));

/** @type {(box: Size, size: {width: number, height: number}) => import("./geometry.js").Point[]} */
const beside = ({ x, y, width, height }, size) => [0, -1, 1].flatMap(row => [1, -1].map(sign =>
  ({ x: x + sign * ((width + size.width) / 2 + 2 * GAP), y: y + row * Math.max(size.height + GAP, height / 3) })));
