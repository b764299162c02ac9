// <run-offers> lists what can happen next in a run that the reader steers: each message, timer and node, with all that may become of it.
import { button, make, update } from "../base/dom.js";
import { outcomeOf } from "./steps.js";
import { wordsOfWay } from "./ways.js";

/** @typedef {import("./frames.js").OfferFrame} Offer */

/** @type {Record<string, string>} */
const FATES = { drop: "lose it", duplicate: "repeat it" };

export class RunOffers extends HTMLElement {
  #list = make("ol", { "class": "scroll", "data-empty": "Nothing. Go back to try other steps." });
  #backend;

  /** @param {import("./backend.js").Backend} backend */
  constructor(backend) {
    super();
    this.#backend = backend;
    this.append(make("h2", {}, "You choose what happens next"), this.#list);
    backend.frames.add(({ play }) => {
      this.hidden = !play?.offers;
      update(this.#list, play?.offers, () => this.#entriesOf(play?.offers ?? [], play?.moreOffers ?? 0));
    });
  }

  /** @type {(offers: Offer[], unlisted: number) => unknown} */
  #entriesOf(offers, unlisted) {
    /** @type {Map<string, Offer[]>} */
    const groups = new Map();
    for (const offer of offers.filter(({ kind }) => kind !== "crash")) groups.set(offer.about, [...groups.get(offer.about) ?? [], offer]);
    const crashes = offers.filter(({ kind }) => kind === "crash").map(offer => this.#choice(offer, offer.turn.what, "fate"));
    return [
      [...groups.values()].map(group => this.#entryOf(group)),
      crashes.length > 0 && make("li", {}, crashes),
      unlisted > 0 && make("li", { class: "hint" }, `${unlisted} more are not listed: choose smaller settings.`),
    ];
  }

  /** @param {Offer[]} offers All about one message or timer. It has several ways where a role draws at random, or a traitor lies. */
  #entryOf(offers) {
    const ways = offers.filter(offer => offer.kind === "step" || offer.kind === "start");
    const torn = offers.filter(offer => offer.kind === "torn");
    const { turn } = ways[0] ?? offers[0];
    /** @param {Offer} offer */
    const way = offer => this.#choice(offer, wordsOfWay(offer), "way");
    return make("li", {},
      ways.length === 1
        ? this.#choice(ways[0], [turn.what, outcomeOf(turn)], "way")
        : make("span", { class: "way" }, turn.what, ways.length > 1 && ", and:"),
      offers.filter(offer => FATES[offer.kind]).map(offer => this.#choice(offer, FATES[offer.kind], "fate")),
      ways.length > 1 && make("div", { class: "ways" }, ways.map(way)),
      torn.length > 0 && make("details", { class: "ways" }, make("summary", {}, "or its node crashes meanwhile…"), torn.map(way)));
  }

  /** @type {(offer: Offer, label: unknown, kind: string) => Element} */
  #choice({ move }, label, kind) {
    return button(label, async () => {
      this.#backend.pause();
      await this.#backend.tryTo({ do: "take", move });
      this.querySelector("button")?.focus({ preventScroll: true });
    }, { "class": kind, "data-move": move });
  }
}

customElements.define("run-offers", RunOffers);
