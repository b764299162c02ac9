// A run leaves the page in all the usual ways, or as a file for lab replay.
import { openSheet } from "../base/dialogs.js";
import { button, download, make, put } from "../base/dom.js";
import { messageOf } from "../base/words.js";
import { filePicker } from "./files.js";
import { maskedLink, takeRunAlong } from "./masked-link.js";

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

/** @type {(backend: Backend, link: import("./types.js").Link, originals?: Record<string, string>) => Promise<unknown>} */
async function linkOf(backend, link, originals) {
  if (!link.edits) return await takeRunAlong(backend, link); // The tokens and keys of algorithms are no secrets.
  backend.engine.packs.add("whole"); // The lean pack has no masker.
  const { field, list } = await maskedLink(backend, link, { ask: request => backend.engine.ask(request, { seconds: 60 }), originals });
  return [field, list];
}

/** @type {(backend: Backend, source: import("./code.js").RunCode, hidesFigure: boolean) => Promise<void>} */
export async function openShare(backend, { toShare: code, runsWhatIsShown, work }, hidesFigure) {
  backend.pause();
  const { saved } = backend;
  const note = make("p", { "aria-live": "polite" });
  const link = await linkOf(backend, { saved, hidesFigure, ...code }, work?.originals);
  openSheet("Share this run",
    make("p", {}, `The link holds the settings and the steps of all branches${code.edits ? ", and your code" : ""}. No server keeps any of it.`),
    saved && !runsWhatIsShown && make("p", { class: "warn" }, "Your last changes have not run, so the link lacks them. Press Run first."),
    link, make("h3", {}, "For the real cluster"),
    saved?.setup.steered
      ? make("div", { class: "buttons" }, button("Save the steps as a file", () => saveSchedule(backend, note)))
      : make("p", {}, "Press “Take over from here” first. Its steps can then be saved as a file that real processes play."),
    note, make("h3", {}, "From the command line"), filePicker());
}
