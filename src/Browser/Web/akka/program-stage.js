// <program-stage> draws a program's actors inside their nodes and under their parents, and the messages between them.
// It raises "member", "zoom", "open-actor", "message", "sever" and "heal".
import { button, calm, draw, make, put, update } from "../base/dom.js";
import { around, Floor } from "../stage/geometry.js";
import { addKnife } from "../stage/knife.js";
import { divideOf } from "../stage/layout.js";
import { shrinkToFit, sizeIn } from "../stage/measure.js";
import { arrowhead, Messages } from "../stage/messages.js";
import { discIn, discOf } from "./glance.js";
import { standingOf } from "./node-card.js";
import { drawProgramActor } from "./program-card.js";

/**
 * @typedef {import("../run/frames.js").ShownActor} ShownActor
 * @typedef {import("../run/frames.js").ShownHop} ShownHop
 * @typedef {import("../stage/geometry.js").Size} Size
 * @typedef {{nodes: import("../run/frames.js").AkkaNode[], sides: string[][], actors: ShownActor[], hops: ShownHop[], open?: number,
 *   columns?: ShownActor[][]}} Scene With columns it is plain: no nodes are drawn or named, and messages travel all the way.
 */

/** The classes that size the actors, the largest first. A bare stage leaves out those that its step or request does not speak of. */
const SIZES = { usual: ["large", "medium", "small"], ofStory: ["large", "medium", "medium bare", "small bare flat", "small bare"] };
/** In milliseconds of the reader's time. A real hop takes too little time to be seen, so those of a chain are played one after another. */
const HOP_MS = 520;
const BETWEEN_HOPS_MS = 190;
/** @type {Record<ShownHop["standing"], {ink: string, rest: number}>} The rest is how far along its way a message stays. */
const LOOKS = {
  delivered: { ink: "dim", rest: 0.55 }, current: { ink: "blue", rest: 0.6 }, inFlight: { ink: "teal", rest: 0.4 },
  held: { ink: "warn", rest: 0.6 }, lost: { ink: "bad lost", rest: 0.5 },
};
/** @type {(hop: ShownHop) => string} Held messages are often alike but for their receivers. */
const labelOf = ({ standing, to, label }) => standing === "held" ? `to ${to.split("/")[0]}: ${label}` : label;

export class ProgramStage extends HTMLElement {
  /** Whether a click on a partition ends it. */
  canHeal = false;
  /** Whether a node offers to be looked at alone. */
  canZoom = true;
  #cast = make("div", { class: "cast" });
  #scene = make("div", { class: "scene" });
  #messages = new Messages();
  /** @type {Map<number, HTMLElement>} */
  #cards = new Map();
  /** @type {Map<string, HTMLElement>} */
  #heads = new Map();
  /** @type {Map<number, number>} By hop, when it sets off on the stage. */
  #departures = new Map();
  /** @type {Set<number>} The hops that were last shown as held. */
  #held = new Set();
  #floor = new Floor(0, 0, []);
  /** @type {Scene | undefined} */
  #shown;
  /** @type {string[]} The present size and the smaller ones. */
  #sizes = [];
  #fittedFor = "";
  #animation = 0;

  constructor() {
    super();
    const id = `arrowhead-${Math.random()}`;
    this.#messages.wires.setAttribute("marker-end", `url(#${id})`);
    const knife = addKnife(this.#scene, () => [...this.#heads].map(([node, head]) => ({ node, ...this.#sizeOf(head.parentElement ?? head) })));
    put(this.#scene, this.#cast, draw("svg", { "aria-hidden": "true" }, arrowhead(id), this.#messages.wires, knife), this.#messages.pills);
    this.append(this.#scene);
    new ResizeObserver(() => requestAnimationFrame(() => this.#draw())).observe(this);
  }

  /** @param {Scene} scene */
  show(scene) {
    this.#shown = scene;
    queueMicrotask(() => this.#draw()); // It measures the page, so it lets the other views change first.
  }

  #draw() {
    if (!this.#shown || this.clientWidth === 0) return;
    const { nodes, sides, actors, hops, open, columns } = this.#shown;
    this.#cards = new Map(actors.map(({ id }) => [id, this.#cards.get(id) ?? this.#newCard(id)]));
    this.#heads = new Map(nodes.map(({ name }) => [name, this.#heads.get(name) ?? make("div", { class: "top" })]));
    for (const actor of actors) drawProgramActor(/** @type {HTMLElement} */ (this.#cards.get(actor.id)), actor, actor.id === open);
    for (const node of nodes) this.#drawHead(node, nodes.length > 1);
    const shownSides = sides.map(side => side.filter(name => this.#heads.has(name))).filter(side => side.length > 0);
    update(this.#cast, [shownSides, this.canHeal, actors.map(({ id, parent }) => [id, parent])],
      () => columns?.map(column => this.#columnOf(column)) ?? this.#arrange(shownSides, actors));
    this.#fit(actors.some(actor => actor.isAside) ? SIZES.ofStory : SIZES.usual, shownSides);
    this.#showHops(hops);
  }

  /** @param {number} id */
  #newCard(id) {
    const card = button("", () => card.dispatchEvent(new CustomEvent("open-actor", { bubbles: true, detail: id })), { "data-actor": id });
    return card;
  }

  /** @type {(node: import("../run/frames.js").AkkaNode, hasOthers: boolean) => void} */
  #drawHead(node, hasOthers) {
    const head = /** @type {HTMLElement} */ (this.#heads.get(node.name));
    const [disc, { text, tone }] = [discIn(node), standingOf(node)];
    /** @param {string} type */
    const raise = type => head.firstChild?.dispatchEvent(new CustomEvent(type, { bubbles: true, detail: node.name }));
    update(head, [disc, text, hasOthers], () => [
      button([discOf(disc), make("span", { class: tone }, text)], () => raise("member"), { class: "name" }),
      hasOthers && this.canZoom && button("Look inside", () => raise("zoom"), { "class": "zoom", "aria-label": `Look inside ${node.name}` }),
    ]);
  }

  /** @param {ShownActor[]} column */
  #columnOf(column) {
    return make("div", { "class": "residents", "data-node": column[0].node }, column.map(({ id }) => this.#cards.get(id)));
  }

  /** @type {(sides: string[][], actors: ShownActor[]) => unknown} */
  #arrange(sides, actors) {
    const heal = this.canHeal ? () => this.dispatchEvent(new CustomEvent("heal", { bubbles: true })) : undefined;
    /** @type {(actor: ShownActor) => unknown} */
    const familyOf = ({ id }) => {
      const children = actors.filter(actor => actor.parent === id);
      const card = this.#cards.get(id);
      return children.length === 0 ? card : make("div", { class: "family" }, card, make("div", { class: "children" }, children.map(familyOf)));
    };
    /** @param {string} name */
    const nodeOf = name => {
      const tops = actors.filter(({ node, parent }) => node === name && parent === 0);
      const isOuter = (/** @type {ShownActor} */ { kind }) => kind === "code" || kind === "journal";
      // With several nodes, those two stand in a row of their own, so that each node has its actors in the same places.
      const outer = this.#heads.size > 1 ? tops.filter(isOuter) : [];
      return make("div", { "class": "node", "data-node": name }, this.#heads.get(name), make("div", { class: "residents" },
        tops.filter(actor => !outer.includes(actor)).map(familyOf), this.#heads.size > 1 && make("div", { class: "outer" }, outer.map(familyOf))));
    };
    return sides.map((names, place) => {
      const side = make("div", { "class": "side", "data-nodes": names.join() }, names.map(nodeOf));
      side.style.setProperty("--nodes", String(names.length));
      return [place > 0 && divideOf(heal), side];
    });
  }

  /** @type {(sizes: string[], sides: string[][]) => void} Actors grow again only when their room changes, so they do not flicker. */
  #fit(sizes, sides) {
    const room = JSON.stringify([this.offsetWidth, this.offsetHeight, sizes, sides]);
    if (room !== this.#fittedFor) this.#sizes = sizes.slice(this.clientWidth < 520 ? -1 : 0);
    this.#fittedFor = room;
    this.#sizes = shrinkToFit(this, this.#cast, this.#sizes);
  }

  /** @type {(element: Element) => Size} */
  #sizeOf(element) {
    return sizeIn(element, this.#scene.getBoundingClientRect());
  }

  /** @param {ShownHop[]} hops */
  #showHops(hops) {
    const { width, height } = this.#scene.getBoundingClientRect();
    /** @param {string} selector */
    const sizesOf = selector => [...this.#cast.querySelectorAll(selector)].map(element => this.#sizeOf(element)).filter(size => size.width > 0);
    const obstacles = new Floor(width, height, sizesOf(".residents :is(.body, .label > *)"));
    this.#floor = new Floor(width, height, sizesOf(".actor :is(.body, .label > *), .top > *, .divide > *"));
    /** @type {Map<string, Size | undefined>} */
    const ends = new Map();
    /** @param {string} address */
    const endOf = address => {
      if (!ends.has(address)) {
        const [node, id] = address.split("/");
        const body = [this.#cards.get(Number(id)), this.#heads.get(node)].map(card => card?.querySelector(".body")).find(found => found?.clientWidth);
        ends.set(address, body ? around([this.#sizeOf(body)], 4) : undefined);
      }
      return ends.get(address) ?? this.#edgeToward(address, width, height);
    };
    this.#messages.show(this.#flightsOf(hops), new Map(), (from, to) => {
      const isInView = [from, to].some(address => this.#heads.has(address.split("/")[0]));
      return isInView ? obstacles.route(endOf(from), endOf(to), { isCrowded: true }) : undefined;
    });
    this.#move();
  }

  /** @type {(address: string, width: number, height: number) => Size} A node that is not shown lies beyond the edge of the stage. */
  #edgeToward(address, width, height) {
    const [shown = ""] = this.#heads.keys();
    return { x: address < shown ? 0 : width, y: height / 2, width: 2, height: 2 };
  }

  /** @type {(hops: ShownHop[]) => import("../stage/messages.js").Flight[]} */
  #flightsOf(hops) {
    const firstOrder = Math.min(...hops.filter(({ id }) => !this.#departures.has(id)).map(hop => hop.order));
    const now = calm.matches ? -Infinity : performance.now();
    const isPlain = Boolean(this.#shown?.columns);
    for (const { id, standing } of hops) {
      if (isPlain && standing === "current" && this.#held.has(id)) this.#departures.set(id, now - LOOKS.held.rest * HOP_MS);
    }
    this.#held = new Set(hops.filter(hop => hop.standing === "held").map(hop => hop.id));
    this.#departures = new Map(hops.map(({ id, order }) => [id, this.#departures.get(id) ?? now + (order - firstOrder) * BETWEEN_HOPS_MS]));
    // Those that the reader can act on come first, so they get room for their labels.
    return [...hops].sort((one, other) => Number(one.standing === "delivered") - Number(other.standing === "delivered")).map(hop => {
      const left = Math.max(-HOP_MS, this.#departures.get(hop.id) ?? 0);
      const isQueued = isPlain && hop.standing === "held" && !hop.moves.some(move => move.line.startsWith("message release"));
      const message = { key: { from: hop.from }, to: hop.to, name: hop.standing, label: isPlain ? hop.label : labelOf(hop), isLie: false, isQueued };
      const insists = hop.standing === "current" || hop.standing === "lost";
      const played = { ...LOOKS[hop.standing], title: hop.standing === "held" ? `held: ${hop.text}` : hop.text, insists };
      if (isPlain && hop.standing === "current") played.rest = 1;
      if (isQueued) Object.assign(played, { ink: "warn unsent", rest: 0.25 });
      return { id: hop.id, left, due: left + HOP_MS, message, played };
    });
  }

  #move() {
    const now = performance.now();
    this.#messages.place(now, this.#floor.copy());
    cancelAnimationFrame(this.#animation);
    if ([...this.#departures.values()].some(left => now < left + HOP_MS)) this.#animation = requestAnimationFrame(() => this.#move());
  }
}

customElements.define("program-stage", ProgramStage);
