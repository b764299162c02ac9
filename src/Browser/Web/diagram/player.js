// Steps through the shown events, by hand or on a timer.
import { button, make } from "../base/dom.js";
import { countBefore } from "./data.js";

const MIN_TICK_MILLIS = 33;

export class Player {
  button = button("▶ play", () => this.toggle(), { "name": "play", "aria-label": "Play", "title": "Play or pause (space)" });
  speed = make("select", { "name": "speed", "aria-label": "Events a second", "change": () => this.toggle(this.isPlaying) },
    [1, 2, 5, 20, 100].map(rate => make("option", { selected: rate === 5 }, rate)));
  #timer = 0;
  #scene;
  #choose;

  /**
   * @param {import("./scene.js").Scene} scene
   * @param {(event: number) => void} choose
   */
  constructor(scene, choose) {
    this.#scene = scene;
    this.#choose = choose;
  }

  get isPlaying() {
    return this.#timer !== 0;
  }

  /**
   * @param {1 | -1} direction
   * @param {(event: number) => boolean} isWanted
   * @returns {boolean} Whether there was such an event.
   */
  step(direction, isWanted = () => true) {
    const { chosen, axis: { shown } } = this.#scene;
    let index = direction > 0 ? countBefore(shown, event => event <= chosen) : countBefore(shown, event => chosen < 0 || event < chosen) - 1;
    while (index in shown && !isWanted(shown[index])) index += direction;
    if (index in shown) this.#choose(shown[index]);
    return index in shown;
  }

  /** @param {1 | -1} direction */
  stepOnLane(direction) {
    const { chosen, trace } = this.#scene;
    const lane = trace.events.lane[chosen] ?? -1;
    this.step(direction, event => trace.events.lane[event] === lane || trace.lanesOf(event).includes(lane));
  }

  /** @param {number} index Among the shown events; from the end if it is negative. */
  goTo(index) {
    this.#choose(this.#scene.axis.shown.at(index) ?? -1);
  }

  toggle(plays = !this.isPlaying) {
    clearInterval(this.#timer);
    this.#timer = plays ? this.#start() : 0;
    this.button.textContent = plays ? "⏸ pause" : "▶ play";
    this.button.setAttribute("aria-label", plays ? "Pause" : "Play");
  }

  #start() {
    if (this.#scene.chosen >= (this.#scene.axis.shown.at(-1) ?? 0)) this.#choose(-1);
    const rate = Number(this.speed.value);
    const tickMillis = Math.max(1000 / rate, MIN_TICK_MILLIS);
    let owed = 0;
    return setInterval(() => {
      for (owed += rate * tickMillis / 1000; owed >= 1; owed--) {
        if (!this.step(1)) this.toggle(false);
      }
    }, tickMillis);
  }
}
