// The state of a lane at an event, put together from the changes since its last boot. A model has one state for all lanes.
import { byEvent, countBefore, groupBy } from "./data.js";

/** @typedef {Map<number, number>} State From the text of a path to the text of its value. */

export class States {
  #trace;
  #changes;
  #eventsByOwner;
  /** @type {{events: number[], end: number, state: State} | undefined} Stepping forward goes on from the last answer. */
  #last;

  /** @param {import("./trace.js").Trace} trace */
  constructor(trace) {
    this.#trace = trace;
    this.#changes = byEvent(trace.data.changes);
    this.#eventsByOwner = groupBy(this.#changes.keys(), event => this.#ownerOf(event));
  }

  /**
   * @param {number} event
   * @returns {{before: State, after: State} | undefined} Nothing where no state is known.
   */
  around(event) {
    const events = this.#eventsByOwner.get(this.#ownerOf(event));
    if (!events || (!this.#changes.has(event) && this.#trace.events.lane[event] < 0)) return undefined;
    const before = this.#replay(events, countBefore(events, other => other < event));
    const after = new Map(before);
    this.#apply(after, event);
    return { before: this.#trace.kindOf(event) === "boot" ? new Map() : before, after };
  }

  /** @param {number} event */
  #ownerOf(event) {
    return this.#trace.kindOf(event) === "step" ? "model" : this.#trace.events.lane[event];
  }

  /** @type {(events: number[], end: number) => State} */
  #replay(events, end) {
    let start = Math.max(0, end - 1);
    while (start > 0 && this.#trace.kindOf(events[start]) !== "boot") start--;
    let state = new Map();
    if (this.#last?.events === events && this.#last.end >= start && this.#last.end <= end) {
      start = this.#last.end;
      state = this.#last.state;
    }
    for (let i = start; i < end; i++) this.#apply(state, events[i]);
    this.#last = { events, end, state };
    return new Map(state);
  }

  /** @type {(state: State, event: number) => void} */
  #apply(state, event) {
    const changes = this.#changes.get(event);
    if (!changes) return;
    if (this.#trace.kindOf(event) === "boot") state.clear();
    for (let i = 0; i < changes.length; i += 2) {
      if (changes[i + 1] < 0) state.delete(changes[i]);
      else state.set(changes[i], changes[i + 1]);
    }
  }
}
