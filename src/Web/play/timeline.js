// <run-events> names the events of a run under its slider. A click sends the event "jump".
import { button } from "../live/dom.js";

/** @typedef {import("../live/stage-types.js").EventFrame} EventFrame */

const GAP = 8;

export class RunEvents extends HTMLElement {
  /** @type {Map<string, {mark: HTMLElement, width: number}>} */
  #marks = new Map();

  /**
   * Faults get their names first, and then elections. An event whose name has no room is left out.
   * @param {EventFrame[]} events
   * @param {number} length The number of the last moment.
   */
  show(events, length) {
    const room = this.clientWidth;
    const before = this.#marks;
    /** @type {number[][]} */
    const taken = [];
    /** @param {EventFrame} event */
    const rank = ({ kind }) => ["election", "fault"].indexOf(kind);
    this.#marks = new Map();
    for (const event of room ? [...events].sort((one, other) => rank(other) - rank(one) || one.at - other.at) : []) {
      const key = `${event.at} ${event.text}`;
      const { mark, width } = before.get(key) ?? this.#add(event);
      const x = room * event.at / length;
      const left = Math.max(0, Math.min(x - width / 2, room - width));
      mark.hidden = taken.some(([from, to]) => left < to + GAP && from < left + width + GAP);
      if (!mark.hidden) taken.push([left, left + width]);
      mark.style.left = `${left}px`;
      mark.style.setProperty("--tick", `${x - left}px`);
      this.#marks.set(key, { mark, width });
      before.delete(key);
    }
    for (const { mark } of before.values()) mark.remove();
  }

  /** @param {EventFrame} event */
  #add({ at, kind, text }) {
    const mark = this.appendChild(button(text, () => this.dispatchEvent(new CustomEvent("jump", { detail: at })), { class: kind }));
    return { mark, width: mark.offsetWidth };
  }
}

customElements.define("run-events", RunEvents);
