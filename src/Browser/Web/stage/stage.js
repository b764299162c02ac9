// <actor-stage> draws actors and the messages between them. It knows no back end and no page, so a page can have several.
// It sends the events "actor", "message" and "sever" when the reader clicks or drags.
import { calm, draw, make, put, update } from "../base/dom.js";
import { fillCard, logWindowOf } from "./card.js";
import { around, Floor, overlap, pathOf } from "./geometry.js";
import { addKnife } from "./knife.js";
import { arrange, densityOf, shapeOf } from "./layout.js";
import { Messages } from "./messages.js";

/**
 * @typedef {import("./view.js").View} View
 * @typedef {import("./view.js").Actor} Actor
 * @typedef {import("./geometry.js").Size} Size
 * @typedef {Pick<import("../run/backend.js").Time, "now" | "slow" | "timers"> & {flights: import("./messages.js").Flight[], horizon?: number}} Motion
 *   With `slow`, the stage moves on by itself, for `horizon` milliseconds at most.
 */

const USUAL_HORIZON_MS = 500;

/** @param {string} id */
const arrowhead = id => draw("marker", { id, viewBox: "0 0 8 8", refX: 8, refY: 4, markerWidth: 6, markerHeight: 6, orient: "auto" },
  draw("path", { d: "M0 0L8 4L0 8z" }));

export class ActorStage extends HTMLElement {
  #scene = make("div", { class: "scene" });
  #cast = make("div", { class: "cast" });
  #outlines = draw("g");
  #labels = make("div");
  #messages = new Messages();
  #resizes = new ResizeObserver(() => {
    this.#width = this.clientWidth;
    requestAnimationFrame(() => this.#draw());
  });
  #floor = new Floor(0, 0, []);
  /** @type {Map<string, HTMLElement>} By address. */
  #cards = new Map();
  /** @type {(Size & Actor)[]} */
  #placed = [];
  /** @type {Map<string, import("./geometry.js").Curve>} */
  #routes = new Map();
  /** @type {View | undefined} */
  #view;
  /** @type {Motion} */
  #motion = { now: 0, flights: [], timers: [] };
  /** @type {string[]} */
  #kinds = [];
  #isByNode = false;
  #isStale = false;
  #width = 0;
  #shownAt = 0;
  #animation = 0;

  connectedCallback() {
    this.#resizes.observe(this);
    if (this.#scene.isConnected) return;
    const knife = addKnife(this.#scene, () => this.#placed.filter(actor => actor.isMain));
    const id = `arrowhead-${Math.random()}`; // a browser draws no marker that lies in another, hidden stage
    for (const arrows of [this.#outlines, this.#messages.wires]) arrows.setAttribute("marker-end", `url(#${id})`);
    const wires = draw("svg", { "aria-hidden": "true" }, arrowhead(id), this.#outlines, this.#messages.wires, knife);
    put(this.#scene, wires, this.#cast, this.#labels, this.#messages.pills);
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

  /**
   * @param {View} view
   * @param {Motion} motion
   * @param {string[]} kinds The names of all messages of the scenario.
   */
  show(view, motion, kinds) {
    this.#view = view;
    this.#kinds = kinds;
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
    const logWindow = logWindowOf(view.actors);
    const shape = this.#isByNode ? "nodes" : shapeOf(view, this.#width);
    this.#cast.className = `cast ${densityOf(view, this.#width)}`;
    update(this.#cast, [shape, view.sides, view.roles, view.actors.map(actor => actor.address)],
      () => arrange(view, shape, actor => this.#cardOf(actor)));
    for (const actor of view.actors) fillCard(this.#cardOf(actor), actor, logWindow);
    this.#measure(view);
    this.#outline(view);
    this.#messages.show(this.#motion.flights, this.#kinds, (from, to) => this.#route(from, to));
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
    function sizeOf(element) {
      const { x, y, width, height } = element.getBoundingClientRect();
      return { x: x - scene.x + width / 2, y: y - scene.y + height / 2, width, height };
    }
    this.#placed = actors.map(actor => ({ ...actor, ...sizeOf(this.#cardOf(actor)) }));
    this.#floor = new Floor(scene.width, scene.height, [...this.#placed, ...[...this.querySelectorAll(".divide span")].map(sizeOf)]);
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
    if (receiver && !this.#routes.has(link)) this.#routes.set(link, this.#floor.route(this.#find(from) ?? receiver, receiver));
    return this.#routes.get(link);
  }

  /** @param {View} view */
  #outline({ groups, cuts }) {
    const broken = cuts.map(cut => cut.split(">")).map(([from, to]) => this.#route(from, to));
    put(this.#outlines, broken.map(curve => curve && draw("path", { class: "bad lost", d: pathOf(curve) })));
    put(this.#labels);
    for (const [depth, { label, ink, members }] of groups.entries()) {
      const inside = this.#placed.filter(actor => members.includes(actor.address));
      if (inside.length === 0) continue;
      const hasStrangers = this.#placed.some(actor => !inside.includes(actor) && overlap(actor, around(inside, 0)));
      const boxes = (hasStrangers ? inside.map(actor => [actor]) : [inside]).map(together => around(together, 7 + 6 * depth));
      this.#outlines.append(...boxes.map(({ x, y, width, height }) =>
        draw("rect", { class: ink, x: x - width / 2, y: y - height / 2, width, height, rx: 14 })));
      const text = this.#labels.appendChild(make("b", { class: `outline ${ink}` }, label));
      const edges = boxes.flatMap(({ x, y, height }) => [-1, 1].map(sign => ({ x, y: y + sign * (height + text.offsetHeight) / 2 })));
      const place = this.#floor.take(edges, { width: text.offsetWidth, height: text.offsetHeight });
      if (place) text.style.translate = `calc(${place.x}px - 50%) calc(${place.y}px - 50%)`;
      else text.remove();
    }
  }

  #move() {
    const { now, slow, timers, horizon = USUAL_HORIZON_MS } = this.#motion;
    const passed = Math.min(performance.now() - this.#shownAt, horizon);
    const time = now + (slow ? passed * 1000 / slow : 0);
    this.#messages.place(time, this.#floor.copy());
    for (const actor of this.#placed) {
      const timer = timers.find(armed => armed.role === actor.address);
      const card = this.#cardOf(actor);
      card.title = timer ? `The bar is its timer “${timer.name}”.` : "";
      card.style.setProperty("--timer", String(timer ? Math.min(1, Math.max(0, (timer.due - time) / (timer.length || 1))) : 0));
    }
    cancelAnimationFrame(this.#animation);
    if (slow && passed < horizon && !calm.matches) this.#animation = requestAnimationFrame(() => this.#move());
  }
}

customElements.define("actor-stage", ActorStage);
