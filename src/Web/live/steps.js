// The last steps of a scenario whose time is held, and why each happened.
import { make, update } from "./dom.js";
import { millis, part, scenario } from "./held.js";

export function showSteps() {
  const steps = scenario()?.time?.steps;
  update(part("steps"), steps, () => [...steps ?? []].reverse().map(({ at, label, turn }) =>
    make("li", {}, make("span", { class: "dim" }, label ?? millis(at)), make("span", {}, turn.what, outcomeOf(turn)))));
}

/** @param {import("./held.js").Turn} turn */
export const outcomeOf = turn => [
  turn.why && [" → ", make("b", { class: turn.highlight && "marked" }, turn.why)],
  turn.sends && make("span", { class: "dim" }, `; sends ${turn.sends}`),
];
