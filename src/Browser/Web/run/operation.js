// A user's operation and its answer, as an item of a list.
import { make } from "../base/dom.js";
import { number } from "../base/words.js";

/** @type {Record<string, string[]>} */
const OUTCOMES = { ok: ["good", "✓ answered"], failed: ["bad", "✗ refused"], unknown: ["warn", "? unknown"] };

/** @type {(operation: import("./frames.js").LoggedOperation, time: string) => HTMLElement} */
export function operationOf({ node, command, outcome, answer, millis }, time) {
  const [tone, word] = OUTCOMES[outcome];
  return make("li", { title: time }, make("span", { class: tone }, word), " ", make("b", {}, node), ` ${command}`,
    make("span", { class: "dim" }, answer && ` → ${answer}`, millis > 0 && ` (${number(millis)} ms)`));
}
