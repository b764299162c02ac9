// <akka-stage> draws an Akka cluster: a card for each node, and the sides of a partition apart.
// It raises "member", "shard", "sever" and "heal".
import { calm, draw, make, update } from "../base/dom.js";
import { counted } from "../base/words.js";
import { addKnife } from "../stage/knife.js";
import { divideOf } from "../stage/layout.js";
import { sizeIn } from "../stage/measure.js";
import { Heartbeats } from "./heartbeats.js";
import { NodeCard } from "./node-card.js";
import { heldValue, showOnly, singletonPart } from "./parts.js";
import { seconds, singletonName } from "./words.js";

/** @typedef {import("../run/frames.js").AkkaFrame} AkkaFrame */

/** In pixels: what a card needs to list its members as a table. */
const ROOMY_CARD = 270;
/** The same without that table, or in a lesson, which shows fewer parts. */
const PLAIN_CARD = 150;
/** In pixels: what may be scrolled out of view without harm. */
const SPARE = 24;
const MOVE_MS = 900;

/** @type {(singleton: import("../run/frames.js").SingletonFrame, now: number) => unknown} */
function singletonNote({ path, role, phase, homes, buffered, missingSince, lastGapMillis }, now) {
  const name = make("b", {}, singletonName(path, role));
  if (phase === "duplicated") return make("p", { class: "bad" }, name, ` runs on ${homes.join(" and ")} at once`);
  if (missingSince !== undefined) {
    return make("p", { class: "bad" }, name, ` has run nowhere for ${seconds(1000 * Math.floor((now - missingSince) / 1e6))}`,
      buffered > 0 && `, with ${counted(buffered, "message")} buffered`);
  }
  return phase === "running" && lastGapMillis !== undefined
    && make("p", { class: "dim" }, name, ` started on ${homes[0]} after ${lastGapMillis < 1000 ? `${lastGapMillis} ms` : seconds(lastGapMillis)} without one`);
}

export class AkkaStage extends HTMLElement {
  /** @type {import("./residents.js").Followed | undefined} */
  followed;
  /** Whether each node is one row, even if there is room for cards. */
  isCompact = false;
  /** Whether a card lists the members as its node sees them. A lesson names the parts that it shows instead. */
  showsFields = false;
  /** Whether a click on a partition ends it. */
  canHeal = false;
  #cast = make("div", { class: "cast" });
  #notes = make("div", { class: "notes" });
  #scene = make("div", { class: "scene" }, this.#cast, this.#notes);
  #heartbeats = new Heartbeats();
  /** @type {Map<string, NodeCard>} */
  #cards = new Map();
  /** @type {Map<string, {node: string, x: number, y: number}[]>} Where each shard and singleton was last seen. */
  #homes = new Map();
  /** @type {{akka: AkkaFrame, sides: string[][]} | undefined} */
  #shown;
  #tooTallFor = "";

  constructor() {
    super();
    this.#scene.append(draw("svg", { "aria-hidden": "true" }, this.#heartbeats.element, addKnife(this.#scene, () => this.#places())));
    this.append(this.#scene);
  }

  /** @type {(akka: AkkaFrame, sides: string[][]) => void} */
  show(akka, sides) {
    this.#shown = { akka, sides };
    this.redraw();
  }

  redraw() {
    if (!this.#shown) return;
    const { akka: { nodes, singletons, now, parts, values = [] }, sides } = this.#shown;
    const coordinators = nodes.flatMap(node => node.view?.coordinators ?? []);
    const width = this.offsetWidth;
    /** @param {string} [node] */
    const valuesOn = node => values.filter(value => value.node === node);
    this.#cards = new Map(nodes.map(({ name }) => [name, this.#cards.get(name) ?? new NodeCard(name)]));
    for (const node of nodes) this.#cards.get(node.name)?.show(node, coordinators, valuesOn(node.name), this.followed);
    const isStandalone = nodes.every(node => node.isStandalone);
    const isPicture = !this.showsFields && !parts && !isStandalone;
    const heal = this.canHeal ? () => this.dispatchEvent(new CustomEvent("heal", { bubbles: true })) : undefined;
    this.#cast.classList.toggle("crowded", this.isCompact || nodes.length * (parts || isPicture ? PLAIN_CARD : ROOMY_CARD) > width);
    this.#scene.classList.toggle("picture", isPicture);
    this.#scene.classList.toggle("standalone", isStandalone);
    this.#scene.classList.toggle("sparse", Boolean(parts));
    update(this.#cast, [sides, nodes.length, this.canHeal], () => sides.map((names, place) => {
      const side = make("div", { "class": "side", "data-nodes": names.join() }, names.map(name => this.#cards.get(name)?.element));
      side.style.setProperty("--nodes", String(names.length));
      return [place > 0 && divideOf(heal), side];
    }));
    update(this.#notes, [singletons, now, valuesOn()], () => [
      singletons.map(singleton => make("div", { "data-with": singletonPart(singleton.path) }, singletonNote(singleton, now))),
      valuesOn().map(heldValue),
    ]);
    showOnly(this, parts);
    if (isPicture) this.#fit(JSON.stringify([width, sides]));
    this.#heartbeats.show(nodes, width ? this.#places() : [], width);
    this.#showMoves();
  }

  /** @param {string} arrangement A picture that has been too tall keeps its rows for as long as this stays, so it does not flicker. */
  #fit(arrangement) {
    if (this.#tooTallFor !== arrangement && this.scrollHeight > this.clientHeight + SPARE) this.#tooTallFor = arrangement;
    if (this.#tooTallFor === arrangement) this.#cast.classList.add("crowded");
  }

  #places() {
    const origin = this.#scene.getBoundingClientRect();
    return [...this.#cards].map(([node, card]) => {
      const { x, y, height } = sizeIn(card.element, origin);
      return { node, x, y, top: y - height / 2 };
    });
  }

  /** What has left one node and appears on another glides there. A second instance only appears. */
  #showMoves() {
    const residents = [...this.#cards].flatMap(([node, card]) => [...card.element.querySelectorAll("[data-resident]")].map(element => {
      const { x, y } = element.getBoundingClientRect();
      return { node, x, y, element, name: element.getAttribute("data-resident") ?? "" };
    }));
    for (const { node, x, y, element, name } of residents) {
      const before = this.#homes.get(name) ?? [];
      const homes = residents.filter(other => other.name === name);
      this.#homes.set(name, homes);
      if (homes.length > 1 || before.length !== 1 || before[0].node === node) continue;
      if (!calm.matches) element.animate({ translate: [`${before[0].x - x}px ${before[0].y - y}px`, "0 0"] }, { duration: MOVE_MS, easing: "ease" });
      element.animate({ boxShadow: ["0 0 0 3px var(--gold)", "0 0 0 3px var(--gold)", "none"] }, 4 * MOVE_MS);
    }
  }
}

customElements.define("akka-stage", AkkaStage);
