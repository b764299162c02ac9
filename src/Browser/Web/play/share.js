// A run leaves the page in all the usual ways, or as a file for lab replay.
import { openSheet } from "../base/dialogs.js";
import { button, download, make, put } from "../base/dom.js";
import { messageOf } from "../base/words.js";
import { filePicker } from "./files.js";
import { issueFor } from "./issue.js";
import { addressOf } from "./links.js";
import { takeAlong } from "./take-along.js";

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

/**
 * The ways in which the open run can be taken along.
 * @param {Backend} backend
 * @param {import("./types.js").Link} link
 * @param {boolean} [hasSecrets] The link masks some. The program may have printed them, in any form.
 */
export function takeRunAlong(backend, link, hasSecrets) {
  const part = /** @type {Element} */ (document.querySelector("main > :not([hidden]) > run-view"));
  const play = () => link.saved?.setup.steered || backend.playback.play();
  const title = document.title.replace(/ · .*/, "");
  return takeAlong(addressOf(link), { title, part, hasSecrets, issueOf: issueFor(backend, link, hasSecrets), play });
}

/** @type {(backend: Backend, source: import("./code.js").RunCode, hidesFigure: boolean) => Promise<void>} */
export async function openShare(backend, { toShare: code, runsWhatIsShown }, hidesFigure) {
  backend.pause();
  const { saved } = backend;
  const note = make("p", { "aria-live": "polite" });
  const link = await takeRunAlong(backend, { saved, hidesFigure, ...code });
  openSheet("Share this run",
    make("p", {}, `The link holds the settings and the steps of all branches${code.edits ? ", and your code" : ""}. No server keeps any of it.`),
    saved && !runsWhatIsShown && make("p", { class: "warn" }, "Your last changes have not run, so the link lacks them. Press Run first."),
    link, make("h3", {}, "For the real cluster"),
    saved?.setup.steered
      ? make("div", { class: "buttons" }, button("Save the steps as a file", () => saveSchedule(backend, note)))
      : make("p", {}, "Press “Take over from here” first. Its steps can then be saved as a file that real processes play."),
    note, make("h3", {}, "From the command line"), filePicker());
}
