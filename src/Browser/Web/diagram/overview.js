// The whole run in a strip, with a window around the part that is in sight.
import { make } from "../base/dom.js";
import { Brush } from "./brush.js";
import { ELECTION } from "./data.js";
import { inkOfKind } from "./marks.js";
import { GUTTER } from "./scene.js";

const PADDING = 4;

export class Overview {
  element = make("canvas", { "class": "overview", "aria-hidden": "true" });
  #background = make("canvas");
  #brush = new Brush(this.element, 0, 0);
  #scene;

  /**
   * @param {import("./scene.js").Scene} scene
   * @param {(x: number) => void} centreOn Takes a place on the axis.
   */
  constructor(scene, centreOn) {
    this.#scene = scene;
    /** @param {PointerEvent} event */
    const follow = ({ offsetX }) => centreOn((offsetX - PADDING) / (this.#brush.width - 2 * PADDING) * scene.axis.length);
    this.element.addEventListener("pointerdown", event => {
      this.element.setPointerCapture(event.pointerId);
      follow(event);
    });
    this.element.addEventListener("pointermove", event => {
      if (event.buttons) follow(event);
    });
  }

  /** Draws what only changes with the size, the axis or the colours. */
  prepare() {
    const { clientWidth: width, clientHeight: height } = this.element;
    const { trace, axis } = this.#scene;
    this.#brush = new Brush(this.element, width, height);
    const brush = new Brush(this.#background, width, height);
    /** @param {number} event */
    const xOf = event => this.#toStrip(axis.x[event]);
    for (const [from, to] of trace.data.cuts) brush.block("side2", xOf(from), 0, (to < 0 ? width : xOf(to)) - xOf(from), height);
    brush.faded(0.55, () => this.#drawEvents(brush));
    for (const [event, kind] of trace.data.highlights) {
      if (kind === ELECTION) brush.block("gold", xOf(event) - 1, 0, 2, height);
    }
    for (let event = 0; event < trace.count; event++) {
      if (trace.kindOf(event) === "crash") brush.block("crash", xOf(event), height - 5, 2, 5);
    }
    if (trace.brokenAt >= 0) brush.block("bad", xOf(trace.brokenAt) - 1, 0, 3, height);
  }

  draw() {
    const scene = this.#scene;
    const brush = this.#brush;
    const [left, right] = [GUTTER, scene.width].map(edge => this.#toStrip(scene.toAxis(edge)));
    brush.context.clearRect(0, 0, brush.width, brush.height);
    brush.context.drawImage(this.#background, 0, 0, brush.width, brush.height);
    brush.rect(left + 0.5, 0.5, Math.max(2, right - left - 1), brush.height - 1).stroke("accent", 1);
    brush.faded(0.13, () => brush.fill("accent"));
    if (scene.chosen >= 0) brush.block("ink", this.#toStrip(scene.axis.x[scene.chosen]), 0, 1.5, brush.height);
  }

  /** @param {Brush} brush */
  #drawEvents(brush) {
    const { trace, axis } = this.#scene;
    const lastColumn = trace.data.lanes.map(() => -1);
    const pitch = (brush.height - 2 * PADDING) / lastColumn.length;
    const thickness = Math.min(4, Math.round(500 / axis.shown.length));
    for (const event of axis.shown) {
      const lane = trace.events.lane[event];
      const column = Math.trunc(this.#toStrip(axis.x[event]));
      if (lane < 0 || lastColumn[lane] >= column) continue;
      lastColumn[lane] = column;
      brush.block(inkOfKind(trace.kindOf(event)), column, PADDING + lane * pitch, thickness, Math.max(1, pitch - 1));
    }
  }

  /** @param {number} x On the axis. */
  #toStrip(x) {
    return PADDING + Math.min(1, Math.max(0, x / this.#scene.axis.length)) * (this.#brush.width - 2 * PADDING);
  }
}
