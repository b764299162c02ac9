// <run-console> lists the commands of a run, however they were given, with their answers.
import { button, make, put, update } from "../base/dom.js";
import { shorten } from "../base/words.js";
import { letterOf } from "./branches.js";
import { openCommands } from "./command-sheet.js";
import { elementsOf, textOf } from "./output.js";

const MAX_LISTED = 200;
const MAX_TEXT = 240;
const EMPTY = "What you do with the mouse appears here, as the command that does the same.";

export class RunConsole extends HTMLElement {
  head = make("div", { class: "head" });
  #list = make("ol", { "class": "done scroll", "tabindex": 0, "aria-live": "polite", "data-empty": EMPTY });

  /** @param {import("./backend.js").Backend} backend */
  constructor(backend) {
    super();
    this.append(this.head, this.#list);
    backend.commands.started.add(command => this.#add(command, backend));
    backend.frames.add(({ play }) => {
      for (const origin of /** @type {NodeListOf<HTMLElement>} */ (this.#list.querySelectorAll("[data-branch]"))) {
        origin.hidden = origin.dataset.branch === String(play?.branch);
      }
    });
  }

  clear() {
    put(this.#list);
  }

  /**
   * @param {import("./commands.js").Started} command A typed one shows all of its output, and any other its last line.
   * @param {import("./backend.js").Backend} backend While it shows another branch, the command names its own.
   */
  #add({ line, isTyped, outputs }, backend) {
    const mark = make("b", { class: "dim" }, "…");
    const origin = make("span", { class: "hint", hidden: "" });
    const progress = make("p", { class: "hint" });
    const reply = make("div", { class: isTyped ? "output" : "hint" });
    this.#list.prepend(make("li", {}, mark, " ", make("code", {}, `pbm ${shorten(line, MAX_TEXT)}`), origin, reply, progress));
    this.#list.children[MAX_LISTED]?.remove();
    this.#list.scrollTop = 0;
    outputs.add(output => {
      const text = output.error ?? [output.line ?? []].flat().map(textOf).join("");
      const play = backend.frame?.play;
      if (play && !origin.dataset.branch) {
        origin.dataset.branch = String(play.branch);
        put(origin, ` in branch ${letterOf(play.branch)}, at ${play.name}`);
      }
      put(progress, output.progress);
      if (isTyped) reply.append(...elementsOf(output));
      else if (text) put(reply, shorten(text, MAX_TEXT));
      if (output.exit === undefined) return;
      put(mark, output.exit === 0 ? "✓" : "✗");
      mark.className = output.exit === 0 ? "good" : "bad";
    });
  }
}

/** @param {import("./backend.js").Backend} backend One that reads typed lines. */
export function promptOf(backend) {
  const examples = make("datalist", { id: `examples-${Math.random()}` });
  const input = make("input", {
    "aria-label": "pbm command", "autocomplete": "off", "autocapitalize": "off", "spellcheck": "false", "maxlength": 4000, "list": examples.id,
  });
  backend.frames.add(({ about }) => {
    if (!about) return;
    const lines = backend.palettes.flatMap(palette => palette.commands.map(command => command.example));
    update(examples, lines, () => lines.map(value => make("option", { value })));
    input.placeholder = backend.firstCommand;
  });

  /** @param {SubmitEvent} event The prompt is free while an operation waits. A line that is refused stays, to be corrected. */
  function submit(event) {
    event.preventDefault();
    const entered = input.value;
    let isAnswered = false;
    backend.commands.type((entered.trim() || input.placeholder).replace(/^pbm\s+/, ""), {
      onOutput({ error }) {
        if (!isAnswered && !error && input.value === entered) input.value = "";
        isAnswered = true;
      },
    });
  }

  return make("form", { class: "prompt", submit }, make("span", { title: "As in pbm, the lab's console" }, "pbm"), input, examples,
    make("div", { class: "buttons" }, make("button", {}, "Run"), button("All…", () => openCommands(backend), { "aria-keyshortcuts": "c" })));
}

customElements.define("run-console", RunConsole);
