// The source of what is open, and the reader's changes to it, which the browser keeps.
import { addressOfCode } from "./kept-code.js";
import { CODE, codeOf, Draft, editBetween, pageAt, versionsOf } from "./kept-work.js";
import { index, loadJson } from "./site.js";
import { parseStored } from "./storage.js";

/** @type {Record<string, string>} What the file of a folder's sources ends in. */
const ENDINGS = { classic: "json", own: "json", model: "model.json", exercise: "exercise.json", program: "program.json" };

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

/** @type {(content: string | undefined) => Edits | undefined} Undefined if it is missing or damaged. */
export function editsIn(content) {
  const edits = parseStored(content);
  return typeof edits === "object" && Object.values(edits).every(text => text === null || typeof text === "string") ? edits : undefined;
}

/** @type {(one: Edits, other: Edits) => string | undefined} */
const firstDifference = (one, other) => Object.keys({ ...one, ...other }).find(path => one[path] !== other[path]);

export class Work {
  #draft;
  #linkEdits;

  /**
   * @param {import("./types.js").Folder} folder
   * @param {string} [ofLink] For code that came with a link, which must not replace the reader's own: something that names the link.
   * @param {Edits} [linkEdits]
   */
  constructor(folder, ofLink = "", linkEdits = {}) {
    const { algorithms, models, exercises, programs = [] } = index;
    const program = [...programs, { name: "new" }, { name: DROPPED }];
    const known = { classic: algorithms, model: models, exercise: exercises, actors: programs, program, own: [{ name: "own" }] }[folder.kind];
    if (!known?.some(one => one.name === folder.name)) throw new Error(`The playground has nothing called “${folder.name.slice(0, 60)}”.`);
    this.folder = folder;
    this.name = `${folder.kind} ${folder.name} ${ofLink}`.trim();
    this.key = CODE + this.name;
    /** @type {Record<string, string>} The lab's files, once they are loaded. */
    this.originals = {};
    /** @type {Record<string, string>} Files that are compiled with the others, and have no tab. */
    this.unlisted = {};
    this.isFromLink = ofLink !== "";
    /** Whether Reset leads to the code of a link, and not to the lab's. */
    this.hasSender = Object.keys(linkEdits).length > 0;
    this.#linkEdits = this.isAkka ? linkEdits : withoutRemoved(linkEdits);
    this.#draft = new Draft({ ...pageAt(addressOfCode(this.name) ?? location.hash), kind: "code", name: this.name }, codeOf(this.name));
    const edits = editsIn(this.#draft.content) ?? this.#linkEdits;
    /** @type {Edits} The files that differ from the originals. */
    this.edits = this.isAkka ? edits : withoutRemoved(edits);
  }

  get isAkka() {
    return this.folder.kind === "program" || this.isOutdated;
  }

  /** Whether it has changes to an example of 0.5.0, which was not a whole program. They open as text. */
  get isOutdated() {
    return this.folder.kind === "actors";
  }

  /** What the compiler takes it for. Undefined if it is only there to be read. */
  get codeKind() {
    const { kind } = this.folder;
    return kind === "model" || kind === "actors" ? undefined : kind;
  }

  get hasOriginals() {
    return !this.isOutdated && (this.folder.kind !== "program" || this.folder.name !== DROPPED);
  }

  get isChanged() {
    return Object.keys(this.edits).length > 0;
  }

  get files() {
    return withoutRemoved({ ...this.originals, ...this.edits });
  }

  /** All files as they are now, for what is saved from their run. */
  get source() {
    return { name: this.folder.name, files: this.files, isEdited: this.isChanged };
  }

  /** Whether the reader has changed the code of its link. */
  get differsFromLink() {
    return firstDifference(this.edits, this.#linkEdits) !== undefined;
  }

  /** A file that differs in the newest version, which is then another tab's. */
  get changedElsewhere() {
    const newest = editsIn(versionsOf(this.#draft.subject)[0]?.content);
    return newest && firstDifference(this.edits, newest);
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
    const before = this.files;
    const paths = Object.keys(changes);
    this.edits = { ...this.edits, ...changes };
    for (const [path, text] of Object.entries(changes)) {
      if (text === (Object.hasOwn(this.originals, path) ? this.originals[path] : null)) delete this.edits[path];
    }
    if (paths.length === 1 && changes[paths[0]] !== null) {
      const { removed, line } = editBetween(before[paths[0]] ?? "", changes[paths[0]] ?? "");
      this.#draft.keep(JSON.stringify(this.edits), `${paths[0]}: ${line}`, removed);
    } else {
      this.#replace(this.edits, "");
    }
  }

  /** @param {Edits} files Those of a drop, which stay as a version when the reader edits them. */
  begin(files) {
    this.#replace(files, "As it was dropped");
    this.#draft.leave();
  }

  /** @type {(files: Record<string, string>, summary: string) => void} Adds or replaces these. The text before stays as a version. */
  putFiles(files, summary) {
    this.#replace({ ...this.edits, ...files }, summary);
  }

  /** The code becomes the sender's or the lab's again. */
  reset() {
    this.#replace(this.#linkEdits, "As the link has it");
    this.#draft.leave();
  }

  /** @type {(edits: Edits, summary: string) => void} The text before stays as a version. */
  #replace(edits, summary) {
    this.edits = edits;
    this.#draft.leave();
    this.#draft.keep(JSON.stringify(edits), summary);
  }
}
