// What lies behind and beside the events: partitions, the axis, the lanes and their names.
import { IDLE_WIDTH } from "./axis.js";
import { countBefore } from "./data.js";
import { END, GUTTER, TOP } from "./scene.js";
import { duration } from "./words.js";

/** @typedef {import("./brush.js").Brush} Brush */
/** @typedef {import("./scene.js").Scene} Scene */

const TICK_SPACING = 96;

/** @type {(brush: Brush, scene: Scene, visible: number[]) => void} */
export function drawBackdrop(brush, scene, visible) {
  drawPartitions(brush, scene);
  drawIdle(brush, scene);
  if (!scene.trace.data.sentences) drawTicks(brush, scene, visible);
  for (const y of scene.laneY.filter(y => y >= 0)) brush.path(GUTTER, y, scene.width, y).stroke("lane", 1.5);
  drawOutages(brush, scene);
}

/** @type {(scene: Scene, from: number, to: number) => {left: number, width: number}} The width is negative if it is out of sight. */
function stretchOf(scene, from, to) {
  const left = Math.max(GUTTER, scene.xOf(from));
  return { left, width: Math.min(scene.width, to < 0 ? scene.xOf(scene.trace.count - 1) + END : scene.xOf(to)) - left };
}

/**
 * Slanted stripes, which scroll with the events.
 * @param {Brush} brush
 * @param {Scene} scene
 * @param {number[]} box
 * @param {{ink: string, pitch: number, thickness: number}} stripes
 */
function hatch(brush, scene, [left, top, width, height], { ink, pitch, thickness }) {
  brush.rect(left, top, width, height).inside(() => {
    brush.path();
    for (let x = left - height - (left + top + scene.scrollLeft) % pitch; x < left + width + pitch; x += pitch) {
      brush.context.moveTo(x, top + height);
      brush.context.lineTo(x + height, top);
    }
    brush.stroke(ink, thickness);
  });
}

/** @type {(brush: Brush, scene: Scene) => void} A partition that comes and goes is striped. */
function drawPartitions(brush, scene) {
  const { trace, laneHeight } = scene;
  let freeFrom = 0;
  for (const [from, to, text, flaps, ...sides] of trace.data.cuts) {
    const { left, width } = stretchOf(scene, from, to);
    if (width < 0) continue;
    for (const [lane, y] of scene.laneY.entries()) {
      const side = sides[trace.nodeOf(lane)];
      if (y < 0 || side < 0) continue;
      const ink = `side${side % 4 + 1}`;
      if (flaps) hatch(brush, scene, [left, y - laneHeight / 2, width, laneHeight], { ink, pitch: 16, thickness: 6 });
      else brush.block(ink, left, y - laneHeight / 2, width, laneHeight);
    }
    brush.block("fault", left, TOP - 20, width, 2);
    if (width <= 30 || left < freeFrom) continue;
    const name = brush.fitted(trace.text(text), width - 9);
    brush.write("fault", name, left + 9, TOP - 6);
    freeFrom = left + brush.widthOf(name) + 4;
  }
}

/** @type {(brush: Brush, scene: Scene) => void} */
function drawIdle(brush, scene) {
  if (IDLE_WIDTH * scene.zoom < 34) return;
  const { idle } = scene.axis;
  let freeFrom = GUTTER;
  for (const stretch of idle.slice(...[GUTTER, scene.width].map(edge => countBefore(idle, ({ x }) => scene.toCanvas(x) < edge)))) {
    const x = scene.toCanvas(stretch.x);
    brush.path(x, TOP, x, scene.bottom).stroke("line", 1, [3, 4]);
    const text = `⋯ ${duration(stretch.micros)}`;
    const half = brush.widthOf(text) / 2;
    if (x - half < freeFrom) continue;
    brush.write("soft", text, x, 29, "center");
    freeFrom = x + half;
  }
}

/** @type {(brush: Brush, scene: Scene, visible: number[]) => void} */
function drawTicks(brush, scene, visible) {
  const { countsSteps, events: { at } } = scene.trace;
  let freeFrom = GUTTER;
  for (let i = 0; i < visible.length; i++) {
    const event = visible[i];
    const x = scene.xOf(event);
    if (x < freeFrom || (countsSteps && at[visible[i - 1]] === at[event])) continue;
    let text = String(at[event]);
    if (!countsSteps) text = scene.settings.byTime ? scene.words.time(event) : String(event + 1);
    const middle = Math.max(x, GUTTER + 2 + brush.widthOf(text) / 2);
    brush.write("soft", text, middle, 13, "center");
    brush.path(x, 16, x, 20).stroke("line", 1);
    freeFrom = middle + TICK_SPACING;
  }
}

/** @type {(brush: Brush, scene: Scene) => void} */
function drawOutages(brush, scene) {
  for (const [from, to, isPause, ...lanes] of scene.trace.data.spells) {
    const { left, width } = stretchOf(scene, from, to);
    if (width < 0) continue;
    const text = isPause ? "paused" : "down";
    const textWidth = brush.widthOf(text) + 8;
    for (const y of lanes.map(lane => scene.laneY[lane]).filter(y => y >= 0)) {
      brush.block("down", left, y - 11, width, 22);
      hatch(brush, scene, [left, y - 11, width, 22], { ink: "hatch", pitch: 8, thickness: 1 });
      if (width < textWidth + 8) continue;
      brush.block("down", left + (width - textWidth) / 2, y - 7, textWidth, 14);
      brush.write("soft", text, left + width / 2, y + 4, "center");
    }
  }
}

/** @type {(brush: Brush, scene: Scene) => void} */
export function drawGutter(brush, { trace, settings, laneY, laneHeight }) {
  brush.block("card", 0, 0, GUTTER, brush.height);
  brush.block("line", GUTTER - 1, 0, 1, brush.height);
  const unit = settings.byTime ? "time" : "event";
  if (!trace.data.sentences) brush.write("soft", trace.countsSteps ? "step" : unit, 14, 13);
  if (trace.kinds.has("fault")) brush.write("soft", "faults", 14, TOP - 6);
  for (const [lane, y] of laneY.entries()) {
    if (y < 0) continue;
    brush.write("soft", brush.fitted(trace.data.lanes[lane][1], trace.data.sentences ? 88 : 74), GUTTER - 8, y + 4, "right");
    if (trace.illustration.traitors.includes(trace.laneName(lane))) brush.write("bad", "traitor", GUTTER - 8, y + 18, "right");
  }
  for (const [node, lanes] of trace.lanesOfNode.entries()) {
    if (laneY[lanes[0]] >= 0) drawNodeName(brush, trace.data.nodes[node], laneY[lanes[0]] - laneHeight / 2, lanes.length * laneHeight);
  }
}

/** @type {(brush: Brush, name: string, top: number, height: number) => void} A long name runs upwards, if it fits that way. */
function drawNodeName(brush, name, top, height) {
  brush.block("accent", 0, top + 4, 3, height - 8);
  brush.context.save();
  brush.font("600 13px");
  const width = brush.widthOf(name);
  if (width <= 40 || width > height - 12) {
    brush.write("ink", brush.fitted(name, 40), 12, top + height / 2 + 4);
  } else {
    brush.context.translate(20, top + height / 2);
    brush.context.rotate(-Math.PI / 2);
    brush.write("ink", name, 0, 0, "center");
  }
  brush.context.restore();
}
