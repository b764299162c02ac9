// Arranges cards in columns, rows or a ring. The browser lays those out, so no card covers another.
import { make } from "../base/dom.js";

/**
 * @typedef {import("./view.js").View} View
 * @typedef {import("./view.js").Actor} Actor
 */

/** In pixels: the least that a column needs, and what logs and the wires between them add. */
const COLUMN = 160;
const LOGS = 430;

/**
 * @param {View} view
 * @param {number} width
 */
export function shapeOf({ layout, roles, actors }, width) {
  if (layout === "Automatic" && actors.every(actor => actor.isMain)) return "ring";
  const bare = roles.filter(role => actors.every(actor => actor.role !== role || (actor.fields.length === 0 && !actor.status)));
  const needed = (roles.length - bare.length / 2) * COLUMN + (actors.some(actor => actor.log) ? LOGS : 0);
  return layout === "Rows" || needed > width ? "rows" : "columns";
}

/**
 * @param {View} view
 * @param {number} width
 * @returns {string} The class that sizes the cards.
 */
export function densityOf({ sides, actors }, width) {
  if (sides.flat().length > 5) return "crowded";
  return actors.length <= 6 && width > 5.5 * COLUMN ? "roomy" : "";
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

/**
 * @param {View} view
 * @param {string} shape One of shapeOf, or "nodes".
 * @param {(actor: Actor) => Element} cardOf
 */
export function arrange({ sides, roles, actors }, shape, cardOf) {
  /** @type {(nodes: string[]) => Element[][]} */
  const byRole = nodes => roles.map(role => actors.filter(actor => actor.role === role && nodes.includes(actor.node)).map(cardOf));

  /** @param {string[]} nodes */
  function linesOf(nodes) {
    if (shape === "columns" || shape === "rows") return byRole(nodes);
    const items = nodes.map(node => shape === "ring" ? byRole([node]).flat()[0] : make("div", { class: "host" }, byRole([node])));
    return sides.length > 1 ? [items] : ringOf(items);
  }

  return sides.map((nodes, place) => [
    place > 0 && make("div", { class: "divide" }, make("span", {}, "partition")),
    make("div", { "class": `side ${shape}`, "data-nodes": nodes.join() }, linesOf(nodes).map(line => make("div", { class: "line" }, line))),
  ]);
}
