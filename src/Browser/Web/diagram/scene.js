// What the reader has chosen, and where things stand on the canvas.
import { Axis } from "./axis.js";
import { countBefore, groupBy, RECORDING } from "./data.js";
import { Words } from "./words.js";

/** @typedef {[x0: number, y0: number, x1: number, y1: number]} Line */

export const GUTTER = 128;
export const ORIGIN = GUTTER + 14;
export const TOP = 54;
export const END = 120;
const COMPACT_TOP = 6;
const NODE_GAP = 10;
// How far a message gets that does not arrive.
const PART_WAY = 0.62;

export class Scene {
  chosen = -1;
  /** @type {Uint8Array | undefined} Of each event to the chosen one. */
  relations;
  zoom = 1;
  // Copies of the scroller's, because asking it for each event would lay the page out each time.
  scrollLeft = 0;
  width = 0;
  /** @type {number[]} A hidden lane has -1. */
  laneY = [];
  laneHeight = 0;
  bottom = 0;
  #flights;

  /** @param {import("./trace.js").Trace} trace */
  constructor(trace) {
    const { isExcerpt, highlights } = trace.data;
    this.trace = trace;
    this.words = new Words(trace);
    this.types = [...new Set(trace.messages.type)];
    /** @type {import("./axis.js").Settings} */
    this.settings = {
      byTime: !trace.countsSteps && !isExcerpt && !highlights.some(([, kind]) => kind === RECORDING),
      collapsesIdle: true,
      shadesCausality: !isExcerpt,
      hiddenNodes: new Set(),
      hiddenTypes: new Set(this.types.filter(type => trace.illustration.plumbing.includes(trace.text(type)))),
    };
    this.axis = new Axis(trace, this.settings);
    this.#flights = groupBy(trace.inFlight, message => this.#flightKey(message));
  }

  /** The relations, if they are to be shown. */
  get shades() {
    return this.settings.shadesCausality ? this.relations : undefined;
  }

  /** @param {number} height */
  placeLanes(height) {
    const { lanes } = this.trace.data;
    const { hiddenNodes } = this.settings;
    const nodes = lanes.map(([node]) => node).filter(node => !hiddenNodes.has(node));
    const isCompact = Boolean(this.trace.data.sentences);
    const room = height - (isCompact ? 2 * COMPACT_TOP : TOP + 40) - NODE_GAP * new Set(nodes).size;
    this.laneHeight = Math.min(96, Math.max(isCompact ? 26 : 44, room / Math.max(1, nodes.length)));
    let top = isCompact ? COMPACT_TOP : TOP;
    let previous = nodes[0];
    this.laneY = lanes.map(([node]) => {
      if (hiddenNodes.has(node)) return -1;
      top += this.laneHeight + (node === previous ? 0 : NODE_GAP);
      previous = node;
      return top - this.laneHeight / 2;
    });
    this.bottom = top + 8;
  }

  /** @param {number} x On the axis. */
  toCanvas(x) {
    return ORIGIN + x * this.zoom - this.scrollLeft;
  }

  /** @param {number} x On the canvas. */
  toAxis(x) {
    return (x - ORIGIN + this.scrollLeft) / this.zoom;
  }

  /** @param {number} event */
  xOf(event) {
    return this.toCanvas(this.axis.x[event]);
  }

  /** @param {number} event */
  yOf(event) {
    return this.laneY[this.trace.events.lane[event]] ?? -1;
  }

  /** @param {number} x On the canvas. */
  countLeftOf(x) {
    return countBefore(this.axis.shown, event => this.xOf(event) < x);
  }

  /** @param {number} message Those in flight from one turn in one direction stand side by side. */
  flightOf(message) {
    return this.#flights.get(this.#flightKey(message)) ?? [];
  }

  /** @type {(message: number) => Line | undefined} */
  lineOf(message) {
    const { from, to, lane, lost } = this.trace.messages;
    const y0 = this.yOf(from[message]);
    const y1 = lane[message] >= 0 ? this.laneY[lane[message]] : y0 - 18;
    if (y0 < 0 || y1 < 0) return undefined;
    const x0 = this.toCanvas(this.axis.xOfSending(message));
    if (to[message] < 0) {
      const rise = Math.min(32, Math.max(18, Math.abs(y1 - y0) * PART_WAY));
      return [x0, y0, x0 + 22 + 13 * this.flightOf(message).indexOf(message), y1 > y0 ? y0 + rise : y0 - rise];
    }
    const x1 = this.xOf(to[message]);
    return lost[message] ? [x0, y0, Math.max(x1, x0 + 5), y0 + (y1 - y0) * PART_WAY] : [x0, y0, x1, y1];
  }

  /** @type {(event: number) => [x: number, y: number][]} An event of a whole node is drawn on each of its lanes. */
  pointsOf(event) {
    const { trace, laneY } = this;
    const x = this.xOf(event);
    if (trace.isInNetwork(event)) {
      const line = trace.events.message[event] >= 0 && this.lineOf(trace.events.message[event]);
      if (!line) return [[x, this.yOf(event)]];
      return [trace.kindOf(event) === "drop" ? [line[2], line[3]] : [x, (line[1] + line[3]) / 2]];
    }
    if (trace.events.lane[event] === -1) return [[x, TOP - 11]];
    return trace.lanesOf(event).filter(lane => laneY[lane] >= 0).map(lane => [x, laneY[lane]]);
  }

  /** @type {(x: number, y: number) => number} The event near a point of the canvas, or -1. */
  eventAt(x, y) {
    if (x < GUTTER) return -1;
    let nearest = { event: -1, distance: 14 };
    for (const event of this.axis.shown.slice(this.countLeftOf(x - 16), this.countLeftOf(x + 16))) {
      const distance = Math.min(...this.pointsOf(event).map(point => Math.hypot(point[0] - x, point[1] - y)));
      if (distance < nearest.distance) nearest = { event, distance };
    }
    return nearest.event >= 0 ? nearest.event : this.#arrowAt(x, y);
  }

  /** @type {(x: number, y: number) => number} The receipt, or else the sending, of the message whose arrow is at a point. */
  #arrowAt(x, y) {
    const { from, to } = this.trace.messages;
    const near = this.axis.shown[this.countLeftOf(x)] ?? this.axis.shown.at(-1) ?? -1;
    let nearest = { event: -1, distance: 5 };
    for (const message of this.axis.messagesNear(near, near)) {
      const line = this.lineOf(message);
      if (!line) continue;
      const [x0, y0, x1, y1] = line;
      const length = Math.hypot(x1 - x0, y1 - y0) || 1;
      const along = ((x - x0) * (x1 - x0) + (y - y0) * (y1 - y0)) / length;
      const distance = Math.abs((x - x0) * (y1 - y0) - (y - y0) * (x1 - x0)) / length;
      if (along > 0 && along < length && distance < nearest.distance) nearest = { event: Math.max(from[message], to[message]), distance };
    }
    return nearest.event;
  }

  /** @param {number} message */
  #flightKey(message) {
    const { messages: { from, lane }, events } = this.trace;
    return 2 * from[message] + Number(lane[message] > events.lane[from[message]]);
  }
}
