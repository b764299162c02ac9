// Which events and messages are shown, and where along the axis, before zooming and scrolling.
import { countBefore, NO_EFFECT } from "./data.js";

/**
 * @typedef {object} Settings
 * @property {boolean} byTime Otherwise events are evenly spaced.
 * @property {boolean} collapsesIdle
 * @property {boolean} shadesCausality
 * @property {Set<number>} hiddenNodes
 * @property {Set<number>} hiddenTypes
 */

export const IDLE_WIDTH = 60;
const MEDIAN_STEP = 9;
const MIN_STEP = 7;
const BUCKET_BITS = 7;

export class Axis {
  #trace;
  #settings;
  /** @type {number[][]} Messages by the stretches of events that they span, so that a frame looks at few. */
  #buckets;
  /** @type {number[]} */
  shown = [];
  /** @type {{x: number, micros: number}[]} The middles of the collapsed stretches. */
  idle = [];

  /**
   * @param {import("./trace.js").Trace} trace
   * @param {Settings} settings
   */
  constructor(trace, settings) {
    this.#trace = trace;
    this.#settings = settings;
    this.#buckets = this.#bucketMessages();
    this.x = new Float64Array(trace.count);
    this.nextOnLane = new Int32Array(trace.count).fill(-1);
    const lastOnLane = trace.data.lanes.map(() => -1);
    for (let event = 0; event < trace.count; event++) {
      if (!this.shows(event)) continue;
      this.shown.push(event);
      const lane = trace.events.lane[event];
      if (lane < 0) continue;
      if (lastOnLane[lane] >= 0) this.nextOnLane[lastOnLane[lane]] = event;
      lastOnLane[lane] = event;
    }
    if (settings.byTime) this.#placeByTime();
    else this.#placeInOrder();
    // A hidden event stands where the shown one before it does.
    for (let event = 1; event < trace.count; event++) this.x[event] ||= this.x[event - 1];
    this.length = Math.max(1, this.x.at(-1) ?? 0);
  }

  /** @param {number} event */
  shows(event) {
    const { events, messages } = this.#trace;
    if (this.#hides(events.lane[event]) || (this.#trace.isInNetwork(event) && this.#hides(events.peer[event]))) return false;
    return events.message[event] < 0 || !this.#settings.hiddenTypes.has(messages.type[events.message[event]]);
  }

  /** @type {(first: number, last: number) => Set<number>} Includes all that pass between two events. */
  messagesNear(first, last) {
    return new Set(this.#buckets.slice(first >> BUCKET_BITS, (last >> BUCKET_BITS) + 1).flat());
  }

  /** @param {number} message One that left between two events is placed in proportion. */
  xOfSending(message) {
    const { x, shown } = this;
    const { events: { at }, messages, countsSteps } = this.#trace;
    const turn = x[messages.from[message]];
    if (!this.#settings.byTime || countsSteps) return turn;
    const sent = messages.sent[message];
    const index = Math.min(shown.length - 1, countBefore(shown, event => at[event] < sent));
    const after = shown[index];
    const before = shown[Math.max(0, index - 1)];
    const part = at[after] > at[before] ? Math.min(1, Math.max(0, (sent - at[before]) / (at[after] - at[before]))) : 1;
    return Math.max(turn, x[before] + (x[after] - x[before]) * part);
  }

  /** @param {number} lane */
  #hides(lane) {
    return this.#settings.hiddenNodes.has(this.#trace.nodeOf(lane));
  }

  #placeInOrder() {
    const { x, shown } = this;
    const { events: { at }, data, countsSteps } = this.#trace;
    let step = 10;
    if (data.isExcerpt) step = data.source === "simulator" ? 44 : 28;
    for (let i = 1; i < shown.length; i++) {
      if (countsSteps) step = at[shown[i]] === at[shown[i - 1]] ? MIN_STEP : 16;
      x[shown[i]] = x[shown[i - 1]] + step;
    }
  }

  #placeByTime() {
    const { shown } = this;
    const { events: { at, lane }, data } = this.#trace;
    const waits = new Float64Array(shown.slice(1).map((event, i) => at[event] - at[shown[i]]).filter(wait => wait > 0)).sort();
    const scale = MEDIAN_STEP / (waits[waits.length >> 1] ?? 1);
    const freeFrom = new Float64Array(data.lanes.length + 1);
    let x = 0;
    let now = at[shown[0]];
    for (const event of shown) {
      const micros = Math.max(0, at[event] - now);
      const isIdle = this.#settings.collapsesIdle && micros * scale > IDLE_WIDTH;
      if (isIdle) this.idle.push({ x: x + IDLE_WIDTH / 2, micros });
      const row = Math.max(0, lane[event] + 1);
      x = Math.max(x + (isIdle ? IDLE_WIDTH : micros * scale), freeFrom[row]);
      now += micros;
      this.x[event] = x;
      freeFrom[row] = x + MIN_STEP;
    }
  }

  #bucketMessages() {
    const { events, messages: { from, to, lost, type, lane }, count } = this.#trace;
    /** @type {number[][]} */
    const buckets = Array.from({ length: (count >> BUCKET_BITS) + 1 }, () => []);
    for (let message = 0; message < from.length; message++) {
      if (lost[message] === NO_EFFECT || this.#settings.hiddenTypes.has(type[message])) continue;
      if (this.#hides(events.lane[from[message]]) || this.#hides(lane[message])) continue;
      const last = Math.max(from[message], to[message]) >> BUCKET_BITS;
      for (let bucket = from[message] >> BUCKET_BITS; bucket <= last; bucket++) buckets[bucket].push(message);
    }
    return buckets;
  }
}
