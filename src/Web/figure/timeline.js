// A figure of events and intervals on lanes.
import { between, LINE, onPress, shape, sizeOf } from "./pen.js";

/** @typedef {import("./pen.js").Spot} Spot */

const AXIS = 520;
const MARGIN = 45;

/**
 * @param {import("./pen.js").Pen} pen
 * @param {import("./pen.js").Figure} figure
 */
export function drawTimeline(pen, { lanes = [], spots = [], cut = [], arrows }) {
  const events = spots.filter(spot => spot.lane !== undefined && spot.until === undefined);
  const times = spots.flatMap(spot => [spot.at, spot.until ?? spot.at]);
  const first = Math.min(...times);
  const span = Math.max(...times) - first || 1;
  const pitch = events.length === 0 ? 44 : lanes.length > 3 ? 60 : 88;
  /** @param {number} time */
  const xOf = time => (time - first) / span * AXIS;
  /** @param {string} lane */
  const yOf = (lane = "") => lanes.indexOf(lane) * pitch;
  const points = new Map(events.map(spot => [spot.id, { x: xOf(spot.at), y: yOf(spot.lane) }]));

  for (const lane of lanes) {
    pen.line("lane", { x: -MARGIN, y: yOf(lane) }, { x: AXIS + MARGIN, y: yOf(lane) });
    pen.write({ text: lane, ink: "plain" }, { x: -MARGIN - 8 - sizeOf(lane).width / 2, y: yOf(lane) });
  }
  for (const spot of spots) {
    if (spot.lane === undefined) drawInstant(pen, spot, xOf(spot.at), lanes.length * pitch - pitch / 2);
    else if (spot.until !== undefined) drawInterval(pen, spot, xOf(spot.at), xOf(spot.until), yOf(spot.lane));
  }
  for (const point of points.values()) pen.keepFree({ ...point, width: 8, height: 8 });
  const dots = events.map(spot => drawEvent(pen, spot, xOf(spot.at), yOf(spot.lane), spot.lane === lanes.at(-1)));
  drawCut(pen, cut.flatMap(id => points.get(id) ?? []));
  for (const arrow of arrows) {
    const from = points.get(arrow.from);
    const to = points.get(arrow.to);
    if (from && to && from !== to) pen.arrow(arrow, from, between(to, from, 6 / Math.hypot(to.x - from.x, to.y - from.y)));
    else if (from && lanes.includes(arrow.to)) pen.arrow(arrow, from, { x: AXIS + MARGIN, y: (from.y + 3 * yOf(arrow.to)) / 4 });
  }
  if (events.some(spot => spot.concurrent)) {
    const text = "The orange events are concurrent with the blue one. Choose another by a click.";
    pen.write({ text, ink: "dim" }, { x: AXIS / 2, y: yOf(lanes.at(-1)) + 4 * LINE });
    letChoose(events, dots);
  }
}

/**
 * @param {import("./pen.js").Pen} pen
 * @param {Spot} spot
 * @param {number} x
 * @param {number} bottom
 */
function drawInstant(pen, spot, x, bottom) {
  const { height } = sizeOf(spot.text, 2);
  const label = pen.write(spot, { x, y: -26 - height / 2 }, { x, y: -26 - 1.5 * height });
  label.append(pen.line("instant", { x, y: -24 }, { x, y: bottom }));
}

/**
 * @param {import("./pen.js").Pen} pen
 * @param {Spot} spot
 * @param {number} left
 * @param {number} right
 * @param {number} y
 */
function drawInterval(pen, spot, left, right, y) {
  const area = { x: (left + right) / 2, y, width: Math.max(3, right - left - 2), height: 22 };
  const fits = sizeOf(spot.text).width < area.width;
  pen.box(fits ? spot : { text: "", ink: spot.ink }, area);
  if (!fits) pen.write(spot, { x: area.x, y: y - 21 }, { x: area.x, y: y + 21 });
}

/**
 * @param {import("./pen.js").Pen} pen
 * @param {Spot} spot
 * @param {number} x
 * @param {number} y
 * @param {boolean} isLowest Whether its lane is, so that no arrow runs below it.
 */
function drawEvent(pen, spot, x, y, isLowest) {
  const away = (sizeOf(spot.text).height / 2 + 8) * (isLowest ? 1 : -1);
  const group = pen.write(spot, { x, y: y + away }, { x, y: y - away });
  group.append(shape("circle", { cx: x, cy: y, r: spot.text ? 5 : 3 }));
  return group;
}

/**
 * @param {import("./pen.js").Pen} pen
 * @param {import("./pen.js").Point[]} points
 */
function drawCut(pen, points) {
  const line = points.map(({ x, y }) => ({ x: x - 9, y })).sort((one, other) => one.y - other.y);
  if (line.length === 0) return;
  pen.line("purple cut", ...line.flatMap(({ x, y }) => [{ x, y: y - 28 }, { x, y: y + 28 }]));
  pen.write({ text: "the cut", ink: "purple" }, { x: line[0].x, y: line[0].y - 40 });
}

/**
 * @param {Spot[]} events
 * @param {Element[]} dots
 */
function letChoose(events, dots) {
  /** @param {Spot} chosen */
  function choose(chosen) {
    for (const [i, spot] of events.entries()) {
      dots[i].setAttribute("class", spot === chosen ? "blue" : chosen.concurrent?.includes(spot.id) ? "orange" : spot.ink);
    }
  }
  for (const [i, spot] of events.entries()) onPress(dots[i], () => choose(spot));
  choose([...events].sort((one, other) => (other.concurrent?.length ?? 0) - (one.concurrent?.length ?? 0))[0]);
}
