// Rows whose cells have a place in a tree: all nodes' cells make one picture, with each node's name under its head.
import { draw, groupClass, make } from "./dom.js";

const STEP = 46, WIDTH = 38, HEIGHT = 24, LANE = 48, TOP = 20, MIN_COLUMNS = 15, MAX_REMEMBERED = 5000;

// Every item that this tab has seen, by its id. Nodes tell only the end of their own branch.
const remembered = new Map();

export function tree(name, rows) {
  const items = withForkPoint(merge(rows)), lanes = assignLanes(items), all = [...items.values()];
  const depths = [...new Set(all.map(item => item.depth))].sort((a, b) => a - b);
  const x = item => 12 + depths.indexOf(item.depth) * STEP, y = item => TOP + item.lane * LANE;
  const edge = (item, parent) => draw("path", {
    d: `M${x(item)} ${y(item) + HEIGHT / 2}${parent ? `H${x(parent) + WIDTH + 4}V${y(parent) + HEIGHT / 2}h-4` : "h-12"}`,
    class: parent?.depth === item.depth - 1 ? null : "earlier",
  });
  const heads = all.filter(item => item.heads.length).map(item => `${item.heads.join(", ")} at ${item.depth}`).join("; ");
  return make("div", { class: "group tree" }, make("h3", {}, name),
    draw("svg", { viewBox: `0 0 ${12 + Math.max(MIN_COLUMNS, depths.length) * STEP} ${TOP + lanes * LANE}`, role: "img", "aria-label": `${name}: ${heads}` },
      depths.map(depth => draw("text", { x: x({ depth }) + WIDTH / 2, y: 12, class: "depth" }, depth)),
      all.filter(item => item.depth > 0).map(item => edge(item, items.get(item.parent))),
      all.map(item => box(item, x(item), y(item)))));
}

// Where nodes describe an item differently, one that takes it for settled wins.
function merge(rows) {
  const items = new Map(), running = rows.filter(row => row.life === "running");
  for (const row of running.length ? running : rows) {
    for (const cell of row.cells.filter(cell => cell.place)) {
      const item = items.get(cell.place.id) ?? { ...cell.place, cell, heads: [] };
      if (item.cell.isPending && !cell.isPending) item.cell = cell;
      if (cell.place.isHead) item.heads.push(row.node);
      items.set(item.id, item);
    }
  }
  return items;
}

// Branches that parted before the items in view still show where they did: the fork, each one's first item, and then a gap.
function withForkPoint(items) {
  for (const item of items.values()) remembered.set(item.id, { ...item, heads: [] });
  for (const id of [...remembered.keys()].slice(0, -MAX_REMEMBERED)) remembered.delete(id);
  const pastOf = item => {
    const past = [];
    for (let one = item; one; one = remembered.get(one.parent)?.depth < one.depth ? remembered.get(one.parent) : null) past.push(one);
    return past;
  };
  const pasts = [...items.values()].filter(item => !items.has(item.parent)).map(pastOf), ids = pasts.map(past => new Set(past.map(one => one.id)));
  const fork = pasts.length > 1 && pasts[0].find(one => ids.every(known => known.has(one.id)));
  if (!fork) return items;
  const shown = new Map([[fork.id, { ...fork }]]);
  for (const past of pasts) {
    const first = past.find(one => one.parent === fork.id);
    if (first) shown.set(first.id, items.get(first.id) ?? { ...first });
  }
  const recent = [...items.values()].filter(item => item.heads.length).flatMap(head => pastOf(head).slice(0, 6)).map(one => items.get(one.id)).filter(Boolean);
  for (const item of recent) shown.set(item.id, item);
  for (const item of recent) item.parent = pastOf(item).slice(1).find(one => shown.has(one.id))?.id;
  return shown;
}

// A branch that nodes follow gets its own lane. Any other takes the first lane in which it touches nothing.
function assignLanes(items) {
  const lanes = [], isHead = item => item.heads.length > 0;
  for (const tip of [...items.values()].sort((a, b) => isHead(b) - isHead(a) || b.depth - a.depth || a.id - b.id)) {
    const branch = [];
    for (let item = tip; item && item.lane === undefined && !branch.includes(item); item = items.get(item.parent)) branch.push(item);
    if (!branch.length) continue;
    const from = branch.at(-1).depth - 1, free = lanes.findIndex(taken => taken.every(depth => depth < from || depth > tip.depth + 1));
    const lane = free >= 0 && !isHead(tip) ? free : lanes.push([]) - 1;
    lanes[lane].push(...branch.map(item => item.depth));
    for (const item of branch) Object.assign(item, { lane, isFollowed: isHead(tip) });
  }
  return lanes.length;
}

function box({ cell, heads, isFollowed }, x, y) {
  const classes = [cell.group !== undefined && groupClass(cell.group), cell.isPending && "pending", !isFollowed && "left"];
  const growsLeft = x > 4 * STEP, names = heads.join(" ");
  return draw("g", { class: classes.filter(Boolean).join(" "), transform: `translate(${x} ${y})` },
    draw("title", {}, cell.detail), draw("rect", { width: WIDTH, height: HEIGHT, rx: 4 }), draw("text", { x: WIDTH / 2, y: 16 }, cell.text),
    heads.length > 0 && draw("text", { x: WIDTH / 2 + (growsLeft ? 5 : -5), y: HEIGHT + 14, class: growsLeft ? "heads before" : "heads" },
      growsLeft ? `${names} ▲` : `▲ ${names}`));
}
