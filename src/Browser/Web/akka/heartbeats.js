// Arcs between the nodes that watch each other, with a dot for each heartbeat that was answered. An arc swells and reddens
// as suspicion rises. They need the cards in one row.
import { calm, draw, update } from "../base/dom.js";
import { suspicionOf } from "./glance.js";

/** @typedef {{node: string, x: number, top: number}} Place */

const FLIGHT_MS = 600;
const MAX_DOTS = 40;

/** @type {(from: Place, to: Place, width: number) => string} The farther apart two nodes are, the higher their arc is. */
function arcOf(from, to, width) {
  const lift = Math.min(from.top - 6, 90) * (0.4 + 2 * Math.abs(to.x - from.x) / width);
  return `M${from.x} ${from.top}Q${(from.x + to.x) / 2} ${from.top - lift} ${to.x} ${to.top}`;
}

export class Heartbeats {
  #arcs = draw("g");
  #dots = draw("g");
  element = draw("g", { "data-with": "phi" }, this.#arcs, this.#dots);
  /** @type {Map<string, number>} By observer and peer, when the last one came, in milliseconds. */
  #heardAt = new Map();

  /** @type {(nodes: import("../run/frames.js").AkkaNode[], places: Place[], width: number) => void} */
  show(nodes, places, width) {
    const inOneRow = places.every(place => Math.abs(place.top - places[0].top) < 1) ? places : [];
    /** @type {Map<string, {d: string, suspicion: number}>} */
    const arcs = new Map();
    for (const { name, view, isStale } of nodes) {
      if (!view || isStale) continue;
      for (const heartbeat of view.heartbeats) {
        const { peer, silentMillis } = heartbeat;
        const [from, to] = [peer, name].map(node => inOneRow.find(place => place.node === node));
        if (!from || !to) continue;
        const d = arcOf(from, to, width);
        const pair = [peer, name].sort().join();
        arcs.set(pair, { d, suspicion: Math.max(arcs.get(pair)?.suspicion ?? 0, suspicionOf(heartbeat, view)) });
        this.#hear(`${name} ${peer}`, view.at / 1000 - silentMillis, d);
      }
    }
    update(this.#arcs, [...arcs], () => [...arcs.values()].map(({ d, suspicion }) => {
      const arc = draw("path", { d, class: suspicion === 1 && "suspected" });
      arc.style.setProperty("--suspicion", String(suspicion));
      return arc;
    }));
  }

  /** @type {(link: string, at: number, path: string) => void} The same heartbeat's time can differ a little between two frames. */
  #hear(link, at, path) {
    const isNew = at > (this.#heardAt.get(link) ?? at) + 100;
    this.#heardAt.set(link, at);
    if (!isNew || calm.matches || this.#dots.childElementCount >= MAX_DOTS) return;
    const dot = draw("circle", { r: 4 });
    dot.style.offsetPath = `path("${path}")`;
    this.#dots.append(dot);
    dot.animate({ offsetDistance: ["0%", "100%"] }, { duration: FLIGHT_MS, fill: "forwards" }).onfinish = () => dot.remove();
  }
}
