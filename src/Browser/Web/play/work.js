// The source of what is open, and the reader's changes to it, which the browser keeps.
import { index, loadJson } from "./site.js";

/** @type {Record<string, string>} What the file of a folder's sources ends in. */
const ENDINGS = {
  classic: "json", own: "json", model: "model.json", exercise: "exercise.json", actors: "actors.json", program: "program.json",
};

/** The program that a reader has brought. It has no originals. */
const DROPPED = "dropped";

export const MAX_FILES = 200;
export const MAX_LETTERS = 500_000;
const MAX_PATH_LENGTH = 200;
const NAME = /^[\p{L}\p{N}_.@#+(][\p{L}\p{M}\p{N}_.@#+(),'&= -]*$/u;

export const PATH_RULE = `There can be at most ${MAX_FILES} files, each with a name of its own such as Greeter.cs or Actors/Greeter.cs, `
  + `of at most ${MAX_PATH_LENGTH} letters, digits and simple punctuation.`;

/** @typedef {Record<string, string | null>} Edits By path. Null stands for an original that was removed. */

/** @param {string[]} paths They come from links too, and become paths in a zip, so each must stay inside its folder on any system. */
export function arePaths(paths) {
  /** @param {string} path */
  const isPath = path => path.length <= MAX_PATH_LENGTH && path.split("/").every(name => NAME.test(name) && !/[. ]$/.test(name));
  if (paths.length > MAX_FILES || !paths.every(isPath)) return false;
  const folded = paths.map(path => path.normalize().toLowerCase());
  return new Set(folded).size === paths.length && !folded.some(file => folded.some(other => other.startsWith(`${file}/`)));
}

/** @type {(edits: Edits) => Record<string, string>} */
export const withoutRemoved = edits =>
  Object.fromEntries(Object.entries(edits).flatMap(([path, text]) => text === null ? [] : [[path, text]]));

/** @param {string} path */
export const isSource = path => path.endsWith(".cs");

export class Work {
  /**
   * @param {import("./types.js").Folder} folder
   * @param {import("../run/page.js").PageNotice} notice
   * @param {string} [ofLink] For code that came with a link, which must not replace the reader's own: something that names the link.
   * @param {Edits} [linkEdits]
   */
  constructor(folder, notice, ofLink = "", linkEdits = {}) {
    const { algorithms, models, exercises, actors, programs = [] } = index;
    const program = [...programs, { name: "new" }, { name: DROPPED }];
    const known = { classic: algorithms, model: models, exercise: exercises, actors, program, own: [{ name: "own" }] }[folder.kind];
    if (!known?.some(one => one.name === folder.name)) throw new Error(`The playground has nothing called “${folder.name.slice(0, 60)}”.`);
    this.folder = folder;
    this.notice = notice;
    this.key = `actorlab.code.1 ${folder.kind} ${folder.name} ${ofLink}`.trim();
    /** @type {Record<string, string>} The lab's files, once they are loaded. */
    this.originals = {};
    /** @type {Record<string, string>} Files that are compiled with the others, and have no tab. */
    this.unlisted = {};
    this.isFromLink = ofLink !== "";
    const edits = this.#stored() ?? linkEdits;
    /** @type {Edits} The files that differ from those. */
    this.edits = this.isAkka ? edits : withoutRemoved(edits);
  }

  get isAkka() {
    return this.folder.kind === "program" || this.folder.kind === "actors";
  }

  get hasOriginals() {
    return this.folder.kind !== "program" || this.folder.name !== DROPPED;
  }

  get isChanged() {
    return Object.keys(this.edits).length > 0;
  }

  get files() {
    return withoutRemoved({ ...this.originals, ...this.edits });
  }

  /** The changed files of which another tab has stored another version since. */
  get replacedElsewhere() {
    const stored = this.#stored() ?? {};
    return Object.keys(this.edits).filter(path => stored[path] !== this.edits[path]);
  }

  async load() {
    if (this.hasOriginals) this.originals = await loadJson(`sources/${this.folder.name}.${ENDINGS[this.folder.kind]}`);
  }

  /** @param {string} path */
  canEdit(path) {
    return this.folder.kind === "program" || (this.folder.kind !== "model" && isSource(path));
  }

  /** @param {string} path An algorithm's own files stay, because the rest of the lab refers to them. */
  canRemove(path) {
    return this.canEdit(path) && (this.isAkka || !Object.hasOwn(this.originals, path));
  }

  /**
   * @param {string} path
   * @param {string} text
   */
  change(path, text) {
    this.changeAll({ [path]: text });
  }

  /** @param {Edits} changes Null removes a file. */
  changeAll(changes) {
    // Another tab may have changed another file meanwhile.
    this.edits = { ...this.edits, ...this.#stored(), ...changes };
    for (const [path, text] of Object.entries(changes)) {
      if (text === (Object.hasOwn(this.originals, path) ? this.originals[path] : null)) delete this.edits[path];
    }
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

  /** @returns {Edits | undefined} */
  #stored() {
    try {
      return JSON.parse(localStorage.getItem(this.key) ?? "null") ?? undefined;
    } catch {
      return undefined;
    }
  }
}
