// Merges the branches that nodes know into one tree, and gives each branch a lane.

/**
 * @typedef {import("./view.js").Cell} Cell
 * @typedef {{node: string, life: string, cells: Cell[]}} NodeRow
 * @typedef {{id: number, parent?: number, depth: number, cell: Cell, heads: string[], lane?: number,
 *   isFollowed?: boolean}} Item
 * @typedef {Map<number | undefined, Item>} Items By id.
 */

const RECENT = 6;
const MAX_REMEMBERED = 5000;

/** @param {Item} item */
export const isHead = item => item.heads.length > 0;

/** @type {(item: Item, items: Items) => Item[]} The item, and then its ancestors. */
export function pastOf(item, items) {
  const past = [item];
  for (let parent = items.get(item.parent); parent && parent.depth < past[past.length - 1].depth; parent = items.get(parent.parent)) {
    past.push(parent);
  }
  return past;
}

/** @param {NodeRow[]} rows Where nodes describe an item differently, one that takes it for settled wins. */
function merge(rows) {
  /** @type {Items} */
  const items = new Map();
  const running = rows.filter(row => row.life === "running");
  for (const { node, cells } of running.length > 0 ? running : rows) {
    for (const cell of cells) {
      if (!cell.place) continue;
      /** @type {Item} */
      const item = items.get(cell.place.id) ?? { ...cell.place, cell, heads: [] };
      if (item.cell.isPending && !cell.isPending) item.cell = cell;
      if (cell.place.isHead) item.heads.push(node);
      items.set(item.id, item);
    }
  }
  return items;
}

/**
 * Branches that parted before the items in view still show where they did: the fork, each one's first item, and then a gap.
 * @type {(items: Items, remembered: Items) => Items}
 */
function withForkPoint(items, remembered) {
  for (const item of items.values()) remembered.set(item.id, { ...item, heads: [] });
  for (const id of [...remembered.keys()].slice(0, -MAX_REMEMBERED)) remembered.delete(id);
  const pasts = [...items.values()].filter(item => !items.has(item.parent)).map(root => pastOf(root, remembered));
  const ids = pasts.map(past => new Set(past.map(item => item.id)));
  const fork = pasts.length > 1 && pasts[0].find(item => ids.every(known => known.has(item.id)));
  if (!fork) return items;
  const firsts = pasts.flatMap(past => past.find(item => item.parent === fork.id) ?? []);
  const recent = [...items.values()].filter(isHead).flatMap(head => pastOf(head, items).slice(0, RECENT));
  const shown = new Map([fork, ...firsts, ...recent].map(item => [item.id, items.get(item.id) ?? { ...item }]));
  for (const item of recent) item.parent = pastOf(item, remembered).slice(1).find(ancestor => shown.has(ancestor.id))?.id;
  return shown;
}

/**
 * A branch that nodes follow gets its own lane. Any other takes the first lane in which it touches nothing.
 * @param {Items} items
 * @returns {number} How many lanes there are.
 */
function assignLanes(items) {
  /** @type {number[][]} The depths that are taken in each. */
  const lanes = [];
  const tips = [...items.values()].sort((one, other) => Number(isHead(other)) - Number(isHead(one)) || other.depth - one.depth || one.id - other.id);
  for (const tip of tips) {
    const branch = pastOf(tip, items).filter(item => item.lane === undefined);
    if (branch.length === 0) continue;
    const from = branch[branch.length - 1].depth - 1;
    const free = lanes.findIndex(taken => taken.every(depth => depth < from || depth > tip.depth + 1));
    const lane = free >= 0 && !isHead(tip) ? free : lanes.push([]) - 1;
    lanes[lane].push(...branch.map(item => item.depth));
    for (const item of branch) Object.assign(item, { lane, isFollowed: isHead(tip) });
  }
  return lanes.length;
}

/**
 * @param {NodeRow[]} rows
 * @param {Items} remembered The items seen before, to which this adds. Nodes tell only the end of their own branch.
 */
export function mergedTreeOf(rows, remembered) {
  const items = withForkPoint(merge(rows), remembered);
  const depths = [...new Set([...items.values()].map(item => item.depth))].sort((one, other) => one - other);
  return { items, lanes: assignLanes(items), depths };
}
