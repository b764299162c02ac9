// Reads a program from what a reader has dropped or chosen: a folder, some files, or a zip. None of it leaves the page.
import { decodeText, notTextError } from "../base/text.js";
import { shorten } from "../base/words.js";
import { entriesOfZip } from "./unzip.js";
import { arePaths, isSource, MAX_FILES, MAX_LETTERS, PATH_RULE } from "./work.js";

/** @typedef {import("./unzip.js").Entry} Entry */

const MAX_ENTRIES = 5_000;
/** In UTF-16, that is as much as a whole program may have. */
const MAX_FILE_BYTES = 2 * MAX_LETTERS;
const MAX_NAMED = 5;

const SKIPPED_FOLDER = /^(bin|obj|node_modules|__MACOSX|TestResults|\..*)$/i;
const CLUTTER = /^(\._.*|\.DS_Store|Thumbs\.db|desktop\.ini)$|\.(dll|exe|pdb|so|dylib|png|jpe?g|gif|ico|pdf|zip|gz|nupkg|db|sqlite|woff2?|ttf|mp4)$/i;
const SECRET_NAME = /^(\.env([.-].*|rc)?|(.*\.)?secrets(\..*)?\.(json|config|ya?ml)|id_(rsa|dsa|ecdsa|ed25519).*|\.(npmrc|netrc|pgpass))$/i;
const SECRET_ENDING = /\.(env|key|pem|pfx|p12|p8|ppk|snk|crt|cer|der|jks|keystore|pubxml|publishsettings)$/i;
/** What the compiler and a program's configuration read. */
const ESSENTIAL = /\.(cs|csproj|props|targets|hocon|conf|config)$|(^|\/)(appsettings[^/]*|launchSettings)\.json$/i;

const TOO_LARGE = `This program is too large for the page, which takes ${MAX_FILES} files and ${MAX_LETTERS.toLocaleString("en")} letters: `
  + "drop only the folder of one project.";

/** @type {(file: File, path: string) => Entry} */
const entryOf = (file, path) => ({ path, size: file.size, read: async () => new Uint8Array(await file.arrayBuffer()) });

/** @type {(item: FileSystemEntry, entries: Entry[], seen: {count: number}) => Promise<void>} Adds the files at and below an item. */
async function walk(item, entries, seen) {
  if (++seen.count > MAX_ENTRIES) throw new Error(TOO_LARGE);
  if (item.isFile) {
    entries.push(entryOf(await new Promise((resolve, reject) => /** @type {FileSystemFileEntry} */ (item).file(resolve, reject)), item.fullPath));
  } else if (!SKIPPED_FOLDER.test(item.name)) {
    const reader = /** @type {FileSystemDirectoryEntry} */ (item).createReader();
    /** @type {() => Promise<FileSystemEntry[]>} Each call gives some more, and the last gives none. */
    const readSome = () => new Promise((resolve, reject) => reader.readEntries(resolve, reject));
    for (let some = await readSome(); some.length > 0; some = await readSome()) {
      for (const child of some) await walk(child, entries, seen);
    }
  }
}

/** @param {import("./files.js").Brought[]} items */
async function entriesOf(items) {
  const [first] = items;
  if (items.length === 1 && first instanceof File && /\.zip$/i.test(first.name)) return await entriesOfZip(first);
  /** @type {Entry[]} */
  const entries = [];
  const seen = { count: 0 };
  for (const item of items) {
    if (item instanceof File) entries.push(entryOf(item, item.webkitRelativePath || item.name));
    else await walk(item, entries, seen);
  }
  return entries;
}

/** @param {string} text Gives it as a download will have it: with LF line ends, and in UTF-8 whatever the file was in. */
const normalized = text => text.replace(/\r+\n|\r/g, "\n").replace(/^(<\?xml[^>]*encoding=["'])(?!utf-8)[\w-]+/i, "$1utf-8");

/** @param {[string, string][]} files */
const fits = files => files.length <= MAX_FILES && files.reduce((sum, [, text]) => sum + text.length, 0) <= MAX_LETTERS;

/** @param {string[]} paths Gives the folders that all of them are in, from the top. */
function commonFoldersOf(paths) {
  const folders = paths[0].split("/").slice(0, -1);
  while (folders.length > 0 && !paths.every(path => path.startsWith(`${folders.join("/")}/`))) folders.pop();
  return folders;
}

/** @type {(paths: string[], why: string) => string[]} A sentence about the files that were left out, if there are any. */
function leftOut(paths, why) {
  const names = paths.slice(0, MAX_NAMED).map(path => shorten(path.slice(path.lastIndexOf("/") + 1), 60)).join(", ");
  return paths.length > 0 ? [`Left out, ${why}: ${names}${paths.length > MAX_NAMED ? ` and ${paths.length - MAX_NAMED} more` : ""}.`] : [];
}

/** @param {Entry[]} entries Sorts them out by their names and sizes, and reads only those that may belong to the program. */
async function readTexts(entries) {
  /** @type {[string, string][]} */
  const texts = [];
  /** @type {Record<"secret" | "large" | "notText" | "unusable", string[]>} */
  const left = { secret: [], large: [], notText: [], unusable: [] };
  for (const entry of entries) {
    const parts = entry.path.normalize().split("/").filter(part => part !== "" && part !== ".");
    const path = parts.join("/");
    const name = parts.pop() ?? "";
    if (parts.some(part => part !== ".." && SKIPPED_FOLDER.test(part)) || CLUTTER.test(name)) continue;
    if (SECRET_NAME.test(name) || SECRET_ENDING.test(name)) {
      left.secret.push(path);
    } else if (entry.size > MAX_FILE_BYTES) {
      if (ESSENTIAL.test(path)) throw new Error(TOO_LARGE);
      left.large.push(path);
    } else {
      if (texts.length > MAX_ENTRIES) throw new Error(TOO_LARGE);
      const text = decodeText(await entry.read());
      if (text !== undefined) texts.push([path, normalized(text)]);
      else if (ESSENTIAL.test(path)) throw notTextError(shorten(path, 200));
      else left.notText.push(path);
    }
  }
  return { texts, left };
}

/**
 * @param {import("./files.js").Brought[]} items
 * @returns {Promise<{name: string, files: Record<string, string>, remarks: string[]}>} A refusal is thrown, as one sentence.
 */
export async function readProgram(items) {
  const { texts, left } = await entriesOf(items).then(readTexts).catch(error =>
    Promise.reject(error instanceof DOMException ? new Error("The browser cannot read these files: put them into a zip, and drop that.") : error));
  if (!texts.some(([path]) => isSource(path))) {
    throw new Error("There is no C# in this. Drop a program's folder, its files or its zip, or a .json file of lab check --out.");
  }
  const top = commonFoldersOf(texts.map(([path]) => path));
  /** @type {[string, string][]} */
  let files = texts.map(([path, text]) => [path.split("/").slice(top.length).join("/"), text]);
  left.unusable.push(...files.map(([path]) => path).filter(path => !arePaths([path])));
  files = files.filter(([path]) => arePaths([path]));
  if (!fits(files)) {
    left.large.push(...files.map(([path]) => path).filter(path => !ESSENTIAL.test(path)));
    files = files.filter(([path]) => ESSENTIAL.test(path));
  }
  if (!fits(files)) throw new Error(TOO_LARGE);
  if (!files.some(([path]) => isSource(path)) || !arePaths(files.map(([path]) => path))) throw new Error(PATH_RULE);
  files.sort(([one], [other]) => Number(isSource(other)) - Number(isSource(one)) || one.localeCompare(other));
  const [project] = files.find(([path]) => path.endsWith(".csproj")) ?? [items[0].name];
  return {
    name: top[0] ?? project.replace(/^.*\/|\.\w+$/g, ""),
    files: Object.fromEntries(files),
    remarks: [
      ...leftOut(left.secret, "unread, because such files hold secrets"), ...leftOut(left.large, "to keep the program small enough"),
      ...leftOut(left.notText, "because they are not UTF-8 text"),
      ...leftOut(left.unusable, "because the page cannot use their names"),
    ],
  };
}

/** @type {(name: string, paths: string[]) => string} A file replaces the one of its name, or else goes into the only project. */
function placeOf(name, paths) {
  const namesakes = paths.filter(path => `/${path}`.toLowerCase().endsWith(`/${name.toLowerCase()}`));
  const projects = paths.filter(path => path.endsWith(".csproj"));
  if (namesakes.length === 1) return namesakes[0];
  if (namesakes.length > 1 || projects.length > 1) {
    throw new Error(`The page cannot tell which project ${shorten(name, 60)} is for: `
      + "paste its text into the editor, or drop the whole folder.");
  }
  return `${projects[0]?.replace(/[^/]*$/, "") ?? ""}${/^launchSettings/i.test(name) ? "Properties/" : ""}${name}`;
}

/**
 * @param {import("./files.js").Brought[]} items Files of settings.
 * @param {import("./work.js").Work} work The open program.
 * @returns {Promise<Record<string, string>>} By their paths in that program. A refusal is thrown, as one sentence.
 */
export async function readSettings(items, work) {
  const { texts, left } = await readTexts(await entriesOf(items));
  if (left.secret.length > 0 || texts.length === 0) throw new Error("Nothing was changed: the page never reads files of secrets.");
  const files = Object.fromEntries(texts.map(([name, text]) => [placeOf(name, Object.keys(work.files)), text]));
  const all = { ...work.files, ...files };
  if (Object.keys(files).some(path => Object.hasOwn(work.unlisted, path))) throw new Error("Paste the bank's settings under Settings.");
  if (!fits(Object.entries(all))) throw new Error(TOO_LARGE);
  if (!arePaths(Object.keys(all))) throw new Error(PATH_RULE);
  return files;
}
