// <run-steps> says what has just happened, and why. The log of earlier steps is one click away.
import { button, make, update } from "../base/dom.js";
import { millis } from "../base/words.js";
import { spelledOut } from "../stage/numbers.js";

const USUALLY_SHOWN = 3;

/** @param {import("./backend.js").Turn} turn */
export const outcomeOf = turn => [
  turn.why && [" → ", make("b", { class: turn.highlight && "marked" }, turn.why)],
  turn.sends && make("span", { class: "dim" }, `${turn.why ? ";" : " →"} sends ${turn.sends}`),
];

export class RunSteps extends HTMLElement {
  #list = make("ol", { "class": "scroll", "tabindex": 0, "data-empty": "Nothing has happened yet." });
  #more = button("Log of steps", () => this.#toggle(), { "aria-pressed": "false" });
  #showsAll = false;
  #backend;

  /** @param {import("./backend.js").Backend} backend */
  constructor(backend) {
    super();
    this.#backend = backend;
    this.append(make("div", { class: "head" }, make("h2", {}, "Why it happened"), this.#more), this.#list);
    backend.frames.add(() => this.#show());
  }

  #toggle() {
    this.#showsAll = !this.#showsAll;
    this.#more.ariaPressed = String(this.#showsAll);
    this.#show();
  }

  #show() {
    const steps = this.#backend.scenario?.time?.steps.slice(this.#showsAll ? 0 : -USUALLY_SHOWN).reverse();
    const numberName = this.#backend.scenario?.stage?.numberName;
    this.hidden = !steps;
    update(this.#list, steps, () => steps?.map(({ at, label, turn }) =>
      make("li", {}, make("span", { class: "dim" }, label ?? millis(at)), " ",
        make("span", {}, turn.what, outcomeOf({ ...turn, why: turn.why && spelledOut(turn.why, numberName) })))));
  }
}

customElements.define("run-steps", RunSteps);
