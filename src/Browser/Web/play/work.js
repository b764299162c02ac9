// The source of what is open, and the reader's changes to it, which the browser keeps.
import { index, loadJson } from "./site.js";

/** @type {Record<string, string>} What the file of a folder's sources ends in. */
const ENDINGS = { classic: "json", own: "json", model: "model.json", exercise: "exercise.json", actors: "actors.json" };

/** @param {string} path */
export const isSource = path => path.endsWith(".cs");

export class Work {
  /**
   * @param {import("./types.js").Folder} folder
   * @param {import("../run/page.js").PageNotice} notice
   * @param {string} [ofLink] For code that came with a link, which must not replace the reader's own: something that names the link.
   * @param {Record<string, string>} [linkEdits]
   */
  constructor(folder, notice, ofLink = "", linkEdits = {}) {
    const { algorithms, models, exercises, actors } = index;
    const known = { classic: algorithms, model: models, exercise: exercises, actors, own: [{ name: "own" }] }[folder.kind];
    if (!known?.some(one => one.name === folder.name)) throw new Error(`The playground has nothing called “${folder.name.slice(0, 60)}”.`);
    this.folder = folder;
    this.notice = notice;
    this.key = `actorlab.code.1 ${folder.kind} ${folder.name} ${ofLink}`.trim();
    /** @type {Record<string, string>} The lab's files, once they are loaded. */
    this.originals = {};
    /** @type {Record<string, string>} The files that differ from those. */
    this.edits = this.#stored() ?? linkEdits;
  }

  get isChanged() {
    return Object.keys(this.edits).length > 0;
  }

  get files() {
    return { ...this.originals, ...this.edits };
  }

  async load() {
    this.originals = await loadJson(`sources/${this.folder.name}.${ENDINGS[this.folder.kind]}`);
  }

  /**
   * @param {string} path
   * @param {string} text
   */
  change(path, text) {
    // Another tab may have changed another file meanwhile.
    this.edits = { ...this.edits, ...this.#stored(), [path]: text };
    if (text === this.originals[path]) delete this.edits[path];
    this.#store();
  }

  reset() {
    this.edits = {};
    this.#store();
  }

  #store() {
    try {
      if (this.isChanged) localStorage.setItem(this.key, JSON.stringify(this.edits));
      else localStorage.removeItem(this.key);
    } catch {
      this.notice.tell("This browser does not keep your code: copy it, or make a link under Share, before you leave.");
    }
  }

  /** @returns {Record<string, string> | undefined} */
  #stored() {
    try {
      return JSON.parse(localStorage.getItem(this.key) ?? "null") ?? undefined;
    } catch {
      return undefined;
    }
  }
}
