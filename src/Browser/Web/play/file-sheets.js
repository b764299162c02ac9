// The dialogs that list, add, rename and remove the files of a work.
import { closingButton, openSheet } from "../base/dialogs.js";
import { make, put } from "../base/dom.js";
import { arePaths, isSource, PATH_RULE } from "./work.js";

/** @typedef {import("./work.js").Work} Work */

/**
 * @param {Work} work
 * @param {string} renamed The file that gets the name, or empty for a new one.
 * @param {(path: string) => void} accept
 */
export function askForPath(work, renamed, accept) {
  const input = make("input", { "required": "", "value": renamed, "placeholder": "Greeter.cs", "aria-label": "Name of the file" });
  const refusal = make("p", { "class": "bad", "aria-live": "polite" });
  /** @param {Event} event */
  const submit = event => {
    event.preventDefault();
    const typed = input.value.trim();
    const path = /\.[^/]*$/.test(typed) ? typed : `${typed}.cs`;
    if (!arePaths([...Object.keys(work.files).filter(other => other !== renamed), path])) return put(refusal, PATH_RULE);
    if (!work.canEdit(path)) return put(refusal, "Only C# is compiled here, so the name must end in .cs.");
    sheet.close();
    if (path !== renamed) accept(path);
  };
  const form = make("form", { class: "buttons", submit }, input, make("button", { class: "primary" }, renamed ? "Rename" : "Add"));
  const sheet = openSheet(renamed ? "Rename a file" : "Add a file", form, refusal);
  input.setSelectionRange(renamed.lastIndexOf("/") + 1, renamed.replace(/\.[^./]*$/, "").length);
}

/** @type {(path: string, remove: () => void) => void} */
export function confirmRemoval(path, remove) {
  openSheet("Remove this file?", make("p", {}, make("code", {}, path), " is removed. What you wrote in it stays under “Your work”."),
    make("div", { class: "buttons" }, closingButton("Keep it"), closingButton("Remove it", remove, { class: "bad" })));
}

/** @type {(work: Work, actions: Record<"open" | "rename" | "remove", (path: string) => void>) => void} */
export function listFiles(work, { open, rename, remove }) {
  const paths = Object.keys(work.files).sort();
  openSheet("Files", make("ol", { class: "file-list" }, paths.map(path => make("li", {}, closingButton(path, () => open(path)),
    work.canRemove(path) && [
      closingButton("Rename…", () => rename(path), { "aria-label": `Rename ${path}` }),
      paths.length > 1 && closingButton("Remove…", () => remove(path), { "aria-label": `Remove ${path}` }),
    ]))));
}

/** @type {(work: Work, path: string, neighbour: string) => string} A new C# file starts in the namespace of the one that was open. */
export function firstTextOf(work, path, neighbour) {
  if (!isSource(path)) return "";
  const [, namespace] = work.files[neighbour]?.match(/^namespace ([\w.]+)/m) ?? [];
  return `using ${work.isAkka ? "Akka.Actor" : "ActorLab.Core"};\n\n${namespace ? `namespace ${namespace};\n\n` : ""}`;
}
