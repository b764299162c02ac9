// <run-transport> plays, steps and goes back, along a time line with named events.
import { button, make, onEvent, say } from "../base/dom.js";
import { spelledOut } from "../stage/numbers.js";
import { RunEvents } from "./events.js";

const SPEEDS = { slow: 0.4, normal: 1, fast: 4, fastest: 1000 };

export class RunTransport extends HTMLElement {
  steps = make("div", { class: "joined" },
    button("Back", () => this.#step("back"), { "aria-keyshortcuts": "ArrowLeft" }),
    button("Step", () => this.#step("step"), { "aria-keyshortcuts": "ArrowRight" }));
  speed = make("select", { "aria-label": "Speed", "change": () => { this.#backend.playback.speed = Number(this.speed.value); } },
    Object.entries(SPEEDS).map(([name, value]) => make("option", { value, selected: value === 1 }, name)));
  #play = button("Play", () => this.#toggle(), { "class": "primary", "aria-keyshortcuts": "p" });
  #slider = make("input", { "type": "range", "min": 0, "max": 0, "aria-label": "The moment that is shown", "input": () => this.#slide() });
  #events = new RunEvents();
  #clock = make("span", { class: "clock" });
  /** @type {number | undefined} Where the slider is, while the back end has not got there yet. */
  #wanted;
  #backend;

  /** @param {import("./backend.js").Backend & {playback: import("./playback.js").Playback}} backend */
  constructor(backend) {
    super();
    this.#backend = backend;
    this.className = "head";
    this.append(this.#play, this.steps, this.speed, make("div", { class: "track" }, this.#slider, this.#events), this.#clock);
    backend.frames.add(frame => this.#show(frame));
    backend.ticks.add(() => {
      const { isPlaying, isWaiting } = backend.playback;
      say(this.#play, isPlaying ? "Pause" : "Play");
      this.classList.toggle("playing", isPlaying);
      this.classList.toggle("waiting", isWaiting);
    });
    onEvent(this.#events, "jump", ({ at }) => {
      this.#slider.valueAsNumber = at;
      this.#slide();
    });
  }

  /** @param {import("./backend.js").Frame} frame */
  #show({ events, play }) {
    if (!play) return;
    const numberName = this.#backend.scenario?.stage?.numberName;
    this.#events.show(events.map(event => ({ ...event, text: spelledOut(event.text, numberName) })), 0, play.length);
    this.#slider.max = String(play.length);
    if (this.#wanted === undefined) this.#slider.valueAsNumber = play.at;
    this.#slider.ariaValueText = play.name;
    say(this.#clock, play.name);
  }

  async #toggle() {
    const { playback, frame } = this.#backend;
    if (playback.isPlaying) return playback.pause();
    if (frame?.play?.ending) await this.#backend.tryTo({ do: "go", to: 0 });
    playback.play();
  }

  /** @param {"step" | "back"} direction */
  #step(direction) {
    this.#backend.pause();
    this.#backend.tryTo({ do: direction });
  }

  /** A drag asks for many moments. Only the last one that is wanted when the back end is free is shown. */
  async #slide() {
    const isBusy = this.#wanted !== undefined;
    this.#wanted = this.#slider.valueAsNumber;
    this.#backend.pause();
    if (isBusy) return;
    for (let shown = -1; shown !== this.#wanted;) {
      shown = this.#wanted;
      await this.#backend.tryTo({ do: "go", to: shown });
    }
    this.#wanted = undefined;
  }
}

customElements.define("run-transport", RunTransport);
