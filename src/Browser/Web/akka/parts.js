// The parts of the stage, by the names with which a lesson shows and highlights them.
import { make } from "../base/dom.js";
import { queueOf } from "../stage/actor.js";

const MAX_CELLS = 6;

/** @type {(part: string, kind: string, ...contents: unknown[]) => HTMLElement} */
export const piece = (part, kind, ...contents) => make("span", { "class": kind, "data-part": part }, contents);

/** @param {import("../run/frames.js").HeldValue} value */
export const heldValue = ({ part, name, text, detail }) =>
  piece(part, "held", make("span", {}, name), " ", make("b", {}, text), detail && make("span", { class: "dim" }, detail));

/** @param {number} length Gives a queue of that many messages. */
export const mailboxOf = length => queueOf({ items: Array.from({ length: Math.min(length, MAX_CELLS) }, () => ({ text: "", ink: "warn" })), length });

/** @param {string} path Of a singleton's manager. */
export const singletonPart = path => path.startsWith("/system/") ? "coordinator" : "singleton";

/** @type {(stage: Element, shown: string[] | undefined) => void} A member's row goes with its table, and a note with its subject. */
export function showOnly(stage, shown) {
  for (const element of stage.querySelectorAll(shown ? "[data-part]:not(.member), [data-with]" : ".withheld")) {
    const part = element.getAttribute("data-part") ?? element.getAttribute("data-with") ?? "";
    element.classList.toggle("withheld", shown?.includes(part) === false);
  }
}
