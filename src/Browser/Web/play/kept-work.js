// The one store of a reader's work: code, Settings, runs, and attempts at a lesson's step. This is stored data.
//
// The browser keeps a list of versions. Each has a key of its own, which only the page that began it writes, so no tab overwrites
// another's work. When something replaces the open work, a new version begins, and the old one stays until the reader removes it.
// A tab also notes what it has open, so that a reload shows its own work and not the newest of another tab.
import { ofBrowser, ofTab, parseStored } from "./storage.js";

/**
 * @typedef {object} Subject What several versions can be versions of.
 * @property {"code" | "settings" | "run" | "lesson"} kind
 * @property {string} name Unique within its kind.
 * @property {string} title
 * @property {string} [address] Where it opens. Code that 0.6.0 kept has none.
 *
 * @typedef {Subject & {key: string, content: string, summary: string, time: number, continues?: string}} Version
 *   `continues` is the stamp of the version that the reader went on from by typing.
 */

const VERSIONS = "actorlab.kept.1 ";
/** Up to 0.6.0, the browser kept one version of each folder of code under this prefix. Tabs use it for their notes. */
export const CODE = "actorlab.code.1 ";
export const RUN = "actorlab.run.1 ";
const SETTINGS = "actorlab.hocon.1 ";
const LESSON = "actorlab.lesson.1 ";

/** An edit that removes a line or more letters than this at once, such as a paste over all, begins a new version. */
const MAX_LETTERS_REMOVED = 80;

/** @param {Pick<Subject, "kind" | "name">} subject A run and its Settings belong to one entry of the tab's history. */
const noteKeyOf = ({ kind, name }) =>
  ({ code: CODE + name, lesson: LESSON + name, run: `${history.state?.key}`, settings: SETTINGS + history.state?.key })[kind];

/** @param {Version} version It changes with each write. */
const stampOf = ({ key, time }) => `${key} ${time}`;

/** @param {string} prefix */
export const newKey = prefix => `${prefix}${Date.now()} ${Math.random()}`;

/** @param {string} address Gives the subject of its page, without a kind. */
export function pageAt(address) {
  const title = /^#\d+\//.test(address) ? "From links" : address.replace(/^#(steer\/|code\/)?|\/program$/g, "");
  return { address, name: address, title };
}

/** @param {string} key @returns {Version} */
function releasedCode(key) {
  const name = key.slice(CODE.length);
  return { key, kind: "code", name, title: name.replace(/^\w+ /, "").replace(" drop:", "/"), content: ofBrowser.get(key) ?? "", summary: "", time: 0 };
}

/** @param {Version} version Of a subject on the open page. A run goes on as it is watched, so it is never equal to its version. */
export const isOpen = version => version.content === (version.kind === "code" ? codeOf(version.name) : noteOf(version));

/** @param {string} prefix Gives the rest of each name of code that begins with it. */
export function codeNamesUnder(prefix) {
  const kept = allVersions().filter(({ kind }) => kind === "code").map(({ name }) => name);
  const names = new Set([...kept, ...ofTab.keys(CODE).map(key => key.slice(CODE.length))]);
  return [...names].filter(name => name.startsWith(prefix)).map(name => name.slice(prefix.length)).sort();
}

export const hasVersions = () => ofBrowser.keys(VERSIONS).length + ofBrowser.keys(CODE).length > 0;

/** @returns {Version[]} The newest first. */
export function allVersions() {
  const stored = ofBrowser.keys(VERSIONS).map(key => ({ ...parseStored(ofBrowser.get(key)), key }));
  const sound = stored.filter(version => ["kind", "name", "title", "content", "summary"].every(field => typeof version[field] === "string"));
  return [...sound, ...ofBrowser.keys(CODE).map(releasedCode)].sort((one, other) => other.time - one.time);
}

/** @param {Pick<Subject, "kind" | "name">} subject */
export const versionsOf = ({ kind, name }) => allVersions().filter(version => version.kind === kind && version.name === name);

/** @param {Pick<Subject, "kind" | "name">} subject */
const noteOf = subject => ofTab.get(noteKeyOf(subject));

/** @type {(name: string) => string | undefined} The code that this tab has open, or else the newest of any tab. */
export const codeOf = name => noteOf({ kind: "code", name }) ?? versionsOf({ kind: "code", name })[0]?.content;

/**
 * In a full storage, the oldest versions that the reader went on from make room, if that is enough.
 * @param {Version} version
 * @returns {boolean} Whether the browser has taken it.
 */
function store(version) {
  const { key, ...fields } = version;
  const text = JSON.stringify(fields);
  if (ofBrowser.set(key, text)) return true;
  const versions = allVersions();
  const continued = new Set(versions.map(({ continues }) => continues));
  const dispensable = versions.filter(old => old.key !== key && continued.has(stampOf(old))).reverse();
  const texts = new Map(dispensable.map(old => [old.key, ofBrowser.get(old.key) ?? ""]));
  for (const old of texts.keys()) {
    ofBrowser.remove(old); // This also tries the refused text again.
    if (!ofBrowser.isUnstored(key)) return true;
  }
  for (const [old, oldText] of texts) ofBrowser.set(old, oldText);
  return false;
}

/** @type {(subject: Subject, content: string, summary: string, outgrown?: Version[]) => void} It has all that the outgrown ones have. */
export function addVersion(subject, content, summary, outgrown = []) {
  const isStored = store({ ...subject, content, summary, key: newKey(VERSIONS), time: Date.now() });
  for (const { key } of outgrown) {
    if (isStored || ofBrowser.isUnstored(key)) ofBrowser.remove(key);
  }
}

/** @param {Version[]} versions */
export function removeVersions(versions) {
  for (const version of versions) {
    if (noteOf(version) === version.content) ofTab.remove(noteKeyOf(version));
    ofBrowser.remove(version.key);
  }
}

/** @type {(name: string, address: string) => void} With the runs and Settings at its address. */
export function removeCode(name, address) {
  removeVersions(allVersions().filter(version => version.name === name || version.name === address));
  ofTab.remove(CODE + name);
}

export function removeAllWork() {
  for (const key of [CODE, RUN, SETTINGS, LESSON].flatMap(prefix => ofTab.keys(prefix))) ofTab.remove(key);
  for (const key of [VERSIONS, CODE].flatMap(prefix => ofBrowser.keys(prefix))) ofBrowser.remove(key);
}

/** @param {Version} version Makes it the newest of its subject, and what the present entry of the history opens. */
export function bringBack(version) {
  ofTab.set(noteKeyOf(version), version.content);
  store({ ...version, key: newKey(VERSIONS), time: Date.now(), continues: stampOf(version) });
}

/** @type {(before: string, after: string) => {removed: string, line: string}} What an edit removes, and its first line that has words. */
export function editBetween(before, after) {
  const shorter = Math.min(before.length, after.length);
  let start = 0;
  while (start < shorter && before[start] === after[start]) start++;
  let end = 0;
  while (end < shorter - start && before.at(-1 - end) === after.at(-1 - end)) end++;
  const blanks = Math.max(0, after.slice(start, after.length - end).search(/\S/));
  const lastLetter = after.slice(0, start + blanks + 1).trimEnd().length - 1;
  const [line] = after.slice(after.lastIndexOf("\n", lastLetter) + 1).trimStart().split("\n", 1);
  return { removed: before.slice(start, before.length - end), line: line.slice(0, 100) };
}

/** The work on one subject that this page has open. Its changes go into one version, until it leaves that. */
export class Draft {
  /** @type {{key: string, continues?: string} | undefined} */
  #version;
  #noteKey;

  /** @param {Subject} subject */
  constructor(subject, content = noteOf(subject)) {
    this.subject = subject;
    this.#noteKey = noteKeyOf(subject);
    this.content = content;
  }

  /** @param {string} content Only for this tab: it is not worth a version. */
  note(content) {
    this.content = content;
    ofTab.remove(this.#noteKey); // If the new note is refused, the old one must not hide a newer version after a reload.
    ofTab.set(this.#noteKey, content);
  }

  /**
   * @param {string} content
   * @param {string} summary
   * @param {string} [removed] What the reader has removed to get there.
   */
  keep(content, summary, removed = "") {
    if (removed.length > MAX_LETTERS_REMOVED) this.leave();
    else if (removed.includes("\n") && /\w/.test(removed)) this.#version = undefined; // A full storage may drop the version before.
    if (!this.#version) {
      const base = versionsOf(this.subject).find(version => version.content === this.content);
      this.#version = { key: newKey(VERSIONS), continues: base && stampOf(base) };
    }
    this.note(content);
    store({ ...this.subject, ...this.#version, content, summary, time: Date.now() });
  }

  /** The version stays as it is, and the next change begins another. */
  leave() {
    this.#version = { key: newKey(VERSIONS) };
  }
}
