// Lets the reader choose which programs of a folder run. The choice is a file among the others, which ProgramChoice.cs reads.
import { make, put } from "../base/dom.js";

/** @typedef {import("./types.js").Program} Program */

const FILE = "Playground.slnLaunch";

/** @param {string[]} paths */
const profileOf = paths =>
  `${JSON.stringify([{ Name: "Playground", Projects: paths.map(path => ({ Path: path, Action: "Start" })) }], null, 2)}\n`;

export class ProgramChoice {
  element = make("div", { "class": "buttons programs scroll", "role": "group", "aria-label": "Programs to run" });
  /** @type {Program[]} */
  programs = [];
  #choose;

  /** @param {(files: Record<string, string>, shown?: string) => void} choose Gets the file with the choice, and a source to show. */
  constructor(choose) {
    this.#choose = choose;
  }

  /** @param {Program[]} programs With only one, there is nothing to choose. */
  show(programs) {
    if (JSON.stringify(programs) === JSON.stringify(this.programs)) return;
    const focused = [...this.element.querySelectorAll("input")].find(box => box === document.activeElement)?.value;
    const { scrollTop } = this.element;
    this.programs = programs;
    put(this.element, programs.length > 1 && [make("b", {}, "Programs:"), programs.map(program => this.#rowOf(program))]);
    [...this.element.querySelectorAll("input")].find(box => box.value === focused)?.focus();
    this.element.scrollTop = scrollTop;
  }

  /** @param {Program} program */
  #rowOf({ name, path, isChosen, isLeftOut }) {
    const box = make("input", { type: "checkbox", value: path, checked: isChosen, change: () => this.#changed(box) });
    const only = make("button", { "type": "button", "aria-label": `Run only ${name}`, "click": () => this.#run([path]) }, "only");
    return make("span", {}, make("label", {}, box, ` ${name}`, isLeftOut && make("span", { class: "warn" }, " (cannot run here)")),
      this.programs.length > 2 && only);
  }

  /** @param {HTMLInputElement} box The last one that is ticked stays so. */
  #changed(box) {
    const paths = [...this.element.querySelectorAll("input")].filter(one => one.checked).map(one => one.value);
    if (paths.length > 0) this.#run(paths);
    else box.checked = true;
  }

  /** @param {string[]} paths */
  #run(paths) {
    const only = paths.length === 1 ? this.programs.find(({ path }) => path === paths[0]) : undefined;
    this.#choose({ [FILE]: profileOf(paths) }, only?.source);
  }
}
