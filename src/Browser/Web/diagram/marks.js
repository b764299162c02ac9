// Draws a frame, and what stands on its lanes: events, highlights, the violation and the chosen event.
import { drawMessages } from "./arrows.js";
import { drawBackdrop, drawGutter } from "./backdrop.js";
import { countBefore, ELECTION, groupBy, HIGHLIGHTS, RECORDING } from "./data.js";
import { GUTTER, TOP } from "./scene.js";
import { CONCURRENT } from "./trace.js";

/** @typedef {import("./brush.js").Brush} Brush */
/** @typedef {import("./scene.js").Scene} Scene */

// More events than this cannot be told apart.
const CROWD = 4000;
const INK_OF_RELATION = ["concurrent", "past", "future", "ink"];
const INK_OF_KIND = new Map(Object.entries({
  deliver: "deliver", step: "deliver", expire: "expire", operation: "operation", boot: "boot", restart: "boot",
  crash: "crash", drop: "crash", fault: "fault", violation: "bad",
}));

/** @param {string} kind */
export const inkOfKind = kind => INK_OF_KIND.get(kind) ?? "soft";

/** @type {(scene: Scene, event: number) => string} */
const inkOf = ({ shades, trace }, event) => shades ? INK_OF_RELATION[shades[event]] : inkOfKind(trace.kindOf(event));

/** @type {(brush: Brush, scene: Scene) => void} */
export function drawScene(brush, scene) {
  const visible = scene.axis.shown.slice(Math.max(0, scene.countLeftOf(GUTTER - 20) - 1), scene.countLeftOf(scene.width + 20) + 1);
  const isCrowded = visible.length > CROWD;
  brush.context.clearRect(0, 0, brush.width, brush.height);
  brush.block("card", 0, 0, brush.width, brush.height);
  drawBackdrop(brush, scene, visible);
  if (isCrowded) {
    drawCrowd(brush, scene, visible);
  } else {
    drawMessages(brush, scene, visible);
    for (const event of visible) brush.faded(scene.shades?.[event] === CONCURRENT ? 0.55 : 1, () => drawEvent(brush, scene, event));
  }
  drawRecordedStates(brush, scene);
  drawHighlights(brush, scene, isCrowded);
  drawPointers(brush, scene);
  drawGutter(brush, scene);
}

/** @type {(brush: Brush, scene: Scene, visible: number[]) => void} A line for each column of pixels that has an event. */
function drawCrowd(brush, scene, visible) {
  const { trace, laneY } = scene;
  const lastColumn = laneY.map(() => -1);
  for (const event of visible) {
    const lane = trace.events.lane[event];
    const column = Math.trunc(scene.xOf(event));
    if (lane < 0 || lastColumn[lane] >= column || trace.isInNetwork(event)) continue;
    lastColumn[lane] = column;
    brush.block(inkOf(scene, event), column, laneY[lane] - 6, 1, 12);
  }
}

/** @type {(brush: Brush, scene: Scene, event: number) => void} */
function drawEvent(brush, scene, event) {
  const { trace } = scene;
  const ink = inkOf(scene, event);
  for (const [x, y] of scene.pointsOf(event)) drawSign(brush, trace.kindOf(event), ink, x, y);
  const next = scene.axis.nextOnLane[event];
  const room = next >= 0 ? scene.xOf(next) - scene.xOf(event) : 230;
  if (trace.events.lane[event] < 0 || room < 18) return;
  const label = scene.words.labels(event).find(text => brush.widthOf(text) <= room - 4);
  if (label) brush.label(trace.data.sentences ? "ink" : scene.shades && ink !== "concurrent" ? ink : "soft", label, scene.xOf(event) + 3, scene.yOf(event) + 19);
}

/** @type {(brush: Brush, kind: string, ink: string, x: number, y: number) => unknown} */
function drawSign(brush, kind, ink, x, y) {
  switch (kind) {
    case "drop": return undefined; // Its arrow ends in a cross.
    case "duplicate": return brush.write("warn", "×2", x + 3, y);
    case "crash": return brush.cross(x, y, 6).stroke(ink, 2.6);
    case "stop": return brush.rect(x - 4.4, y - 4.4, 8.8, 8.8).fill("card").stroke(ink, 1.8);
    case "boot": case "restart": return brush.circle(x, y, 4.6).fill("card").stroke(ink, 1.8);
    case "expire": return brush.path(x, y - 5.6, x + 5.6, y, x, y + 5.6, x - 5.6, y).fill(ink);
    case "operation": return brush.block(ink, x - 4.4, y - 4.4, 8.8, 8.8);
    case "fault": return brush.path(x, y + 3, x + 4, y - 4, x - 4, y - 4).fill(ink);
    default: return brush.circle(x, y, 4.2).fill(ink);
  }
}

/** @type {(brush: Brush, scene: Scene) => void} A global state is a line through the moments at which its processes recorded theirs. */
function drawRecordedStates(brush, scene) {
  const { data, highlights } = scene.trace;
  const recordings = data.highlights.filter(([event, kind]) => kind === RECORDING && scene.yOf(event) >= 0 && scene.axis.shows(event));
  for (const events of groupBy(recordings.map(([event]) => event), event => highlights.get(event)?.[1]).values()) {
    const points = events.map(event => [scene.xOf(event), scene.yOf(event)]).sort((upper, lower) => upper[1] - lower[1]);
    const [topX, topY] = points[0];
    const [bottomX, bottomY] = points[points.length - 1];
    brush.path(topX, topY - 22, ...points.flat(), bottomX, bottomY + 22).stroke("accent", 1.8, [7, 4]);
  }
}

/** @type {(brush: Brush, scene: Scene, isCrowded: boolean) => void} */
function drawHighlights(brush, scene, isCrowded) {
  const { trace } = scene;
  const { highlights } = trace.data;
  const freeFrom = scene.laneY.map(() => 0);
  const range = [GUTTER - 8, scene.width].map(edge => countBefore(highlights, ([event]) => scene.xOf(event) < edge));
  for (const [event, kind, text] of highlights.slice(...range)) {
    const x = scene.xOf(event);
    const y = scene.yOf(event);
    if (y < 0 || !scene.axis.shows(event)) continue;
    const { sign, ink } = event === trace.brokenAt ? { sign: "✗", ink: "bad" } : HIGHLIGHTS[kind];
    if (isCrowded) {
      if (kind === ELECTION) brush.block(ink, x - 1, y - 14, 3, 28);
      continue;
    }
    brush.circle(x, y, 8).stroke(ink, 2);
    const lane = trace.events.lane[event];
    if (x < freeFrom[lane]) continue;
    const label = `${sign} ${trace.text(text)}`;
    const width = brush.widthOf(label);
    // At the right edge the label moves left, as far as the lane's previous one lets it.
    const left = Math.min(x, Math.max(scene.width - width - 4, freeFrom[lane], GUTTER));
    brush.faded(0.82, () => brush.block("card", left - 2, y - 23, width + 4, 14));
    brush.write(ink, label, left, y - 12);
    freeFrom[lane] = left + width + 6;
  }
}

/** @type {(brush: Brush, scene: Scene) => void} */
function drawPointers(brush, scene) {
  const { chosen, trace: { data, brokenAt } } = scene;
  if (data.loopsTo >= 0) drawFlag(brush, scene, data.loopsTo, "warn", "repeats forever");
  if (brokenAt >= 0) {
    drawFlag(brush, scene, brokenAt, "bad", `✗ ${data.violation?.property}`);
    for (const [x, y] of scene.pointsOf(brokenAt)) brush.circle(x, y, 11).stroke("bad", 2.5);
  }
  if (chosen >= 0) {
    brush.faded(0.5, () => brush.path(scene.xOf(chosen), 18, scene.xOf(chosen), scene.bottom).stroke("accent", 1));
    for (const [x, y] of scene.pointsOf(chosen)) brush.circle(x, y, 9).stroke("ink", 2);
  }
}

/** @type {(brush: Brush, scene: Scene, event: number, ink: string, text: string) => void} */
function drawFlag(brush, scene, event, ink, text) {
  const x = scene.xOf(event);
  if (x < GUTTER - 2 || x > scene.width) return;
  const width = brush.widthOf(text) + 10;
  const left = Math.min(x, scene.width - width - 2);
  brush.path(x, TOP - 4, x, scene.bottom).stroke(ink, 1.5);
  brush.block(ink, left, scene.bottom - 8, width, 17);
  brush.write("card", text, left + 5, scene.bottom + 5);
}
