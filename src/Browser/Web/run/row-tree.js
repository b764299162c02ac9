// Rows whose cells have a place in a tree: all nodes' cells make one picture, with each node's name under its head.
import { draw, make } from "../base/dom.js";
import { isHead, mergedTreeOf } from "../stage/tree.js";
import { looksOf } from "./rows.js";

/**
 * @typedef {import("./rows.js").NodeRow} NodeRow
 * @typedef {import("../stage/tree.js").Item} Item
 * @typedef {import("../stage/tree.js").Items} Items
 */

const STEP = 48;
const WIDTH = 40;
const HEIGHT = 24;
const LANE = 48;
const TOP = 20;
const LEFT = 12;
const MIN_COLUMNS = 9;

/** @type {(item: Item, x: number, y: number) => Element} */
function boxOf({ cell, heads, isFollowed }, x, y) {
  const names = heads.join(" ");
  const label = x > 4 * STEP
    ? draw("text", { x: WIDTH / 2 + 5, y: HEIGHT + 14, class: "heads before" }, `${names} ▲`)
    : draw("text", { x: WIDTH / 2 - 5, y: HEIGHT + 14, class: "heads" }, `▲ ${names}`);
  return draw("g", { class: `${looksOf(cell)}${isFollowed ? "" : " left"}`, transform: `translate(${x} ${y})` },
    draw("title", {}, cell.detail), draw("rect", { width: WIDTH, height: HEIGHT, rx: 4 }), draw("text", { x: WIDTH / 2, y: 16 }, cell.text),
    names && label);
}

/**
 * @param {string} name
 * @param {NodeRow[]} rows
 * @param {Items} remembered
 */
export function treeOf(name, rows, remembered) {
  const { items, lanes, depths } = mergedTreeOf(rows, remembered);
  const height = TOP + lanes * LANE;
  const all = [...items.values()];
  /** @param {{depth: number}} item */
  const xOf = ({ depth }) => LEFT + depths.indexOf(depth) * STEP;
  /** @param {Item} item */
  const yOf = ({ lane = 0 }) => TOP + lane * LANE;
  /** @type {(item: Item, parent?: Item) => Element} */
  const edge = (item, parent) => draw("path", {
    d: `M${xOf(item)} ${yOf(item) + HEIGHT / 2}${parent ? `H${xOf(parent) + WIDTH + 4}V${yOf(parent) + HEIGHT / 2}h-4` : "h-12"}`,
    class: parent?.depth !== item.depth - 1 && "earlier",
  });
  const heads = all.filter(isHead).map(item => `${item.heads.join(", ")} at ${item.depth}`).join("; ");
  return make("div", { class: "group tree" }, make("h3", {}, name),
    draw("svg", { "width": LEFT + Math.max(MIN_COLUMNS, depths.length) * STEP, height, "role": "img", "aria-label": `${name}: ${heads}` },
      depths.map(depth => draw("text", { x: xOf({ depth }) + WIDTH / 2, y: 12, class: "depth" }, depth)),
      all.filter(item => item.depth > 0).map(item => edge(item, items.get(item.parent))),
      all.map(item => boxOf(item, xOf(item), yOf(item)))));
}
