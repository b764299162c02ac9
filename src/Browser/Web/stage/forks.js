// One tree for the chains of all actors. A block that no actor builds on is dashed, and under each tip stand the actors that follow it.
import { draw, make, update } from "../base/dom.js";
import { inkOf } from "./inks.js";
import { isHead, mergedTreeOf, pastOf } from "./tree.js";

/** @typedef {import("./tree.js").Item} Item */

/** In em, as in stage.css. */
const BLOCK = { width: 5, height: 3.6 };
const GAP = 1.4;
const COLUMN = BLOCK.width + GAP;
const LANE = 6;
const MIN_LANES = 2;
const MIN_COLUMNS = 4;
const MAX_COLUMNS = 12;
const COLUMN_PIXELS = 115;

/** @type {(item: Item, x: number, y: number) => HTMLElement} */
function blockOf({ cell, depth, heads, isFollowed }, x, y) {
  const [first, second] = (cell.label ?? cell.text).split("\n");
  const ink = depth === 0 ? "dim" : inkOf(cell.group ?? 0);
  const block = make("span", { class: `block ${ink}${isFollowed ? "" : " left"}`, title: cell.detail },
    make("b", {}, first), second, heads.length > 0 && make("span", { class: "tips" }, `▲ ${heads.join(" ")}`));
  Object.assign(block.style, { left: `${x}em`, top: `${y}em` });
  return block;
}

/** @type {(items: Item[], columns: number) => number[]} The tips come first, then the newest forks with their next blocks, then what is newest. */
function depthsToShow(items, columns) {
  const newestFirst = [...items].sort((one, other) => other.depth - one.depth);
  const forks = newestFirst.filter(item => items.filter(child => child.parent === item.id).length > 1);
  const isOpen = (/** @type {Item} */ fork) => items.filter(child => child.parent === fork.id && child.isFollowed).length > 1;
  const aroundForks = [...forks.filter(isOpen), ...forks.slice(0, 1)].flatMap(fork => [fork.depth, fork.depth + 1]);
  const wanted = new Set([...items.filter(isHead).map(item => item.depth), ...aroundForks, ...newestFirst.map(item => item.depth)]);
  return [...wanted].slice(0, columns).sort((one, other) => one - other);
}

/** @param {Item[]} items An abandoned block is left out unless its parent is shown, since nothing would say where it belongs. */
function blocksToShow(items) {
  /** @type {Item[]} */
  const shown = [];
  for (const item of [...items].sort((one, other) => one.depth - other.depth)) {
    if (item.isFollowed || shown.some(other => other.id === item.parent)) shown.push(item);
  }
  return shown;
}

export class Forks {
  element = make("div", { "class": "forks", "data-part": "forks" });
  /** @type {import("./tree.js").Items} */
  #remembered = new Map();

  /** @type {(actors: import("./view.js").Actor[], room: number) => void} The room is in pixels. */
  show(actors, room) {
    const rows = actors.flatMap(({ node, life, branch }) => branch ? [{ node, life, cells: branch.cells }] : []);
    const columns = Math.max(MIN_COLUMNS, Math.min(MAX_COLUMNS, Math.floor(room / COLUMN_PIXELS) - 1));
    update(this.element, [rows, columns], () => rows.length > 0 && this.#draw(rows, columns));
  }

  /** @type {(rows: import("./tree.js").NodeRow[], columns: number) => unknown} */
  #draw(rows, columns) {
    const { items } = mergedTreeOf(rows, this.#remembered);
    const depths = depthsToShow([...items.values()], columns);
    const shown = blocksToShow([...items.values()].filter(item => depths.includes(item.depth)));
    /** @param {Item} item Abandoned blocks have lanes of their own, below the others. */
    const laneOf = ({ lane = 0, isFollowed }) => isFollowed ? lane : lane + items.size;
    const lanes = [...new Set(shown.map(laneOf))].sort((one, other) => one - other);
    const [width, height] = [columns * COLUMN + GAP, Math.max(MIN_LANES, lanes.length) * LANE];
    /** @param {Item} item */
    const placeOf = item => ({ x: depths.indexOf(item.depth) * COLUMN + GAP, y: lanes.indexOf(laneOf(item)) * LANE });
    const parents = new Set([...this.#remembered.values()].map(item => item.parent));
    const cutShort = shown.filter(item => !item.isFollowed && parents.has(item.id) && !shown.some(other => other.parent === item.id));

    /** @param {Item} item */
    function edgeOf(item) {
      const parent = pastOf(item, items).slice(1).find(ancestor => shown.includes(ancestor));
      const { x, y } = placeOf(item);
      const to = parent ? placeOf(parent) : { x: x - COLUMN, y };
      const d = `M${x} ${y + BLOCK.height / 2}H${to.x + BLOCK.width + GAP / 2}V${to.y + BLOCK.height / 2}h${-GAP / 2}`;
      return draw("path", { d, class: parent?.depth !== item.depth - 1 && "earlier" });
    }

    /** @param {Item} item Its branch goes on. */
    const stubOf = item => draw("path", { d: `M${placeOf(item).x + BLOCK.width} ${placeOf(item).y + BLOCK.height / 2}h${GAP}`, class: "earlier" });

    Object.assign(this.element.style, { width: `${width}em`, height: `${height}em` });
    return [
      draw("svg", { "viewBox": `0 0 ${width} ${height}`, "aria-hidden": "true" },
        shown.filter(item => item.depth > 0).map(edgeOf), cutShort.map(stubOf)),
      shown.map(item => blockOf(item, placeOf(item).x, placeOf(item).y)),
    ];
  }
}
