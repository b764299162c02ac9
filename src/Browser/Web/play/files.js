// Files come into the page by being chosen, or dropped on it: a run that the lab has written, or a reader's program.
import { button, make, onEvent } from "../base/dom.js";
import { Engine } from "./engine.js";
import { base64Of } from "./packing.js";
import { index } from "./site.js";

/** @typedef {File | FileSystemEntry} Brought An entry is a dropped folder. */

const MAX_MEBIBYTES = 16;
const SECONDS_TO_READ = 180;

/** @param {import("../base/dom.js").Attributes} attributes */
function fileInput(attributes) {
  const input = make("input", { type: "file", ...attributes });
  input.addEventListener("change", () => {
    if (input.files?.length) input.dispatchEvent(new CustomEvent("files", { bubbles: true, detail: [...input.files] }));
    input.value = ""; // or the same file, written anew, could not be chosen again
  });
  return input;
}

export const filePicker = () =>
  make("label", { class: "picker" }, "Open a lesson, or a file of lab check --out or lab simulate --out, or drop it on the page: ",
    fileInput({ accept: ".json,.lesson,.txt" }));

/** The buttons that choose a program. */
export function programPickers() {
  const folder = fileInput({ webkitdirectory: "", hidden: "" });
  const files = fileInput({ multiple: "", hidden: "" });
  return [button("Open a folder…", () => folder.click()), button("Open a zip or files…", () => files.click()), folder, files];
}

/** @param {DataTransferItem} item It can be read only during its event. */
function broughtBy(item) {
  const entry = item.webkitGetAsEntry();
  return (entry?.isDirectory ? entry : item.getAsFile()) ?? [];
}

/** @param {(items: Brought[]) => void} open */
export function listenForFiles(open) {
  onEvent(document.body, "files", open);
  for (const type of /** @type {const} */ (["dragover", "drop"])) {
    addEventListener(type, event => {
      if (!event.dataTransfer?.types.includes("Files")) return;
      event.preventDefault();
      event.stopPropagation(); // The editor would insert the file's name.
      const items = type === "drop" ? [...event.dataTransfer.items].flatMap(broughtBy) : [];
      if (items.length > 0) open(items);
    }, { capture: true });
  }
}

/** @param {Brought[]} items Whether they are only files of settings, which make no program by themselves. */
export const areSettings = items => items.every(item => item instanceof File && !item.webkitRelativePath
  && /^(appsettings.*|launchSettings)\.json$|\.(hocon|conf|config)$/i.test(item.name));

/** @param {Brought[]} items Gives the file, if they are one file that may hold a run. */
export function runFileIn([first, ...others]) {
  const isRun = /\.json$/i.test(first.name) && !/secrets\./i.test(first.name);
  return others.length === 0 && first instanceof File && !first.webkitRelativePath && isRun ? first : undefined;
}

/** @param {Brought[]} items Gives the file, if they are one lesson. Editors like to save one as .txt. */
export const lessonFileIn = ([first, ...others]) =>
  others.length === 0 && first instanceof File && /\.(lesson|txt)$/i.test(first.name) ? first : undefined;

/**
 * It uses an engine of its own: a file that is refused must leave the open run and its code as they are.
 * @param {File} file
 * @returns {Promise<import("./types.js").Saved>}
 */
export async function readRun(file) {
  if (file.size > MAX_MEBIBYTES << 20) throw new Error(`This file is larger than ${MAX_MEBIBYTES} MiB, which is the most that the page opens.`);
  const reader = new Engine([], () => [{ do: "use", holders: index.holders }]);
  return reader.ask({ do: "read", file: await base64Of(file) }, { seconds: SECONDS_TO_READ }).finally(() => reader.stop());
}
