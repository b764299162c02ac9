// <source-panel> shows the file that has the line of the message on the stage. The reader edits it in their own editor.
import { button, make, put, say } from "../base/dom.js";
import { messageOf } from "../base/words.js";

const WHAT_DEBUG_DOES = "Takes the run again in a process that waits for your debugger, and stops in this handler";

export class SourcePanel extends HTMLElement {
  #name = make("h2");
  #lines = make("ol", { "class": "scroll", "tabindex": 0, "aria-label": "The source" });
  #debug = button("Debug this message", () => this.#backend.begin({ do: "debug" }), { title: WHAT_DEBUG_DOES });
  /** The file that is shown or being read; empty for none. */
  #file = "";
  /** @type {number | undefined} */
  #line;
  #backend;

  /** @param {import("./project-backend.js").ProjectBackend} backend */
  constructor(backend) {
    super();
    this.#backend = backend;
    this.className = "panel";
    this.hidden = true;
    this.append(make("div", { class: "head" }, this.#name, this.#debug), this.#lines);
    backend.frames.add(frame => this.#show(frame));
  }

  /** @param {import("../run/backend.js").Frame} frame A new run may be of a changed file. */
  #show({ about, play }) {
    const [source] = play?.lines ?? [];
    const file = source?.file ?? this.#file;
    this.#line = source?.number;
    this.#debug.hidden = !source;
    if (file && (file !== this.#file || about)) this.#read(file);
    else this.#mark();
  }

  /** @param {string} file */
  async #read(file) {
    this.#file = file;
    const text = await this.#backend.askProject({ do: "source", file }).then(answer => String(answer.text), messageOf);
    if (file !== this.#file) return;
    this.hidden = false;
    this.#name.title = file;
    say(this.#name, file.split(/[\\/]/).at(-1));
    put(this.#lines, text.split(/\r?\n/).map(line => make("li", {}, line || " ")));
    this.#mark();
  }

  #mark() {
    const marked = this.#line ? this.#lines.children[this.#line - 1] : undefined;
    const before = this.#lines.querySelector("[aria-current]");
    if (marked === before) return;
    before?.removeAttribute("aria-current");
    if (!(marked instanceof HTMLElement)) return;
    marked.ariaCurrent = "step";
    this.#lines.scrollTop = marked.offsetTop - this.#lines.clientHeight / 3;
  }
}

customElements.define("source-panel", SourcePanel);
