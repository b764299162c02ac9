// The panel with an algorithm's figures and rows of state.
import { part } from "../live/held.js";

/** @param {boolean} [isShown] If left out, the opposite of what is. */
export function showFigurePanel(isShown = Boolean(part("state").hidden)) {
  part("state").hidden = !isShown;
  part("open-figure").ariaCurrent = String(isShown);
}
