// A run leaves the page as a link or as a file for lab replay.
import { openSheet } from "../base/dialogs.js";
import { button, download, make, put } from "../base/dom.js";
import { messageOf } from "../base/words.js";
import { filePicker } from "./files.js";
import { addressOf } from "./links.js";

/** @typedef {import("./engine-backend.js").EngineBackend} Backend */

/** @type {(backend: Backend, note: Element) => Promise<void>} */
async function saveSchedule(backend, note) {
  const name = `${backend.saved?.setup.name.replaceAll(":", "-")}.json`;
  try {
    download(name, (await backend.ask({ do: "schedule" }, 60)).text);
    put(note, "Play it on real processes with ", make("code", {}, `lab replay ${name} --on-cluster`));
  } catch (error) {
    put(note, make("b", { class: "bad" }, messageOf(error)));
  }
}

/** @param {import("./types.js").Link} link Gives its address with a button that copies it, or why it has none. */
export function linkField(link) {
  const copied = make("span", { "class": "hint", "aria-live": "polite" });
  return addressOf(link).then(address => {
    const input = make("input", { "class": "link-field", "readonly": "", "value": address, "aria-label": "Link", "focus": () => input.select() });
    const copy = () => navigator.clipboard?.writeText(address).then(() => put(copied, "Copied."), () => input.focus()) ?? input.focus();
    return make("div", { class: "head" }, input, button("Copy", copy, { class: "primary" }), copied);
  }, error => make("p", { class: "bad" }, error.message));
}

/** @type {(backend: Backend, source: import("./code.js").RunCode, hidesFigure: boolean) => Promise<void>} */
export async function openShare(backend, { toShare: code, runsWhatIsShown }, hidesFigure) {
  backend.pause();
  const { saved } = backend;
  const note = make("p", { "aria-live": "polite" });
  const link = await linkField({ saved, hidesFigure, ...code });
  openSheet("Share this run",
    make("p", {}, `The link holds the settings and the steps of all branches${code.edits ? ", and your code" : ""}. No server keeps any of it.`),
    saved && !runsWhatIsShown && make("p", { class: "warn" }, "Your last changes have not run, so the link lacks them. Press Run first."),
    link, make("h3", {}, "For the real cluster"),
    saved?.setup.steered
      ? make("div", { class: "buttons" }, button("Save the steps as a file", () => saveSchedule(backend, note)))
      : make("p", {}, "Press “Take over from here” first. Its steps can then be saved as a file that real processes play."),
    note, make("h3", {}, "From the command line"), filePicker());
}
