// The values that a run can still decide, and those that it cannot.
import { make } from "../base/dom.js";
import { inkOf } from "./inks.js";

const WORDS = { decided: "decided", possible: "still possible", notRuledOut: "may need a lost message", ruledOut: "ruled out" };

/** @param {import("../run/frames.js").OutcomeFrame[]} outcomes Empty if they are not known. */
export function outcomesOf(outcomes) {
  if (outcomes.length === 0) return make("span", { class: "dim" }, "The checker cannot tell which outcomes are possible at this moment.");
  return outcomes.map(({ value, standing }, place) =>
    make("span", { class: `outcome ${inkOf(place)} ${standing}` }, make("b", {}, `decide ${value}`), WORDS[standing]));
}
