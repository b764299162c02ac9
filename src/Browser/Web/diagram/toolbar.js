// The buttons above the lanes, and their keys.
import { button, make } from "../base/dom.js";
import { openHelp } from "./legend.js";

const ZOOM_STEP = 1.4;

export class Toolbar {
  position = make("output", { "class": "position hint", "aria-live": "polite" });
  /** @type {Map<string, () => unknown>} */
  keys = new Map();

  /**
   * @param {import("./scene.js").Scene} scene
   * @param {import("./view.js").View} view
   * @param {import("./player.js").Player} player
   * @param {import("./filters.js").Filters} filters
   */
  constructor(scene, view, player, filters) {
    this.keys.set(" ", () => player.toggle())
      .set("ArrowUp", () => player.stepOnLane(-1))
      .set("ArrowDown", () => player.stepOnLane(1))
      .set("h", () => player.step(1, event => scene.trace.highlights.has(event)))
      .set("f", () => filters.toggle());
    this.element = make("div", { "class": "buttons", "role": "toolbar", "aria-label": "Steps and view" },
      make("div", { class: "joined" },
        this.#action("|◀", "First event", ["Home"], () => player.goTo(0)),
        this.#action("◀", "Previous event", ["p", "ArrowLeft"], () => player.step(-1)),
        player.button,
        this.#action("▶", "Next event", ["n", "ArrowRight"], () => player.step(1)),
        this.#action("▶|", "Last event", ["End"], () => player.goTo(-1))),
      make("label", { class: "hint" }, "speed ", player.speed, "/s"),
      this.position,
      this.#switches(scene, view),
      make("div", { class: "joined" },
        this.#action("−", "Zoom out", ["-"], () => view.zoomTo(scene.zoom / ZOOM_STEP)),
        this.#action("all", "Show all", ["0"], () => view.zoomTo(view.fullZoom)),
        this.#action("+", "Zoom in", ["+", "="], () => view.zoomTo(scene.zoom * ZOOM_STEP))),
      filters.button,
      this.#action("?", "Help", ["?"], openHelp));
  }

  /** @type {(sign: string, name: string, keys: string[], act: () => unknown) => HTMLElement} */
  #action(sign, name, keys, act) {
    for (const key of keys) this.keys.set(key, act);
    return button(sign, act, { "aria-label": name, "title": `${name} (${keys[0]})` });
  }

  /** @type {(scene: import("./scene.js").Scene, view: import("./view.js").View) => HTMLElement[]} */
  #switches({ settings, trace }, view) {
    /** @type {(name: "byTime" | "collapsesIdle" | "shadesCausality", label: string, meaning: string, then: () => void) => HTMLElement} */
    const toggle = (name, label, meaning, then) => {
      const element = button(label, () => {
        settings[name] = !settings[name];
        element.setAttribute("aria-pressed", String(settings[name]));
        then();
      }, { name, "aria-pressed": String(settings[name]), "title": meaning });
      return element;
    };
    const causality = toggle("shadesCausality", "causality", "Shade the past, the future and what is concurrent (c)", () => view.draw());
    this.keys.set("c", () => causality.click());
    if (trace.countsSteps) return [causality];

    const idle = toggle("collapsesIdle", "collapse idle", "Compress stretches in which nothing happens (i)", () => view.rearrange());
    const axis = toggle("byTime", "time axis", "Time or order of events along the axis (t)", () => {
      if (idle.matches(":focus")) axis.focus();
      idle.toggleAttribute("disabled", !settings.byTime);
      view.rearrange();
    });
    idle.toggleAttribute("disabled", !settings.byTime);
    this.keys.set("i", () => idle.click()).set("t", () => axis.click());
    return [axis, idle, causality];
  }
}
