// <actor-stage> draws actors and the messages between them. It knows no back end and no page, so a page can have several.
// It sends the events "actor", "message", "message-menu", "take", "sever" and "heal" when the reader clicks or drags.
import { calm, draw, make, put, update } from "../base/dom.js";
import { drawActor } from "./actor.js";
import { Forks } from "./forks.js";
import { around, Floor } from "./geometry.js";
import { inksOf } from "./inks.js";
import { addKnife } from "./knife.js";
import { arrange, shapeOf, sizesFor } from "./layout.js";
import { logWindowOf } from "./log.js";
import { shrinkToFit, sizeIn } from "./measure.js";
import { arrowhead, Messages } from "./messages.js";
import { outcomesOf } from "./outcomes.js";
import { Overlay } from "./overlay.js";

/**
 * @typedef {import("./view.js").View} View
 * @typedef {import("./view.js").Actor} Actor
 * @typedef {import("./geometry.js").Size} Size
 * @typedef {import("./overlay.js").Placed} Placed
 * @typedef {Pick<import("../run/backend.js").Time, "now" | "slow" | "timers"> & {flights: import("./messages.js").Flight[], horizon?: number}} Motion
 *   With `slow`, the stage moves on by itself, for `horizon` milliseconds at most.
 */

const USUAL_HORIZON_MS = 500;
/** In pixels. Arrows end outside the arc of a timer. */
const AROUND_SHAPE = 9;

/** @type {(actor: Placed, other: Placed) => Size} An arrow ends at the shape, or at the words if it would cross those. */
function endOf(actor, other) {
  const hasWordsAtRight = actor.whole.x > actor.x + AROUND_SHAPE;
  const [right, down] = [other.x - actor.x, other.y - actor.y];
  const crossesWords = hasWordsAtRight ? right > Math.abs(down) : down > Math.abs(right);
  return crossesWords ? actor.whole : actor;
}

export class ActorStage extends HTMLElement {
  /** Whether a click on a partition ends it. */
  canHeal = false;
  #scene = make("div", { class: "scene" });
  #cast = make("div", { class: "cast" });
  #forks = new Forks();
  #outcomes = make("div", { class: "outcomes" });
  #overlay = new Overlay();
  #messages = new Messages();
  #resizes = new ResizeObserver(() => {
    this.#width = this.clientWidth;
    this.#sizes = [];
    requestAnimationFrame(() => this.#draw());
  });
  /** With all that a label must not cover. */
  #floor = new Floor(0, 0, []);
  /** With all that an arrow should not pass under. */
  #obstacles = new Floor(0, 0, []);
  /** @type {Map<string, HTMLElement>} By address. */
  #cards = new Map();
  /** @type {Placed[]} */
  #placed = [];
  /** @type {Map<string, import("./geometry.js").Curve>} */
  #routes = new Map();
  /** @type {View | undefined} */
  #view;
  /** @type {Motion} */
  #motion = { now: 0, flights: [], timers: [] };
  /** @type {string[]} The size of the actors, and the smaller ones. They grow again only in another arrangement, so they do not flicker. */
  #sizes = [];
  #showsFields = false;
  #isByNode = false;
  #isStale = false;
  #width = 0;
  #shownAt = 0;
  #animation = 0;

  connectedCallback() {
    this.#resizes.observe(this);
    if (this.#scene.isConnected) return;
    const knife = addKnife(this.#scene, () => this.#placed.filter(actor => actor.isMain));
    const id = `arrowhead-${Math.random()}`;
    for (const arrows of [this.#overlay.lines, this.#messages.wires]) arrows.setAttribute("marker-end", `url(#${id})`);
    const wires = draw("svg", { "aria-hidden": "true" }, arrowhead(id), this.#overlay.lines, this.#messages.wires, knife);
    put(this.#scene, wires, this.#cast, this.#overlay.labels, this.#messages.pills);
    this.append(this.#scene);
  }

  disconnectedCallback() {
    this.#resizes.disconnect();
  }

  /** @param {boolean} value */
  set isByNode(value) {
    this.#isByNode = value;
    this.#draw();
  }

  /** @param {boolean} value Whether an actor shows its fields even if it has a face. */
  set showsFields(value) {
    this.#showsFields = value;
    this.#sizes = [];
    this.#draw();
  }

  /**
   * @param {View} view
   * @param {Motion} motion
   */
  show(view, motion) {
    this.#view = view;
    this.#motion = motion;
    this.#shownAt = performance.now();
    this.#isStale = true;
    queueMicrotask(() => this.#draw()); // It measures the page, so it lets the other views change first.
  }

  /** @param {{now: number, slow?: number}} clock The same actors and messages, at another time or speed. */
  setClock({ now, slow }) {
    this.#motion = { ...this.#motion, now, slow };
    this.#shownAt = performance.now();
    if (!this.#isStale) this.#move();
  }

  #draw() {
    const view = this.#view;
    this.#isStale = false;
    this.#width ||= this.clientWidth;
    if (!view || !this.#width) return;
    const shape = this.#isByNode ? "nodes" : shapeOf(view, this.#width);
    const style = { logWindow: logWindowOf(view.actors, shape, this.#width), showsFields: this.#showsFields };
    const heal = this.canHeal ? () => this.dispatchEvent(new CustomEvent("heal", { bubbles: true })) : undefined;
    const [hasForks, hasOutcomes] = [view.actors.some(actor => actor.branch), Boolean(view.outcomes)];
    update(this.#cast, [shape, view.sides, view.roles, view.actors.map(actor => actor.address), this.canHeal, hasForks, hasOutcomes], () => {
      this.#sizes = [];
      return [hasForks && this.#forks.element, arrange(view, shape, actor => this.#cardOf(actor), heal), hasOutcomes && this.#outcomes];
    });
    this.#forks.show(view.actors, this.#width);
    update(this.#outcomes, view.outcomes, () => view.outcomes && outcomesOf(view.outcomes));
    for (const actor of view.actors) drawActor(this.#cardOf(actor), actor, style);
    this.#sizes = shrinkToFit(this, this.#cast, this.#sizes.length > 0 ? this.#sizes : sizesFor(view, this.#width));
    this.#measure(view);
    /** @type {(from: string, to: string) => import("./geometry.js").Curve | undefined} */
    const route = (from, to) => this.#route(from, to);
    this.#overlay.show(view, this.#placed, this.#floor, route);
    this.#messages.numberName = view.numberName;
    this.#messages.show(this.#motion.flights, inksOf(view.actors), route);
    this.#move();
  }

  /**
   * @param {Actor} actor
   * @returns {HTMLElement}
   */
  #cardOf({ address, node }) {
    const click = () => card.dispatchEvent(new CustomEvent("actor", { bubbles: true, detail: address }));
    /** @type {HTMLElement} */
    const card = this.#cards.get(address) ?? make("button", { "data-actor": address, "data-node": node, click });
    this.#cards.set(address, card);
    return card;
  }

  /** @param {View} view */
  #measure({ actors }) {
    const scene = this.#scene.getBoundingClientRect();
    /** @param {Element} element */
    const sizeOf = element => sizeIn(element, scene);
    /** @param {string} selector */
    const sizesOf = selector => [...this.#cast.querySelectorAll(selector)].map(sizeOf);
    this.#placed = actors.map(actor => {
      const [body, label] = [...this.#cardOf(actor).children].map(sizeOf);
      const shape = around([body], AROUND_SHAPE);
      return { ...actor, ...shape, whole: around([shape, label], 0) };
    });
    this.#obstacles = new Floor(scene.width, scene.height, [...this.#placed, ...sizesOf(".log, .logged .label, .forks")]);
    this.#floor = new Floor(scene.width, scene.height, sizesOf(".body, .mark, .label, .log, .divide > *, .block, .tips, .outcomes > *"));
    this.#routes.clear();
  }

  /** @param {string} address Or the name of a node. */
  #find(address) {
    return this.#placed.find(actor => actor.address === address)
      ?? this.#placed.find(actor => actor.isMain && actor.node === address.split("/")[0]);
  }

  /**
   * @param {string} from What no actor has sent circles at its receiver.
   * @param {string} to
   */
  #route(from, to) {
    const link = `${from}>${to}`;
    const receiver = this.#find(to);
    if (receiver && !this.#routes.has(link)) {
      const sender = this.#find(from) ?? receiver;
      this.#routes.set(link, this.#obstacles.route(endOf(sender, receiver), endOf(receiver, sender)));
    }
    return this.#routes.get(link);
  }

  #move() {
    const { now, slow, timers, horizon = USUAL_HORIZON_MS } = this.#motion;
    const passed = Math.min(performance.now() - this.#shownAt, horizon);
    const time = now + (slow ? passed * 1000 / slow : 0);
    this.#messages.place(time, this.#floor.copy());
    for (const actor of this.#placed) {
      const timer = timers.find(armed => armed.role === actor.address);
      const card = this.#cardOf(actor);
      card.title = timer ? `The arc is its timer “${timer.name}”.` : "";
      const left = timer ? Math.min(1, Math.max(0, (timer.due - time) / (timer.length || 1))) : 0;
      /** @type {HTMLElement} */ (card.firstElementChild).style.setProperty("--timer", String(left));
    }
    cancelAnimationFrame(this.#animation);
    if (slow && passed < horizon && !calm.matches) this.#animation = requestAnimationFrame(() => this.#move());
  }
}

customElements.define("actor-stage", ActorStage);
