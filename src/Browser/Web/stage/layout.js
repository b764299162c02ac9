// Arranges actors in columns, rows or a ring. The browser lays those out, so no actor covers another.
import { button, make } from "../base/dom.js";

/**
 * @typedef {import("./view.js").View} View
 * @typedef {import("./view.js").Actor} Actor
 */

/** In pixels: the least that a column needs, what logs and the wires between them add, and the most that a phone has. */
const COLUMN = 170;
const LOGS = 380;
const PHONE = 520;

/**
 * @param {View} view
 * @param {number} width
 */
export function shapeOf({ layout, roles, actors }, width) {
  if ((layout === "Automatic" || layout === "Ring") && actors.every(actor => actor.isMain)) return "ring";
  const needed = roles.length * COLUMN + (actors.some(actor => actor.log) ? LOGS : 0);
  return layout === "Rows" || needed > width ? "rows" : "columns";
}

/**
 * @param {View} view
 * @param {number} width
 * @returns {string[]} The classes that size the actors, the largest first. A phone scrolls, so anything would fit there.
 */
export function sizesFor({ actors }, width) {
  if (width >= PHONE) return ["large", "medium", "small", "tiny"];
  return actors.some(actor => actor.log) ? ["tiny"] : ["small", "tiny"];
}

/**
 * @param {Element[]} items
 * @returns {Element[][]} The rows of a ring that runs clockwise from the top.
 */
function ringOf(items) {
  if (items.length < 3) return [items];
  const rows = [[items[0]]];
  for (let right = 1, left = items.length - 1; right <= left; right++, left--) {
    rows.push(left === right ? [items[right]] : [items[left], items[right]]);
  }
  return rows;
}

/** @param {(() => void) | undefined} heal Undefined if the reader cannot end the partition. */
export const divideOf = heal => make("div", { class: "divide" },
  heal ? button(["partition", make("span", { class: "invitation" }, ": click to heal")], heal) : make("span", {}, "partition"));

/**
 * @param {View} view
 * @param {string} shape One of shapeOf, or "nodes".
 * @param {(actor: Actor) => Element} cardOf
 * @param {(() => void) | undefined} heal
 */
export function arrange({ sides, roles, actors }, shape, cardOf, heal) {
  /** @type {(nodes: string[]) => Element[][]} */
  const byRole = nodes => roles.map(role => actors.filter(actor => actor.role === role && nodes.includes(actor.node)).map(cardOf));

  /** @param {string[]} nodes */
  function linesOf(nodes) {
    if (shape === "columns" || shape === "rows") return byRole(nodes);
    const items = nodes.map(node => shape === "ring" ? byRole([node]).flat()[0] : make("div", { class: "host" }, byRole([node])));
    return sides.length > 1 ? [items] : ringOf(items);
  }

  return sides.map((nodes, place) => [
    place > 0 && divideOf(heal),
    make("div", { "class": `side ${shape}`, "data-nodes": nodes.join() }, linesOf(nodes).map(line => make("div", { class: "line" }, line))),
  ]);
}
