// A figure of events and intervals on lanes.
import { between, onPress, overlap, shape } from "./pen.js";
import { LINE, sizeOf, wrapped } from "./text.js";

/** @typedef {import("./pen.js").Spot} Spot */

const AXIS = 520;
const MIN_AXIS = 160;
const HOW_TO_CHOOSE = { text: "The orange events are concurrent with the blue one. Choose another by a click.", ink: "dim" };

/**
 * @param {import("./pen.js").Pen} pen
 * @param {import("./pen.js").Figure} figure
 */
export function drawTimeline(pen, { lanes = [], spots = [], cut = [], arrows }) {
  const events = spots.filter(spot => spot.lane !== undefined && spot.until === undefined);
  const times = spots.flatMap(spot => [spot.at, spot.until ?? spot.at]);
  const first = Math.min(...times);
  const span = Math.max(...times) - first || 1;
  const names = lanes.map(text => wrapped({ text, ink: "plain" }, pen.room / 5));
  const sizes = names.map(name => sizeOf(name.text, 1));
  const usualPitch = events.length === 0 ? 44 : lanes.length > 3 ? 60 : 88;
  const pitch = Math.max(usualPitch * pen.stretch, ...sizes.map(size => size.height + 6));
  const margin = Math.min(45, pen.room / 18);
  const left = -margin - 8 - Math.max(0, ...sizes.map(size => size.width));
  const axis = pen.isFitting ? Math.max(MIN_AXIS, pen.room + left - margin) : AXIS;
  if (pen.isFitting) pen.bounds = { left, right: axis + margin };
  /** @param {number} time */
  const xOf = time => (time - first) / span * axis;
  /** @param {string} lane */
  const yOf = (lane = "") => lanes.indexOf(lane) * pitch;
  const points = new Map(events.map(spot => [spot.id, { x: xOf(spot.at), y: yOf(spot.lane) }]));

  for (const [i, lane] of lanes.entries()) {
    pen.line("lane", { x: -margin, y: yOf(lane) }, { x: axis + margin, y: yOf(lane) });
    pen.write(names[i], { x: -margin - 8 - sizeOf(names[i].text).width / 2, y: yOf(lane) });
  }
  const bars = new Map(spots.filter(spot => spot.lane !== undefined && spot.until !== undefined).map(spot => {
    const [from, to] = [spot.at, spot.until ?? spot.at].map(xOf);
    return [spot, { x: (from + to) / 2, y: yOf(spot.lane), width: Math.max(3, to - from - 2), height: 22 }];
  }));
  if (pen.isFitting) for (const bar of bars.values()) pen.keepFree(bar);
  for (const spot of spots) {
    const bar = bars.get(spot);
    if (bar) drawInterval(pen, spot, bar, [...bars.values()]);
    else if (spot.lane === undefined) drawInstant(pen, spot, xOf(spot.at), lanes.length * pitch - pitch / 2);
  }
  for (const point of points.values()) pen.keepFree({ ...point, width: 8, height: 8 });
  const dots = events.map(spot => drawEvent(pen, spot, xOf(spot.at), yOf(spot.lane), spot.lane === lanes.at(-1)));
  drawCut(pen, cut.flatMap(id => points.get(id) ?? []));
  for (const arrow of arrows) {
    const from = points.get(arrow.from);
    const to = points.get(arrow.to);
    if (from && to && from !== to) pen.arrow(arrow, from, between(to, from, 6 / Math.hypot(to.x - from.x, to.y - from.y)));
    else if (from && lanes.includes(arrow.to)) pen.arrow(arrow, from, { x: axis + margin, y: (from.y + 3 * yOf(arrow.to)) / 4 });
  }
  if (events.some(spot => spot.concurrent)) {
    const hint = wrapped(HOW_TO_CHOOSE, pen.isFitting ? axis : Infinity);
    pen.write(hint, { x: axis / 2, y: Math.max(yOf(lanes.at(-1)) + 3.5 * LINE, pen.bottom) + sizeOf(hint.text).height / 2 });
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
  const rows = pen.isFitting ? [0.5, 1.5, 2.5] : [0.5, 1.5];
  const label = pen.label(spot, ({ height }) => rows.map(row => ({ x, y: -26 - row * (height + 4) })));
  label.append(pen.line("instant", { x, y: -24 }, { x, y: bottom }));
}

/**
 * @param {import("./pen.js").Pen} pen
 * @param {Spot} spot
 * @param {import("./pen.js").Area} bar
 * @param {import("./pen.js").Area[]} bars
 */
function drawInterval(pen, spot, bar, bars) {
  const words = { ...bar, ...sizeOf(spot.text) };
  const isCovered = pen.isFitting && bars.some(other => other !== bar && overlap(words, other));
  const fits = words.width < bar.width && !isCovered;
  const box = pen.box(fits ? spot : { text: "", ink: spot.ink }, bar);
  if (fits) return;
  const label = pen.label(spot, ({ height }) => [-1, 1].map(side => ({ x: bar.x, y: bar.y + side * (13 + height / 2) })));
  box.append(...label.querySelectorAll("title"));
}

/**
 * @param {import("./pen.js").Pen} pen
 * @param {Spot} spot
 * @param {number} x
 * @param {number} y
 * @param {boolean} isLowest Whether its lane is, so that no arrow runs below it.
 */
function drawEvent(pen, spot, x, y, isLowest) {
  const sides = isLowest ? [1, -1] : [-1, 1];
  const group = pen.label(spot, ({ height }) => sides.map(side => ({ x, y: y + side * (height / 2 + 8) })));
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
  pen.label({ text: "the cut", ink: "purple" }, () => (pen.isFitting ? [40, 56] : [40]).map(rise => ({ ...line[0], y: line[0].y - rise })));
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
