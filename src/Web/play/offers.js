// What can happen next in a run that the reader steers: each message, timer and node, with all that may become of it.
import { button, make, update } from "../live/dom.js";
import { part } from "../live/held.js";
import { outcomeOf } from "../live/steps.js";
import { onFrame, tryTo } from "./session.js";
import { pause } from "./transport.js";

/** @typedef {import("./types.js").Offer} Offer */

/** @type {Record<string, string>} */
const FATES = { drop: "lose it", duplicate: "repeat it" };
const list = part("offers");

/**
 * @param {Offer} offer
 * @param {unknown} label
 * @param {string} kind
 */
const choice = (offer, label, kind) => button(label, async () => {
  pause();
  await tryTo({ do: "take", move: offer.move });
  list.querySelector("button")?.focus({ preventScroll: true });
}, { "class": kind, "data-move": offer.move });

/** @param {Offer[]} offers All about one message or timer. It has several ways where a role rolls dice, or a traitor chooses its lie. */
function entryOf(offers) {
  const ways = offers.filter(offer => offer.kind === "step" || offer.kind === "start");
  const torn = offers.filter(offer => offer.kind === "torn");
  const fates = offers.filter(offer => FATES[offer.kind]).map(offer => choice(offer, FATES[offer.kind], "fate"));
  const { turn } = ways[0] ?? offers[0];
  /** @param {Offer} offer */
  const way = offer => choice(offer, offer.turn.why || offer.turn.sends ? outcomeOf(offer.turn) : "→ nothing that shows", "way");
  return make("li", {},
    ways.length === 1 ? choice(ways[0], [turn.what, outcomeOf(turn)], "way") : make("span", { class: "way" }, turn.what, ways.length > 1 && ", and:"),
    fates,
    ways.length > 1 && make("div", { class: "ways" }, ways.map(way)),
    torn.length > 0 && make("details", { class: "ways" }, make("summary", {}, "or its node crashes meanwhile…"), torn.map(way)));
}

onFrame(({ play: { offers = [], moreOffers } }) => update(list, offers, () => {
  /** @type {Map<string, Offer[]>} */
  const groups = new Map();
  for (const offer of offers.filter(one => one.kind !== "crash")) groups.set(offer.about, [...groups.get(offer.about) ?? [], offer]);
  const crashes = offers.filter(offer => offer.kind === "crash").map(offer => choice(offer, offer.turn.what, "fate"));
  return [
    [...groups.values()].map(entryOf),
    crashes.length > 0 && make("li", {}, crashes),
    moreOffers > 0 && make("li", { class: "hint" }, `${moreOffers} more are not listed: choose smaller settings.`),
  ];
}));

/** @param {string} move */
export function pointAt(move) {
  const target = [...list.querySelectorAll("button")].find(one => one.dataset.move === move);
  target?.closest("details")?.setAttribute("open", "");
  target?.classList.add("hinted");
  target?.focus();
}
