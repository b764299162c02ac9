// The files of a reader's work in the editor, with the lines that just ran and the compiler's complaints.
import { make, put } from "../base/dom.js";
import { createEditor } from "./editor.js";
import { index } from "./site.js";
import { isSource } from "./work.js";

/** @typedef {import("./types.js").Mistake} Mistake */

export class Sources {
  chooser = make("select", { "aria-label": "File", "change": () => this.#choose() });
  place = make("div", { class: "editor" });
  /** @type {Mistake[]} */
  mistakes = [];
  /** @type {import("./work.js").Work | undefined} */
  #work;
  /** @type {ReturnType<typeof createEditor> | undefined} */
  #loading;
  /** @type {Awaited<ReturnType<typeof createEditor>> | undefined} */
  #editor;
  /** @type {{file: string, number: number}[]} */
  #ran = [];
  #followsRun = true;
  #listeners;

  /** @param {{onChange: () => void, onRun: () => void}} listeners */
  constructor(listeners) {
    this.#listeners = listeners;
  }

  /** @param {import("./work.js").Work} work */
  setWork(work) {
    this.#work = work;
    this.mistakes = [];
    this.#ran = [];
    this.#followsRun = true;
    this.#editor?.forget();
    put(this.chooser);
  }

  /** @returns {Promise<boolean>} Whether it has put a work into the editor that was not there before. */
  async load() {
    const work = this.#work;
    this.#loading ??= createEditor(this.place, { ...this.#listeners, onChange: text => this.#change(text) }).catch(error => {
      this.#loading = undefined;
      throw error;
    });
    [this.#editor] = await Promise.all([this.#loading, work?.load()]);
    if (!work || work !== this.#work || this.chooser.length > 0) return false;
    const paths = Object.keys(work.files);
    const role = index.algorithms.find(({ name }) => name === work.folder.name)?.role;
    put(this.chooser, paths.map(path => make("option", { value: path }, path.slice(path.indexOf("/") + 1))));
    this.#show(Object.keys(work.edits)[0] ?? paths.find(path => path.endsWith(`/${role}.cs`)) ?? paths.find(isSource) ?? paths[0]);
    return true;
  }

  /** @param {string} path Of a file that the work has just got. */
  add(path) {
    this.chooser.append(make("option", { value: path }, path));
    this.#choose(path);
  }

  /** @type {(type: string) => boolean} Shows the file of a class, if the work has it. */
  tryToShow(type) {
    const declaration = new RegExp(`class ${type.replace(/\W/g, "")}[(<]`);
    const files = Object.entries(this.#work?.files ?? {});
    const [path] = files.find(([name]) => name.endsWith(`/${type}.cs`)) ?? files.find(([, text]) => declaration.test(text)) ?? [];
    if (path) this.#choose(path);
    return Boolean(path);
  }

  /** @param {{file: string, number: number}[]} ran Until the reader chooses a file, it turns to the one with most of these lines. */
  mark(ran) {
    if (!this.#editor || this.chooser.length === 0) return;
    this.#ran = ran;
    /** @param {string} path */
    const linesOf = path => ran.filter(line => line.file === path).map(line => line.number);
    const [busiest] = ran.map(line => line.file).sort((one, other) => linesOf(other).length - linesOf(one).length);
    if (this.#followsRun && busiest && busiest !== this.chooser.value && !this.#editor.isInUse()) this.#show(busiest);
    this.#editor.mark(linesOf(this.chooser.value));
  }

  /** @param {Mistake[]} mistakes */
  underline(mistakes) {
    this.mistakes = mistakes;
    this.#show(this.chooser.value);
  }

  /** @param {Mistake} mistake */
  goTo({ file, line, column }) {
    if (!this.#work?.files[file]) return;
    this.#show(file);
    this.#editor?.goTo(line, column);
  }

  /** @type {(path?: string) => void} */
  #choose(path = this.chooser.value) {
    this.#followsRun = false;
    this.#show(path);
    this.mark(this.#ran);
  }

  /** @param {string} path */
  #show(path) {
    if (!this.#work) return;
    this.chooser.value = path;
    this.#editor?.show(path, this.#work.files[path], this.#work.folder.kind === "model" || !isSource(path));
    this.#editor?.underline(this.mistakes.filter(mistake => mistake.file === path));
  }

  /** @param {string} text */
  #change(text) {
    this.#followsRun = false;
    this.#work?.change(this.chooser.value, text);
    this.mark([]);
    this.#listeners.onChange();
  }
}
