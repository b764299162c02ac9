// A run leaves the page as a link, an issue or a picture. An algorithm's steps can also become a file for lab replay.
import { openSheet } from "../base/dialogs.js";
import { button, download, make, put } from "../base/dom.js";
import { messageOf } from "../base/words.js";
import { fileList, settingsIn } from "./carried.js";
import { filePicker } from "./files.js";
import { maskedLink, takeRunAlong } from "./masked-link.js";

/**
 * @typedef {import("./engine-backend.js").EngineBackend} Backend
 * @typedef {object} SharedRun
 * @property {import("./types.js").Saved | undefined} saved
 * @property {boolean} [hidesFigure]
 * @property {boolean} [hasUnrunSettings]
 * @property {() => Promise<string>} [traceHash] Only an open run of Akka has one.
 */

const SECONDS_TO_ANSWER = 60;

/** @type {(backend: Backend, note: Element) => Promise<void>} */
async function saveSchedule(backend, note) {
  const name = `${backend.saved?.setup.name.replaceAll(":", "-")}.json`;
  try {
    download(name, (await backend.ask({ do: "schedule" }, SECONDS_TO_ANSWER)).text);
    put(note, "Play it on real processes with ", make("code", {}, `lab replay ${name} --on-cluster`));
  } catch (error) {
    put(note, make("b", { class: "bad" }, messageOf(error)));
  }
}

/** @param {Backend} backend */
function filesOfAlgorithm(backend) {
  const note = make("p", { "aria-live": "polite" });
  return [
    make("h3", {}, "For the real cluster"),
    backend.saved?.setup.steered
      ? make("div", { class: "buttons" }, button("Save the steps as a file", () => saveSchedule(backend, note)))
      : make("p", {}, "Press “Take over from here” first. Its steps can then be saved as a file that real processes play."),
    note, make("h3", {}, "From the command line"), filePicker(),
  ];
}

/** @type {(backend: Backend, link: import("./types.js").Link, work?: import("./work.js").Work, traceHash?: string) => Promise<unknown>} */
async function linkOf(backend, link, work, traceHash) {
  if (!work?.isAkka) {
    if (!link.edits) return await takeRunAlong(backend, link); // The tokens and keys of algorithms are no secrets.
    backend.engine.packs.add("whole"); // The lean pack has no masker.
  }
  const settings = make("div", { class: "stack carried-settings" });
  const steps = make("p", { class: "hint" }, "Every browser takes the same steps. Their trace hash at this moment: ", make("code", {}, traceHash));
  const { field, list } = await maskedLink(backend, link, {
    ask: request => backend.engine.ask(request, { seconds: SECONDS_TO_ANSWER }),
    originals: work?.isAkka ? {} : work?.originals,
    onChange: (sent, hasSecrets) => {
      steps.hidden = !traceHash || hasSecrets;
      put(settings, settingsIn(sent));
    },
  });
  return [field, steps, list, link.edits && fileList(link.edits), settings];
}

/** @type {(backend: Backend, code: import("./code-panel.js").CodePanel, run: SharedRun) => Promise<void>} */
export async function openShare(backend, { toShare, runsWhatIsShown, work }, { saved, hidesFigure, hasUnrunSettings, traceHash }) {
  const body = make("div", { class: "stack" }, "Making the link…");
  backend.pause();
  openSheet("Share this run", body);
  try {
    const link = await linkOf(backend, { saved, hidesFigure, ...toShare }, work, await traceHash?.());
    put(body,
      make("p", {}, `The link holds the settings and the steps of all branches${toShare.edits ? ", and your code" : ""}. No server keeps any of it.`),
      backend.frame && !runsWhatIsShown && make("p", { class: "warn" }, "Your last changes have not run, so the link lacks them. Press Run first."),
      hasUnrunSettings
        && make("p", { class: "warn" }, "Your last changes under Settings have not run, so the link lacks them. Press Run there first."),
      link, !work?.isAkka && filesOfAlgorithm(backend));
  } catch (error) {
    put(body, make("p", { class: "bad" }, messageOf(error)));
  }
}
