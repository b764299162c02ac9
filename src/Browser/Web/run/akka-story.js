// <akka-story> says what an Akka cluster is waiting for, and what has happened, each event with the line that Akka logged.
import { openSheet } from "../base/dialogs.js";
import { button, make, update } from "../base/dom.js";
import { shorten } from "../base/words.js";
import { isStandalone, viewpointOf } from "./akka-frames.js";
import { operationOf } from "./operation.js";
import { elementsOf } from "./output.js";
import { openWholeOutput } from "./program-console.js";

/** @typedef {import("./frames.js").AkkaLogLine} LogLine */

/** As many as `log tail` gives at once. */
const MAX_LINES = 10_000;

/** @param {LogLine} line Beside an event it has no room for its node's address, or for long lists of members. */
const gistOf = ({ text }) => shorten(text.replace(/^Cluster Node \S+ - | \[Member\(.*/g, ""), 150);

export class AkkaStory extends HTMLElement {
  #waits = make("div", { "class": "waits scroll", "tabindex": 0, "role": "group", "aria-label": "What the cluster is waiting for" });
  #tabs = ["Events", "Your log", "Akka's log", "Requests"].map(name => button(name, () => this.#choose(name)));
  #list = make("ol", { "class": "scroll", "tabindex": 0, "data-empty": "Nothing yet." });
  #wholeLog = button("Show the whole log", () => this.#showWholeLog());
  #chosen = "";
  #backend;

  /** @param {import("./backend.js").Backend} backend */
  constructor(backend) {
    super();
    this.#backend = backend;
    this.hidden = true;
    this.append(this.#waits, make("div", { class: "joined" }, this.#tabs), this.#wholeLog, this.#list);
    backend.frames.add(() => this.#show());
  }

  /** @param {string} name */
  #choose(name) {
    this.#chosen = name;
    this.#show();
  }

  async #showWholeLog() {
    if (this.#tabs[1].ariaCurrent === "true") return openWholeOutput(this.#backend);
    const outputs = await this.#backend.commands.read("log", "tail", { lines: MAX_LINES });
    openSheet("The whole log", make("div", { class: "output" }, outputs.flatMap(elementsOf)));
  }

  #show() {
    const akka = this.#backend.frame?.akka;
    this.hidden = !akka || isStandalone(akka);
    if (!akka || this.hidden) return;
    const { explanation, events, log, ownLog } = akka;
    const isOffered = this.#chosen && (ownLog || this.#chosen !== "Your log");
    const shown = isOffered ? this.#chosen : ownLog?.length ? "Your log" : "Events";
    const lines = shown === "Your log" && ownLog ? ownLog : log;
    this.#tabs[1].hidden = !ownLog;
    const hasMore = shown === "Your log" ? akka.program : shown === "Akka's log" && this.#backend.commands.find("log", "tail");
    this.#wholeLog.hidden = !hasMore;
    /** @type {{at: number, text?: string, kind?: string, log?: LogLine}[]} */
    const entries = shown !== "Events" ? lines.map(line => ({ at: line.at, log: line })) : events;
    update(this.#waits, explanation, () => explanation.map(sentence => make("p", {}, viewpointOf(sentence), sentence.text)));
    for (const tab of this.#tabs) tab.ariaCurrent = String(tab.textContent === shown);
    this.#tabs[3].hidden = !this.#backend.scenario;
    if (shown === "Requests") {
      const operations = this.#backend.scenario?.operations;
      return update(this.#list, operations, () => operations?.map(operation => operationOf(operation, this.#backend.nameOf(operation.at))));
    }
    update(this.#list, entries, () => entries.map(({ at, text, kind, log: line }) => make("li", { class: kind },
      make("span", { class: "dim" }, this.#backend.nameOf(at)), " ", make("span", {}, text),
      line && make("code", { class: `level-${line.level}`, title: line.text }, `${line.node}: ${text ? gistOf(line) : line.text}`))));
  }
}

customElements.define("akka-story", AkkaStory);
