// A run as a space-time diagram: a lane for each role, time to the right, and an arrow for each message.
import { fill, make } from "../base/dom.js";
import { counted } from "../base/words.js";
import { Filters } from "./filters.js";
import { heading, violationBanner } from "./heading.js";
import { legend } from "./legend.js";
import { Panel } from "./panel.js";
import { Player } from "./player.js";
import { Scene } from "./scene.js";
import { Toolbar } from "./toolbar.js";
import { Trace } from "./trace.js";
import { View } from "./view.js";

/** It fills the box that it is put into, and draws once it has a size. Events are counted from 0, and -1 is none. */
export class SpaceTimeDiagram extends HTMLElement {
  /** @type {number | undefined} The page's age in milliseconds when the first frame had been shown. */
  openedAfter;
  #scene;
  #view;
  #panel;
  #player;
  #filters;
  #toolbar;
  #scrub = make("input", { "type": "range", "name": "scrub", "value": 0, "aria-label": "Scrub through the events" });
  #darkScheme = matchMedia("(prefers-color-scheme: dark)");
  #resize = () => this.#view.resize();
  #sizes = new ResizeObserver(this.#resize);

  /**
   * @param {import("./data.js").DiagramData} data It is not changed.
   * @param {(event: number) => void} [onClick] With it, the diagram is only its lanes, and its page says which event is chosen.
   */
  constructor(data, onClick) {
    super();
    const trace = new Trace(data);
    const scene = new Scene(trace);
    const jump = () => trace.mainEvent >= 0 && this.choose(trace.mainEvent, true);
    this.#scene = scene;
    this.#view = new View(scene, onClick ?? (event => this.choose(event)));
    this.#panel = new Panel(scene, event => this.choose(event, true));
    this.#player = new Player(scene, event => this.choose(event));
    this.#filters = new Filters(scene, () => this.#view.rearrange());
    this.#toolbar = new Toolbar(scene, this.#view, this.#player, this.#filters);
    this.#toolbar.keys.set("j", jump);
    fill(this.#scrub, { max: Math.max(0, trace.count - 1), input: () => this.choose(this.#scrub.valueAsNumber, true) });
    if (onClick) {
      this.append(make("div", { class: "middle" }, this.#view.element));
      return;
    }
    fill(this, { tabindex: -1 }, heading(scene), violationBanner(data, jump), this.#toolbar.element, this.#filters.element,
      make("div", { class: "middle" }, this.#view.element, this.#panel.element), this.#view.overview.element, this.#scrub, legend(scene));
    this.addEventListener("keydown", event => this.#onKey(event));
    this.choose(trace.mainEvent);
  }

  connectedCallback() {
    this.#sizes.observe(this.#view.element);
    this.#darkScheme.addEventListener("change", this.#resize);
    requestAnimationFrame(() => requestAnimationFrame(() => {
      this.openedAfter ??= performance.now();
    }));
  }

  disconnectedCallback() {
    this.#sizes.disconnect();
    this.#darkScheme.removeEventListener("change", this.#resize);
    this.#player.toggle(false);
  }

  get count() { return this.#scene.trace.count; }
  get chosen() { return this.#scene.chosen; }
  get shown() { return this.#scene.axis.shown.length; }
  get zoom() { return this.#scene.zoom; }
  get playing() { return this.#player.isPlaying; }
  get frames() { return [...this.#view.frames]; }

  /** @param {number} event */
  choose(event, centres = false) {
    const { trace, words } = this.#scene;
    const hadFocus = this.contains(document.activeElement);
    const isEvent = event >= 0;
    this.#scene.chosen = event;
    this.#scene.relations = isEvent ? trace.relationsTo(event) : undefined;
    if (isEvent) {
      this.#view.reveal(event, centres);
      this.#scrub.valueAsNumber = event;
    }
    this.#scrub.setAttribute("aria-valuetext", isEvent ? `event ${event + 1}: ${words.placeAndSentence(event)}` : "no event");
    this.#toolbar.position.textContent = isEvent ? words.position(event) : counted(trace.count, "event");
    this.#panel.show();
    this.#view.requestFrame();
    // The keys must go on working after the panel has replaced the link that was clicked.
    if (hadFocus && !this.contains(document.activeElement)) this.focus({ preventScroll: true });
  }

  /** @param {number} number As a user knows it: from lab replay for a simulated run, and otherwise counted from 1. */
  chooseNumbered(number) { this.choose(this.#scene.trace.eventNumbered(number), true); }

  /** @param {number} event It is concurrent with the chosen one (0), before it (1), after it (2), or the chosen one (3). */
  mark(event) { return this.#scene.relations?.[event] ?? -1; }

  /** @param {number} event */
  kind(event) { return this.#scene.trace.kindOf(event); }

  /** @param {number} event */
  lane(event) { return this.#scene.trace.laneName(this.#scene.trace.events.lane[event]); }

  /** @param {number} event */
  sentence(event) { return this.#scene.words.sentence(event); }

  /** @param {number} event */
  labels(event) { return this.#scene.words.labels(event); }

  /** @param {number} event Its point is in the coordinates of the window. */
  pointOf(event) {
    const [[x, y]] = this.#scene.pointsOf(event);
    const { left, top } = this.#view.canvas.getBoundingClientRect();
    return { x: left + x, y: top + y };
  }

  /** @returns {number} How many milliseconds it took. */
  draw() { return this.#view.draw(); }

  /** The stretch that is in sight. */
  toSvg() { return this.#view.toSvg(); }

  /** @param {KeyboardEvent} event */
  #onKey(event) {
    const act = this.#actionOf(event.key, /** @type {Element} */ (event.target));
    if (!act || event.ctrlKey || event.metaKey || event.altKey) return;
    event.preventDefault();
    event.stopPropagation();
    act();
  }

  /** @type {(key: string, target: Element) => (() => unknown) | undefined} None if the key belongs to a control or to a dialog. */
  #actionOf(key, target) {
    if (key === "Escape" && this.#filters.isOpen) return () => this.#filters.toggle();
    if (key === "Escape") return this.closest("dialog") ? undefined : () => this.choose(-1);
    if (target.closest(".filters, select, summary") || (key === " " && target.matches("button, [type=checkbox]"))) return undefined;
    if (key.startsWith("Arrow") && target.closest("figure-tabs") && target.scrollWidth > target.clientWidth) return undefined;
    return this.#toolbar.keys.get(key);
  }
}

customElements.define("space-time-diagram", SpaceTimeDiagram);
