// The messages on a stage. Each says what it carries where there is room, and is a dot where there is none.
import { draw, make } from "../base/dom.js";
import { shorten } from "../base/words.js";
import { along, Floor, pathOf } from "./geometry.js";
import { inkIn } from "./inks.js";
import { spelledOut } from "./numbers.js";

/**
 * @typedef {import("../run/backend.js").Flight} HeldFlight
 * @typedef {Pick<HeldFlight, "id" | "left" | "due"> & {waitsForDisk?: boolean, isSample?: boolean,
 *   played?: {ink: string, rest: number, title: string, insists: boolean},
 *   message: Pick<HeldFlight["message"], "to" | "name" | "label" | "isLie" | "lostTo"> & {key: {from: string}}}} Flight
 *   A sample has arrived long ago, and cannot be clicked. One that is `played` appears when it leaves, and stays at its `rest`.
 *   If it `insists`, it keeps its label even where that covers an actor.
 * @typedef {import("./geometry.js").Curve} Curve
 * @typedef {{flight: Flight, pill: HTMLElement, wire: SVGElement, size?: {width: number, height: number}, curve?: Curve}} Drawn
 */

const DOT = { width: 12, height: 12 };
const MAX_LABELS = 24;
const MAX_LETTERS = 48;
/** A dot that finds no room on its way stands at most this many dots aside. */
const MAX_RINGS = 10;
/** Where the first message that waits in a channel stands. The others queue behind it. */
export const WAITING = 0.7;
const SHIFTS = [0, -0.03, 0.03, -0.07, 0.07, -0.12, 0.12, -0.2, 0.2, -0.3, 0.3, -0.45, 0.45];

/** @param {string} id A browser draws no marker that lies in another, hidden stage, so each stage has its own. */
export const arrowhead = id => draw("marker",
  { id, viewBox: "0 0 8 8", refX: 8, refY: 4, markerWidth: 11, markerHeight: 11, markerUnits: "userSpaceOnUse", orient: "auto" },
  draw("path", { d: "M0 0L8 4L0 8z" }));

/** @type {(flight: Flight, now: number) => number} How far along its way it is, from 0 to 1. */
function progressOf({ left, due, message, played }, now) {
  if (due === undefined) return WAITING;
  return Math.min(1, Math.max(0, (now - left) / (due - left || Infinity))) * (played?.rest ?? (message.lostTo ? 0.5 : 1));
}

/**
 * Places on a way and beside it, the nearest first.
 * @param {Curve} curve
 * @param {number} wanted
 * @param {number} limit No place is further along.
 * @param {{width: number, height: number}} size
 */
function* placesNear(curve, wanted, limit, { width, height }) {
  const aside = curve[3].x > curve[0].x ? height : -height; // Towards the side of its own lane, away from the opposite arrow.
  for (const [dx, dy] of [[0, 0], [width / 2, 0], [0, aside], [0, -aside], [-width / 2, 0], [0, 2 * aside], [0, -2 * aside], [-width, 0]]) {
    for (const part of SHIFTS.map(shift => wanted + shift).filter(shifted => shifted >= 0 && shifted <= limit)) {
      const { x, y } = along(curve, part);
      yield { x: x + dx, y: y + dy };
    }
  }
}

/** @param {import("./geometry.js").Point} centre Gives places around it, in ever wider rings. */
function* placesAround({ x, y }) {
  for (let ring = 1; ring <= MAX_RINGS; ring++) {
    for (let place = 0; place < 6 * ring; place++) {
      const angle = 2 * Math.PI * place / (6 * ring);
      yield { x: x + ring * DOT.width * Math.cos(angle), y: y + ring * DOT.height * Math.sin(angle) };
    }
  }
}

export class Messages {
  /** @type {string | undefined} See numbers.js. */
  numberName;
  wires = draw("g");
  pills = make("div");
  /** @type {Map<string, Drawn>} */
  #drawn = new Map();

  /**
   * @param {Flight[]} flights In the order of their arrival.
   * @param {import("./inks.js").Inks} inks A message has the colour of the value that it carries.
   * @param {(from: string, to: string) => Curve | undefined} route
   */
  show(flights, inks, route) {
    const before = this.#drawn;
    this.#drawn = new Map();
    for (const flight of flights) {
      const curve = route(flight.message.key.from, flight.message.to);
      const key = JSON.stringify([flight.id, flight.message]);
      if (!curve || this.#drawn.has(key)) continue;
      const drawn = Object.assign(before.get(key) ?? this.#add(flight, inks), { flight, curve });
      drawn.wire.setAttribute("d", pathOf(curve));
      this.#drawn.set(key, drawn);
      before.delete(key);
    }
    for (const { pill, wire } of before.values()) {
      pill.remove();
      wire.remove();
    }
    for (const drawn of this.#drawn.values()) drawn.size ??= { width: drawn.pill.offsetWidth, height: drawn.pill.offsetHeight };
  }

  /**
   * @param {number} now
   * @param {Floor} floor
   */
  place(now, floor) {
    /** @type {Map<string, number>} By link, how far along the next message may stand. */
    const ahead = new Map();
    const ofLabels = new Floor(floor.width, floor.height, []);
    let labels = 0;
    for (const { flight, pill, wire, curve = [], size = DOT } of this.#drawn.values()) {
      const isAbsent = flight.played ? now < flight.left : Boolean(flight.isSample) && (now < flight.left || now > (flight.due ?? 0));
      pill.hidden = isAbsent || (Boolean(flight.played) && flight.message.label === "");
      wire.style.display = isAbsent ? "none" : "";
      if (pill.hidden) continue;
      const link = `${flight.message.key.from}>${flight.message.to}`;
      const limit = ahead.get(link) ?? 1;
      const wanted = Math.min(limit, progressOf(flight, now));
      ahead.set(link, Math.max(0.3, wanted - 0.05));
      const roomy = labels++ < MAX_LABELS && (floor.take(placesNear(curve, wanted, limit, size), size)
        ?? (flight.played?.insists && ofLabels.take(placesNear(curve, wanted, limit, size), size)));
      if (roomy) for (const taken of [floor.taken, ofLabels.taken]) taken.push({ ...roomy, ...size });
      const onWay = along(curve, wanted);
      const { x, y } = roomy || floor.take(placesNear(curve, wanted, limit, DOT), DOT) || floor.take(placesAround(onWay), DOT) || onWay;
      pill.classList.toggle("dot", !roomy);
      pill.style.translate = `calc(${x}px - 50%) calc(${y}px - 50%)`;
    }
  }

  /**
   * @param {Flight} flight
   * @param {import("./inks.js").Inks} inks
   * @returns {Drawn}
   */
  #add(flight, inks) {
    const { name, label, key, to, isLie, lostTo } = flight.message;
    const looks = flight.played?.ink
      ?? `${isLie ? "bad lie" : inkIn(label ?? "", inks) ?? "dim"}${lostTo ? " lost" : ""}${flight.waitsForDisk ? " unsent" : ""}`;
    const text = make("span", {}, isLie && "lie: ", shorten(spelledOut(label ?? name, this.numberName), MAX_LETTERS));
    const title = flight.played?.title ?? `${name} from ${key.from} to ${to}`;
    const click = () => pill.dispatchEvent(new CustomEvent("message", { bubbles: true, detail: drawn.flight }));
    /** @param {Event} event */
    const contextmenu = event => {
      event.preventDefault();
      pill.dispatchEvent(new CustomEvent("message-menu", { bubbles: true, detail: drawn.flight }));
    };
    /** @type {HTMLElement} */
    const pill = flight.isSample
      ? make("span", { "class": `flight ${looks}`, "aria-hidden": "true" }, text)
      : make("button", { "class": `flight ${looks}`, "aria-label": `${title}: ${text.textContent}`, title, click, contextmenu }, text);
    Object.assign(pill.dataset, { message: name, flight: flight.id });
    const drawn = { flight, pill, wire: draw("path", { class: looks }) };
    this.pills.append(pill);
    this.wires.append(drawn.wire);
    return drawn;
  }
}
