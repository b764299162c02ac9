// "Your work" lists the versions that the browser keeps, and opens or removes them.
import { closingButton, openSheet } from "../base/dialogs.js";
import { button, download, make, put } from "../base/dom.js";
import { counted } from "../base/words.js";
import { addressOfCode } from "./kept-code.js";
import { allVersions, isOpen, removeAllWork, removeVersions } from "./kept-work.js";
import { attemptIn } from "./lesson-attempt.js";
import { editsIn, withoutRemoved } from "./work.js";
import { zipOf } from "./zip.js";

/** @typedef {import("./kept-work.js").Version} Version */
/** @typedef {{isHere: (version: Version) => boolean, open: (version: Version, address: string) => unknown}} Opener */

const KINDS = { code: "Code", settings: "Settings", run: "Run", lesson: "Lesson" };

/** @type {(version: Version) => Record<string, string>} By path. */
function textsOf({ kind, content }) {
  if (kind === "code") return withoutRemoved(editsIn(content) ?? {});
  if (kind === "settings") return { "settings.hocon": content };
  const typed = kind === "lesson" ? attemptIn(content)?.typed : undefined;
  return typed === undefined ? {} : { "Program.cs": typed };
}

/** @param {Version} version */
const identityOf = ({ kind, name, content }) => `${kind} ${name} ${content}`;

/** @param {Version} version Code that was reset has no changes to show. */
const isEmpty = ({ kind, content }) => kind === "code" && Object.keys(editsIn(content) ?? {}).length === 0;

/** @type {(question: string, remove: () => void, opener: Opener) => void} */
function confirmRemoval(question, remove, opener) {
  const removeAndReturn = () => {
    remove();
    openWork(opener);
  };
  openSheet(question, make("p", {}, "This cannot be undone."), make("div", { class: "buttons" },
    closingButton("Cancel", () => openWork(opener)), closingButton("Remove", removeAndReturn, { class: "bad" })));
}

/** @type {(copies: Version[], opener: Opener) => HTMLElement} They have the same content, and the first is the newest. */
function rowOf(copies, opener) {
  const [version] = copies;
  const { kind, name, title, time } = version;
  const texts = textsOf(version);
  const paths = Object.keys(texts);
  const address = opener.isHere(version) ? location.hash : version.address ?? addressOfCode(name);
  const isShown = opener.isHere(version) && isOpen(version);
  const when = time ? new Date(time).toLocaleString("en", { dateStyle: "medium", timeStyle: "medium" }) : "from an earlier release";
  const preview = make("div", { class: "stack" });
  const showTexts = () => put(preview, paths.map(path => [make("b", {}, path), make("pre", { tabindex: 0 }, texts[path])]),
    make("div", {}, button("Download", () => download(`${kind}.zip`, zipOf(texts)))));
  return make("li", { "data-kind": kind },
    make("div", { class: "head" }, make("span", {}, make("b", {}, KINDS[kind]), " ", make("span", { class: "dim" }, when)),
      isShown ? make("b", { class: "marked" }, "Shown now") : address && closingButton("Open", () => opener.open(version, address)),
      closingButton("Remove…", () => confirmRemoval(`Remove this version of ${title}?`, () => removeVersions(copies), opener))),
    make("p", {}, version.summary || paths.join(", ")),
    paths.length > 0 && make("details", { toggle: showTexts }, make("summary", {}, "The text"), preview));
}

/** @type {<T>(items: T[], keyOf: (item: T) => string) => T[][]} In the order of each group's first item. */
function grouped(items, keyOf) {
  const groups = new Map();
  for (const item of items) groups.set(keyOf(item), [...groups.get(keyOf(item)) ?? [], item]);
  return [...groups.values()];
}

/** @param {Opener} opener */
export function openWork(opener) {
  const rows = grouped(allVersions().filter(version => !isEmpty(version)), identityOf);
  const here = rows.filter(([version]) => opener.isHere(version));
  const elsewhere = grouped(rows.filter(row => !here.includes(row)), ([version]) => version.title);
  /** @param {Version[][]} some */
  const listOf = some => make("ol", { class: "versions" }, some.map(copies => rowOf(copies, opener)));
  openSheet("Your work",
    make("p", {}, "This browser keeps your code, Settings and steps, with their earlier versions. Opening one of them loses none of the others."),
    here.length > 0 && [make("h3", {}, "On this page"), listOf(here)],
    elsewhere.length > 0 && make("h3", {}, here.length > 0 ? "Elsewhere" : "On other pages"),
    elsewhere.map(group => make("details", { open: here.length === 0 && group === elsewhere[0] && "" },
      make("summary", {}, group[0][0].title, make("span", { class: "dim" }, ` ${counted(group.length, "version")}`)), listOf(group))),
    rows.length === 0 ? make("p", { class: "hint" }, "Nothing is kept yet.") : make("div", {},
      closingButton("Remove all…", () => confirmRemoval("Remove all your code, Settings and steps from this browser?", removeAllWork, opener))));
}
