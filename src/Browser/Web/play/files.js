// The lab's files come into the page by being chosen, or dropped on it.
import { make, onEvent } from "../base/dom.js";
import { Engine } from "./engine.js";
import { base64Of } from "./links.js";
import { index } from "./site.js";

const MAX_MEBIBYTES = 16;
const SECONDS_TO_READ = 180;

export function filePicker() {
  const input = make("input", { type: "file", accept: ".json" });
  input.addEventListener("change", () => {
    if (input.files?.length) input.dispatchEvent(new CustomEvent("file", { bubbles: true, detail: input.files[0] }));
    input.value = ""; // or the same file, written anew, could not be chosen again
  });
  return make("label", { class: "picker" }, "Open a file of lab check --out or lab simulate --out, or drop it on the page: ", input);
}

/** @param {(file: File) => void} open */
export function listenForFiles(open) {
  onEvent(document.body, "file", open);
  addEventListener("dragover", event => event.dataTransfer?.types.includes("Files") && event.preventDefault());
  addEventListener("drop", event => {
    if (!event.dataTransfer?.files.length) return;
    event.preventDefault();
    open(event.dataTransfer.files[0]);
  });
}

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
