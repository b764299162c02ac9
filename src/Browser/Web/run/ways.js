// A step of a steered run can go several ways where a role draws at random, or a traitor lies. The reader chooses one on the stage.
import { closingButton, openMenu } from "../base/dialogs.js";
import { make } from "../base/dom.js";
import { outcomeOf } from "./steps.js";

/** @typedef {import("./frames.js").OfferFrame} Offer */

/** @param {Offer} offer One of several ways of a step. */
export const wordsOfWay = ({ turn }) => turn.why || turn.sends ? outcomeOf(turn) : "→ nothing that shows";

/** @type {(offers: Offer[], move: string) => Offer[]} All ways of the step that a move is one way of. */
export function waysOf(offers, move) {
  const chosen = offers.find(offer => offer.move === move);
  return offers.filter(({ kind, about }) => kind === chosen?.kind && about === chosen.about);
}

/**
 * Takes a step at once if it has only one way, and otherwise asks which.
 * @param {Offer[]} ways
 * @param {Element} beside What the reader has clicked.
 * @param {(move: string) => unknown} take
 */
export function chooseWay(ways, beside, take) {
  if (ways.length === 1) take(ways[0].move);
  if (ways.length <= 1) return;
  const choices = ways.map(way => closingButton(wordsOfWay(way), () => take(way.move), { "data-move": way.move }));
  openMenu(beside, ways[0].turn.what, "", make("div", { class: "fates" }, choices));
}
