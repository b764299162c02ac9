// <program-console> is the console of a reader's program: what it prints, a line to type into, and the check of its description.
// With a cluster the stage needs the room, so the output is in the story's list, and only the controls are here.
import { openSheet } from "../base/dialogs.js";
import { button, make, put, say, update } from "../base/dom.js";
import { isStandalone } from "./akka-frames.js";
import { elementsOf } from "./output.js";

/** @typedef {import("./backend.js").Backend & {playback?: import("./playback.js").Playback}} Backend */

const WHAT_FINISH_DOES = "Ends all faults, waits for the nodes, and checks the whole history, as lab simulate does";

/** @type {(backend: Backend) => Promise<void>} */
export async function openWholeOutput({ commands }) {
  const outputs = await commands.read("program", "output");
  openSheet("All output", make("div", { class: "output" }, outputs.flatMap(elementsOf)));
}

export class ProgramConsole extends HTMLElement {
  #lines = make("ol", { "class": "scroll", "tabindex": 0, "aria-label": "The program's output",
    "data-empty": "It has printed nothing yet." });
  #input = make("input", { "aria-label": "A line for the program", "autocomplete": "off", "maxlength": 1000 });
  #reader = make("select", { "aria-label": "The node that gets the line" });
  #form = make("form", { submit: (/** @type {Event} */ event) => this.#send(event) },
    this.#reader, this.#input, make("button", {}, "Enter"));
  #wholeOutput = button("All output", () => openWholeOutput(this.#backend), { class: "whole-output" });
  #replaced = button("", () => this.#showReplaced());
  #finish = button("Finish and check", () => this.#check(), { title: WHAT_FINISH_DOES });
  #join = button("Join the nodes", () => this.#joinNodes(), { class: "primary" });
  #clockRemark = make("span", { class: "dim clock-remark" });
  #backend;

  /** @param {Backend} backend */
  constructor(backend) {
    super();
    this.#backend = backend;
    this.hidden = true;
    this.append(this.#lines, make("div", { class: "buttons" },
      this.#form, this.#join, this.#finish, this.#wholeOutput, this.#replaced, this.#clockRemark));
    backend.frames.add(({ akka }) => this.#show(akka));
  }

  /** @param {import("./frames.js").AkkaFrame | undefined} akka */
  #show(akka) {
    this.hidden = !akka?.program || !akka.ownLog; // The unedited bank has no output, and its page is about the cluster.
    if (!akka?.program || this.hidden) return;
    const { program: { reading, replaced, clients, canJoin, clockRemark }, ownLog = [], nodes } = akka;
    this.#lines.hidden = !isStandalone(akka);
    this.#wholeOutput.hidden = this.#lines.hidden;
    this.classList.toggle("alone", !this.#lines.hidden);
    if (!this.#lines.hidden) this.#showLines(ownLog, nodes.length > 1);
    this.#showInput(reading);
    say(this.#clockRemark, clockRemark);
    this.#clockRemark.hidden = !clockRemark;
    this.#join.hidden = !canJoin;
    this.#finish.hidden = clients === "none";
    this.#finish.disabled = clients !== "sending";
    this.#replaced.hidden = replaced.length === 0;
    update(this.#replaced, replaced.length, () => `What the lab replaces (${replaced.length})`);
  }

  /**
   * Scrolls along, unless the reader has scrolled up.
   * @type {(newestFirst: import("./frames.js").AkkaLogLine[], namesNodes: boolean) => void}
   */
  #showLines(newestFirst, namesNodes) {
    const list = this.#lines;
    const isAtEnd = list.scrollHeight - list.scrollTop - list.clientHeight < 24;
    update(list, [newestFirst, namesNodes], () => [...newestFirst].reverse().map(({ at, node, level, text }) => make("li",
      { class: `level-${level}` }, make("span", { class: "dim" }, this.#backend.nameOf(at), namesNodes && ` ${node}`), make("span", {}, text))));
    if (isAtEnd) list.scrollTop = list.scrollHeight;
  }

  /** @param {string[]} reading The line stays while it has the focus, because a program is not reading while it handles the last one. */
  #showInput(reading) {
    this.#input.placeholder = reading.length > 0 ? "The program waits for a line" : "The program is not reading";
    if (reading.length === 0 && this.#form.contains(document.activeElement)) return;
    const chosen = this.#reader.value;
    this.#form.hidden = reading.length === 0;
    this.#reader.hidden = reading.length < 2;
    update(this.#reader, reading, () => reading.map(node => make("option", { selected: node === chosen && "" }, node)));
  }

  /** @param {Event} event */
  async #send(event) {
    event.preventDefault();
    const line = this.#input.value;
    this.#input.value = "";
    await this.#backend.commands.run("program", "input", { line, node: this.#reader.value || undefined });
    this.#backend.playback?.play();
  }

  async #joinNodes() {
    await this.#backend.commands.run("program", "join");
    this.#backend.playback?.play();
  }

  async #check() {
    const backend = this.#backend;
    const finished = backend.commands.run("client", "finish");
    backend.playback?.hurry(({ akka }) => akka?.program?.clients === "finished");
    await finished;
  }

  #showReplaced() {
    const list = make("ul", { class: "stack" });
    put(list, this.#backend.frame?.akka?.program?.replaced.map(sentence => make("li", {}, sentence)));
    const why = make("p", {}, "This run reaches no real socket or database. All your other settings take effect.");
    openSheet("What the lab replaces", why, list);
  }
}

customElements.define("program-console", ProgramConsole);
