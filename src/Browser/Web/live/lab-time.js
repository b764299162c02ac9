// <lab-time> slows, pauses and steps real processes. The past cannot be entered, so an event on its time line opens the diagram there.
import { button, make, onEvent, say, update } from "../base/dom.js";
import { clock, millis } from "../base/words.js";
import { openDiagram } from "../run/diagram-dialog.js";
import { RunEvents } from "../run/events.js";

const MIN_SPAN = 30e6;
const SPEEDS = [
  { label: "Full speed", command: "resume", key: "r" },
  { label: "20× slower", command: "slow", factor: 20, key: "w" },
  { label: "100×", command: "slow", factor: 100 },
  { label: "Pause", command: "pause", key: "p" },
];

/** @type {(label: string, moments: string[]) => unknown} */
const optionsOf = (label, moments) => moments.length > 0 && make("optgroup", { label }, moments.map(moment => make("option", {}, moment)));

export class LabTime extends HTMLElement {
  #speeds = SPEEDS.map(({ label, command, factor, key }) => button(label, () => this.#steer(command, { factor }), { "aria-keyshortcuts": key }));
  #stops = make("select", { "aria-label": "Stop at the next", "change": () => this.#runToStop() });
  #controls = make("div", { "class": "buttons", "role": "group", "aria-label": "Time" },
    make("div", { class: "joined" }, this.#speeds), button("Step", () => this.#steer("step"), { "aria-keyshortcuts": "n" }), this.#stops);
  #events = new RunEvents();
  #clock = make("span", { class: "clock" });
  /** @type {Map<string, Set<string>>} By scenario, the kinds of highlights that it has had. */
  #seen = new Map();
  #lastSlow = 20;
  #lab;

  /** @param {import("./lab-backend.js").LabBackend} lab */
  constructor(lab) {
    super();
    this.#lab = lab;
    this.className = "head";
    this.append(this.#controls, this.#clock, this.#events);
    lab.frames.add(frame => this.#show(frame));
    onEvent(this.#events, "jump", ({ at, kind }) => openDiagram(lab, lab.scenario?.stage ? { at, isFault: kind === "fault" } : {}));
  }

  /** @type {(command: string, values?: import("../run/commands.js").Values) => void} */
  #steer(command, values) {
    this.#lab.commands.steer(command, values);
  }

  /** @param {import("../run/backend.js").Frame} frame */
  #show({ now, events, isProgram, isApplication }) {
    const { scenario, offers } = this.#lab;
    const { time, traits } = scenario ?? {};
    const current = time ? (time.slow ? "slow" : "pause") : "resume";
    const own = events.filter(event => !event.scenario || event.scenario === scenario?.name);
    this.#controls.hidden = Boolean(!traits || traits.keepsRealTime || offers.onlyWatches);
    this.#stops.hidden = Boolean(isProgram);
    this.#lastSlow = time?.slow ?? this.#lastSlow;
    for (const [i, { command, factor }] of SPEEDS.entries()) this.#speeds[i].ariaCurrent = String(command === current && factor === time?.slow);
    this.#events.inert = Boolean(isApplication);
    this.#events.show(own, Math.min(now - MIN_SPAN, ...own.map(event => event.at)), now);
    say(this.#clock, time ? `${time.slow ? `${time.slow} times slower` : "paused"} at ${millis(time.now)}` : clock(now));
    if (scenario) this.#showStops(scenario);
  }

  /** @param {import("../run/backend.js").ScenarioFrame} scenario */
  #showStops({ name, hasLeaders, traits, time, parts }) {
    const kinds = this.#seen.get(name) ?? new Set(hasLeaders ? ["election", "decision"] : []);
    this.#seen.set(name, kinds);
    for (const highlight of parts.flatMap(part => part.highlights)) kinds.add(highlight.kind);
    update(this.#stops, [name, ...kinds, time?.until], () => [
      make("option", { value: "", hidden: true }, time?.until ? `Stops at ${time.until}` : "Stop at the next…"),
      traits?.hasHighlights && optionsOf("highlight", kinds.size > 0 ? [...kinds] : ["highlight"]),
      optionsOf("message that is sent", traits?.messages ?? []),
    ]);
  }

  #runToStop() {
    this.#steer("until", { moment: this.#stops.value, slow: this.#lastSlow, timeout: "10m" });
    this.#stops.value = "";
    this.#stops.blur();
  }
}

customElements.define("lab-time", LabTime);
