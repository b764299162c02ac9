// A figure of boxes and arrows, in a ring or in columns.
import { between, onPress, overlap } from "./pen.js";
import { sizeOf, wrapped, wrapToFit } from "./text.js";

/** @typedef {import("./pen.js").Area} Area */
/** @typedef {import("./pen.js").Vertex} Vertex */

/** @param {Area[]} areas */
function extentOf(areas) {
  const left = Math.min(...areas.map(({ x, width }) => x - width / 2));
  return { left, width: Math.max(...areas.map(({ x, width }) => x + width / 2)) - left };
}

/** @param {Area[]} areas Whether two are too close for an arrow between them, or in a small ring for its label. */
const isCramped = areas => areas.some((area, i) => areas.slice(0, i).some(other =>
  overlap({ ...area, width: area.width + (areas.length > 4 ? 40 : 95), height: area.height + 26 }, other)));

/**
 * In a frame the ring is as wide as there is room, and grows until its boxes are apart.
 * @param {import("./pen.js").Pen} pen
 * @param {Vertex[]} vertices
 * @returns {Area[]}
 */
function inRing(pen, vertices) {
  const radius = vertices.length <= 3 ? 115 : 75 + 20 * vertices.length;
  const first = vertices.length === 2 ? -Math.PI / 2 : 0;
  const boxes = vertices.map((vertex, i) => ({ angle: first + 2 * Math.PI * i / vertices.length, ...sizeOf(vertex.text, 6) }));
  /** @type {(across: number, down: number) => Area[]} */
  const ellipse = (across, down) => boxes.map(({ angle, ...size }) => ({ x: across * Math.sin(angle), y: -down * Math.cos(angle), ...size }));
  if (!pen.isFitting) return ellipse(1.7 * radius, radius);
  const widest = Math.min(...boxes.map(({ angle, width }) => (pen.room - width - 1) / 2 / Math.abs(Math.sin(angle))));
  let across = Math.max(40, Math.min(1.7 * radius * pen.stretch, widest));
  let down = radius * pen.stretch;
  while (isCramped(ellipse(across, down))) {
    if (down > 1.3 * radius) across *= 1.1;
    down *= 1.05;
  }
  return ellipse(across, down);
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
 * @param {import("./pen.js").Pen} pen
 * @param {Vertex[]} vertices
 * @param {import("./pen.js").Arrow[]} arrows
 * @param {number} lineWidth
 */
function layOut(pen, vertices, arrows, lineWidth) {
  const boxes = vertices.map(vertex => wrapped(vertex, lineWidth));
  const isRing = vertices.some(vertex => vertex.column === undefined);
  const [forMany, besideLabel] = lineWidth === Infinity ? [64, 60] : [40, 30];
  const labels = arrows.filter(arrow => arrow.text).map(arrow => sizeOf(wrapped(arrow, lineWidth).text).width + besideLabel);
  const gap = Math.max(arrows.length > vertices.length ? forMany : 18, ...labels);
  const areas = isRing ? inRing(pen, boxes) : inColumns(boxes, gap).map(area => ({ ...area, y: area.y * pen.stretch }));
  return { boxes, areas, isRing, ...extentOf(areas) };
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
  const { boxes, areas, isRing, left, width } = wrapToFit(pen.room, lineWidth => layOut(pen, vertices, arrows, lineWidth));
  const spare = Math.max(0, pen.room - width) / 2;
  pen.bounds = { left: left - spare, right: left + width + spare };
  for (const [i, vertex] of boxes.entries()) {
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
    pen.arrow(arrow, start, end, right);
  }
}
