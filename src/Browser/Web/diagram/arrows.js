// Messages: those that arrived, those that were lost, and those that are in flight when the picture ends.
import { CHOSEN, FUTURE, PAST } from "./trace.js";

/** @typedef {import("./brush.js").Brush} Brush */
/** @typedef {import("./scene.js").Scene} Scene */
/** @typedef {{message: number, line: import("./scene.js").Line}} Arrow */

// With more events in sight, arrows are paler and have no heads.
const DENSE = 900;
// A message to its own sender is drawn as a bow, because a straight line would lie on the lane.
const BOW = 26;

/** @type {(brush: Brush, scene: Scene, visible: number[]) => void} */
export function drawMessages(brush, scene, visible) {
  if (visible.length === 0) return;
  const { from, lost } = scene.trace.messages;
  const isDense = visible.length > DENSE;
  /** @type {Record<string, Arrow[]>} */
  const byInk = { concurrent: [], message: [], past: [], future: [], bad: [], flight: [] };
  for (const message of scene.axis.messagesNear(visible[0], visible[visible.length - 1])) {
    const line = scene.lineOf(message);
    if (line) byInk[inkOf(scene, message)].push({ message, line });
  }
  const opacities = { concurrent: isDense ? 0.25 : 0.4, message: isDense ? 0.55 : 0.9, past: 0.95, future: 0.95, bad: 1 };
  for (const [ink, opacity] of Object.entries(opacities)) {
    const arrived = byInk[ink].filter(({ message }) => !lost[message]);
    const dropped = byInk[ink].filter(({ message }) => lost[message]);
    brush.faded(opacity, () => {
      shafts(brush, arrived).stroke(ink, 1.1);
      if (isDense) return;
      for (const arrow of arrived) head(brush, arrow).fill(ink);
      // A dot marks a message that left later than its turn.
      for (const { message, line: [x, y] } of byInk[ink]) {
        if (x > scene.xOf(from[message]) + 2) brush.circle(x, y, 2).fill("message");
      }
    });
    brush.faded(Math.max(opacity, 0.6), () => {
      shafts(brush, dropped).stroke(ink, 1.1, [5, 3]);
      for (const { line: [, , x, y] } of dropped) brush.cross(x, y, 4).stroke("crash", 1.8);
    });
  }
  if (!isDense) drawInFlight(brush, scene, byInk.flight);
}

/** @type {(scene: Scene, message: number) => string} */
function inkOf({ trace, shades }, message) {
  if (trace.messages.to[message] < 0) return "flight";
  if (trace.isLie(message)) return "bad";
  if (!shades) return "message";
  const sending = shades[trace.messages.from[message]];
  const receipt = shades[trace.messages.to[message]];
  if (sending === PAST && (receipt === PAST || receipt === CHOSEN)) return "past";
  return sending === CHOSEN || (sending === FUTURE && receipt === FUTURE) ? "future" : "concurrent";
}

/** @type {(brush: Brush, arrows: Arrow[]) => Brush} */
function shafts(brush, arrows) {
  const { context } = brush.path();
  for (const { line: [x0, y0, x1, y1] } of arrows) {
    context.moveTo(x0, y0);
    if (y0 === y1) context.quadraticCurveTo((x0 + x1) / 2, y0 - BOW, x1, y1);
    else context.lineTo(x1, y1);
  }
  return brush;
}

/** @type {(brush: Brush, arrow: Arrow) => Brush} */
function head(brush, { line: [x0, y0, x1, y1] }) {
  const angle = y0 === y1 ? Math.atan2(BOW, (x1 - x0) / 2) : Math.atan2(y1 - y0, x1 - x0);
  const x = x1 - 6 * Math.cos(angle);
  const y = y1 - 6 * Math.sin(angle);
  const left = angle - 0.38;
  const right = angle + 0.38;
  return brush.path(x, y, x - 8 * Math.cos(left), y - 8 * Math.sin(left), x - 8 * Math.cos(right), y - 8 * Math.sin(right));
}

/**
 * A dotted line towards the receiver, a ring, and a label where it covers no ring and no other label.
 * @type {(brush: Brush, scene: Scene, arrows: Arrow[]) => void}
 */
function drawInFlight(brush, scene, arrows) {
  const { trace, words } = scene;
  const taken = arrows.map(({ line: [, , x, y] }) => ({ left: x - 4, right: x + 4, y }));
  shafts(brush, arrows).stroke("flight", 1.6, [2, 2.5]);
  for (const { message, line: [, , x, y] } of arrows) {
    brush.circle(x, y, 3.6).fill("card").stroke("flight", 1.6);
    const flight = scene.flightOf(message);
    if (flight.at(-1) !== message) continue;
    const types = new Set(flight.map(other => trace.text(trace.messages.type[other])));
    const labels = types.size > 1 ? [[...types].join(", ")] : words.messageLabels(trace.text(trace.messages.text[message]));
    const label = labels.map(text => ({ text, left: x + 8, right: x + 8 + brush.widthOf(text), y }))
      .find(({ left, right }) => !taken.some(other => other.left < right && other.right > left && Math.abs(other.y - y) < 13));
    if (!label) continue;
    taken.push(label);
    brush.label("flight", label.text, label.left, y + 4);
  }
}
