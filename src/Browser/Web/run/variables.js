// The stage of a model without roles: its shared variables, and below them each process with its next step and its own variables.
import { make } from "../base/dom.js";

/** @typedef {import("./frames.js").VariableFrame & {title?: string}} Variable */

/** @param {Variable} variable Its name is "pc[t1]", for example. */
const indexOf = ({ name }) => name.match(/\[([^[\]]+)\]$/)?.[1];

/** @type {(variable: Variable, kind?: string) => HTMLElement} */
const boxOf = ({ name, title = name, value, hasChanged }, kind = "") =>
  make("div", { "class": `${kind}${hasChanged ? " changed" : ""}`, "data-part": name }, make("span", { class: "dim" }, title), make("b", {}, value));

/** @param {Variable[]} variables As in PlusCal, a process is whatever has an entry in `pc`. */
export function variablesOf(variables) {
  const counters = variables.filter(({ name }) => name.startsWith("pc["));
  const shared = variables.filter(variable => !counters.some(counter => indexOf(counter) === indexOf(variable)));
  /** @param {Variable} counter */
  const ownOf = counter => variables.filter(variable => variable !== counter && indexOf(variable) === indexOf(counter));
  return [
    make("section", { class: "shared" }, shared.map(variable => boxOf(variable))),
    counters.map(counter => make("section", { class: "process" }, boxOf(counter, "counter"), ownOf(counter).map(variable => boxOf(variable)))),
  ];
}
