// A figure of boxes and arrows, in a ring or in columns.
import { between, onPress, sizeOf } from "./pen.js";

/** @typedef {import("./pen.js").Area} Area */
/** @typedef {import("./pen.js").Vertex} Vertex */

/**
 * @param {Vertex[]} vertices
 * @returns {Area[]}
 */
function inRing(vertices) {
  const radius = vertices.length <= 3 ? 115 : 75 + 20 * vertices.length;
  const first = vertices.length === 2 ? -Math.PI / 2 : 0;
  return vertices.map((vertex, i) => {
    const angle = first + 2 * Math.PI * i / vertices.length;
    return { x: 1.7 * radius * Math.sin(angle), y: -radius * Math.cos(angle), ...sizeOf(vertex.text, 6) };
  });
}

/**
 * @param {Vertex[]} vertices
 * @param {number} gap The room for arrows between two columns.
 * @returns {Area[]}
 */
function inColumns(vertices, gap) {
  const sized = vertices.map(({ text, column = 0, row }) => ({ column, row, ...sizeOf(text, 4) }));
  const columns = [...new Set(sized.map(one => one.column))].sort((one, other) => one - other);
  const widths = columns.map(column => Math.max(...sized.filter(one => one.column === column).map(one => one.width)));
  const pitch = Math.max(...sized.map(one => one.height)) + 7;
  return sized.map(({ column, row, height }) => {
    const place = columns.indexOf(column);
    const left = widths.slice(0, place).reduce((sum, width) => sum + width, 0) + (column - columns[0]) * gap;
    return { x: left + widths[place] / 2, y: row * pitch, width: widths[place], height };
  });
}

/**
 * Where an arrow leaves a box. Between columns it leaves at the side, so that it crosses no neighbour.
 * @param {Area} box
 * @param {Area} other
 * @param {boolean} isRing
 */
function edgeOf(box, other, isRing) {
  if (!isRing && box.x !== other.x) return { x: box.x + Math.sign(other.x - box.x) * (box.width / 2 + 2), y: box.y };
  return between(box, other, Math.min((box.width / 2 + 5) / Math.abs(other.x - box.x), (box.height / 2 + 5) / Math.abs(other.y - box.y)));
}

/**
 * A press on a vertex that has a move raises the event "move".
 * @param {import("./pen.js").Pen} pen
 * @param {Vertex[]} vertices
 * @param {import("./pen.js").Arrow[]} arrows
 */
export function drawGraph(pen, vertices, arrows) {
  const isRing = vertices.some(vertex => vertex.column === undefined);
  const gap = Math.max(arrows.length > vertices.length ? 64 : 18, ...arrows.map(({ text }) => text ? sizeOf(text).width + 60 : 0));
  const areas = isRing ? inRing(vertices) : inColumns(vertices, gap);
  for (const [i, vertex] of vertices.entries()) {
    const box = pen.box(vertex, areas[i]);
    if (vertex.move) onPress(box, () => box.dispatchEvent(new CustomEvent("move", { bubbles: true, detail: vertex.move })));
  }
  for (const arrow of arrows) {
    const [from, to] = [arrow.from, arrow.to].map(id => areas[vertices.findIndex(vertex => vertex.id === id)]);
    const length = from && to ? Math.hypot(to.x - from.x, to.y - from.y) : 0;
    if (length === 0) continue;
    // Two arrows between the same boxes each keep to their right, with their labels on the outside.
    const hasTwin = arrows.some(other => other.from === arrow.to && other.to === arrow.from);
    const right = hasTwin ? { x: (from.y - to.y) / length, y: (to.x - from.x) / length } : { x: 0, y: 0 };
    const [start, end] = [edgeOf(from, to, isRing), edgeOf(to, from, isRing)].map(({ x, y }) => ({ x: x + 5 * right.x, y: y + 5 * right.y }));
    const { width, height } = sizeOf(arrow.text, 2);
    const clear = (Math.abs(right.x) * width + Math.abs(right.y) * height) / 2;
    pen.arrow(arrow, start, end, { x: right.x * clear, y: right.y * clear });
  }
}
