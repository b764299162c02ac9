// The files of a reader's work in the editor, with the lines that just ran and the compiler's complaints.
import { button, make } from "../base/dom.js";
import { askForPath, confirmRemoval, firstTextOf, listFiles } from "./file-sheets.js";
import { FileTabs } from "./file-tabs.js";
import { index } from "./site.js";
import { isSource } from "./work.js";

/** @typedef {import("./types.js").Mistake} Mistake */
/** @typedef {import("./editor.js").Editor} Editor */

export class Sources {
  /** @type {Record<"open" | "rename" | "remove", (path: string) => void>} */
  #actions = { open: path => this.open(path), rename: path => this.#rename(path), remove: path => this.#remove(path) };
  #adder = button("Add a file…", () => this.#add());
  tools = make("div", { class: "buttons file-tools" }, this.#adder, button("Files…", () => this.#work && listFiles(this.#work, this.#actions)));
  tabs = new FileTabs(this.#actions);
  place = make("div", { "class": "editor", "role": "tabpanel", "aria-label": "Source" });
  /** The file that is shown. Empty until the work is loaded. */
  path = "";
  /** @type {Mistake[]} */
  mistakes = [];
  /** @type {import("./work.js").Work | undefined} */
  #work;
  /** @type {Promise<Editor> | undefined} */
  #loading;
  /** @type {Editor | undefined} */
  #editor;
  /** @type {{file: string, number: number}[]} */
  #ran = [];
  #followsRun = true;
  #listeners;

  /** @param {{onChange: () => void, onRun: () => void, ask: import("./editor-help.js").Ask}} listeners */
  constructor(listeners) {
    this.#listeners = listeners;
  }

  /** @param {import("./work.js").Work} work */
  setWork(work) {
    this.#work = work;
    this.path = "";
    this.mistakes = [];
    this.#ran = [];
    this.#followsRun = true;
    this.#adder.hidden = work.folder.kind === "model";
    this.#editor?.forget();
    this.tabs.show([], "");
  }

  /** @returns {Promise<boolean>} Whether it has put a work into the editor that was not there before. */
  async load() {
    const work = this.#work;
    const listeners = { ...this.#listeners, onChange: this.#change.bind(this) };
    this.#loading ??= import("./editor.js").then(({ createEditor }) => createEditor(this.place, listeners)).catch(error => {
      this.#loading = undefined;
      throw error;
    });
    [this.#editor] = await Promise.all([this.#loading, work?.load()]);
    if (!work || work !== this.#work || this.path) return false;
    const paths = Object.keys(work.files);
    const role = index.algorithms.find(({ name }) => name === work.folder.name)?.role;
    const main = paths.find(path => `/${path}`.endsWith(`/${work.isAkka ? "Program" : role}.cs`)) ?? paths.find(isSource) ?? paths[0];
    const edited = Object.keys(work.edits).filter(path => paths.includes(path));
    this.#show(edited.includes(main) ? main : edited[0] ?? main);
    return true;
  }

  /** @param {string} path Shows this file, and no longer follows the run. */
  open(path) {
    this.#followsRun = false;
    this.#show(path);
    this.mark(this.#ran);
  }

  /** @type {(type: string) => boolean} Shows the file of a class, if the work has it. */
  tryToShow(type) {
    const declaration = new RegExp(`class ${type.replace(/\W/g, "")}[(<]`);
    const files = Object.entries(this.#work?.files ?? {});
    const [path] = files.find(([name]) => name.endsWith(`/${type}.cs`)) ?? files.find(([, text]) => declaration.test(text)) ?? [];
    if (path) this.open(path);
    return Boolean(path);
  }

  /** @param {{file: string, number: number}[]} ran Until the reader chooses a file, it turns to the one with most of these lines. */
  mark(ran) {
    if (!this.#editor || !this.path) return;
    this.#ran = ran;
    /** @param {string} path */
    const linesOf = path => ran.filter(line => line.file === path).map(line => line.number);
    const [busiest] = ran.map(line => line.file).sort((one, other) => linesOf(other).length - linesOf(one).length);
    if (this.#followsRun && busiest && busiest !== this.path && !this.#editor.isInUse()) this.#show(busiest);
    this.#editor.mark(linesOf(this.path));
  }

  /** @param {Mistake[]} mistakes */
  underline(mistakes) {
    this.mistakes = mistakes;
    this.#show(this.path);
  }

  /** @param {Mistake} mistake */
  goTo({ file, line, column }) {
    this.#show(file);
    if (this.path === file) this.#editor?.goTo(line, column);
  }

  /** @param {string} path */
  #show(path) {
    const work = this.#work;
    if (!work || !this.#editor || !Object.hasOwn(work.files, path)) return;
    this.path = path;
    this.#editor.show(path, work.files[path], !work.canEdit(path));
    this.#editor.underline(this.mistakes.filter(mistake => mistake.file === path));
    this.#showTabs(work);
  }

  /** @param {import("./work.js").Work} work */
  #showTabs(work) {
    this.tabs.show(Object.keys(work.files).map(path => {
      const mistakes = this.mistakes.filter(mistake => mistake.file === path);
      const warnings = mistakes.filter(mistake => mistake.isWarning).length;
      return { path, isChanged: work.hasOriginals && Object.hasOwn(work.edits, path), errors: mistakes.length - warnings, warnings };
    }), this.path);
  }

  /** @param {string} text */
  #change(text) {
    if (!this.#work) return;
    this.#followsRun = false;
    this.#work.change(this.path, text);
    this.#showTabs(this.#work);
    this.mark([]);
    this.#listeners.onChange();
  }

  #add() {
    const work = this.#work;
    if (!work) return;
    askForPath(work, "", path => {
      const text = firstTextOf(work, path, this.path);
      this.#changeFiles(work, { [path]: text }, path);
      this.#editor?.goTo(text.split("\n").length, 1);
    });
  }

  /** @param {string} old */
  #rename(old) {
    const work = this.#work;
    if (work?.canRemove(old)) askForPath(work, old, path => this.#changeFiles(work, { [old]: null, [path]: work.files[old] }, path));
  }

  /** @param {string} path */
  #remove(path) {
    const work = this.#work;
    const paths = Object.keys(work?.files ?? {});
    if (!work?.canRemove(path) || paths.length < 2) return;
    const next = path === this.path ? paths[paths.indexOf(path) - 1] ?? paths[1] : this.path;
    confirmRemoval(path, () => this.#changeFiles(work, { [path]: null }, next));
  }

  /** @type {(work: import("./work.js").Work, changes: import("./work.js").Edits, next: string) => void} It then shows the next file. */
  #changeFiles(work, changes, next) {
    if (work !== this.#work) return;
    work.changeAll(changes);
    this.#editor?.forget(Object.keys(changes));
    this.#ran = [];
    this.open(next);
    this.#listeners.onChange();
  }
}
