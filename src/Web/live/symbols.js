// The symbol of each kind of message. It follows from the scenario's list of kinds, so it is the same in every tab and at every speed.
import { groupClass, make } from "./dom.js";
import { scenario } from "./held.js";

// Seven shapes and six colours make 42 pairs, and neighbours in the list differ in both.
const SHAPES = "●◆▲■★▼✚";

/** @param {string} name */
export function symbolOf(name) {
  const kinds = scenario()?.traits?.messages ?? [];
  const place = kinds.includes(name) ? kinds.indexOf(name) : kinds.length;
  return { shape: SHAPES[place % SHAPES.length], group: /** @type {string} */ (groupClass(place + 1)) };
}

/**
 * @param {string[]} names The kinds in view, in any order and any number of times.
 * @param {boolean} hasLies
 */
export const legendOf = (names, hasLies) => [
  [...new Set(names)].sort().map(name => make("span", {}, make("b", { class: symbolOf(name).group }, symbolOf(name).shape), name)),
  hasLies && make("span", { class: "bad" }, make("b", { class: "lie" }, "◯"), "a lie"),
];
