// <run-events> names the events of a run along its time line. A click sends the event "jump".
import { button } from "../base/dom.js";

/** @typedef {import("./frames.js").EventFrame} EventFrame */

const GAP = 8;

export class RunEvents extends HTMLElement {
  /** @type {Map<string, {mark: HTMLElement, width: number}>} */
  #marks = new Map();
  /** @type {{events: EventFrame[], from: number, to: number}} */
  #shown = { events: [], from: 0, to: 0 };
  #room = 0;
  #resizes = new ResizeObserver(() => {
    this.#room = this.clientWidth;
    this.#marks.clear();
    this.replaceChildren();
    this.#draw();
  });

  connectedCallback() {
    this.#resizes.observe(this);
  }

  disconnectedCallback() {
    this.#resizes.disconnect();
  }

  /** @type {(events: EventFrame[], from: number, to: number) => void} With the moments at its two ends. */
  show(events, from, to) {
    this.#shown = { events, from, to };
    this.#draw();
  }

  /** Faults get their names first, and then elections. An event whose name has no room is left out. */
  #draw() {
    const { events, from, to } = this.#shown;
    const room = this.#room;
    const before = this.#marks;
    /** @type {number[][]} */
    const taken = [];
    /** @param {EventFrame} event */
    const rank = ({ kind }) => ["election", "fault"].indexOf(kind);
    this.#marks = new Map();
    for (const event of room ? [...events].sort((one, other) => rank(other) - rank(one) || one.at - other.at) : []) {
      const key = `${event.at} ${event.text}`;
      if (this.#marks.has(key)) continue;
      const { mark, width } = before.get(key) ?? this.#add(event);
      const x = room * (event.at - from) / (to - from);
      const left = Math.max(0, Math.min(x - width / 2, room - width));
      mark.hidden = taken.some(([start, end]) => left < end + GAP && start < left + width + GAP);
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
    const mark = this.appendChild(button(text, () => this.dispatchEvent(new CustomEvent("jump", { detail: { at, kind } })), { class: kind }));
    return { mark, width: mark.offsetWidth };
  }
}

customElements.define("run-events", RunEvents);
