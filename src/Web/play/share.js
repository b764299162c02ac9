// A run leaves the page as a link or as a file for lab replay. The lab's files come in by being dropped on it.
import { download } from "../live/actions.js";
import { button, make, openSheet, put } from "../live/dom.js";
import { part } from "../live/held.js";
import { codeToShare, runsWhatIsShown } from "./code.js";
import { Engine } from "./engine.js";
import { addressOf, base64Of } from "./links.js";
import { player, session } from "./session.js";
import { index, tell } from "./site.js";
import { pause } from "./transport.js";

const MAX_FILE_BYTES = 16 << 20;

/** @param {Element} note */
async function saveSchedule(note) {
  const name = `${session.frame?.play.saved.setup.name.replaceAll(":", "-")}.json`;
  try {
    download(name, (await player.ask({ do: "schedule" }, { seconds: 60 })).text);
    put(note, "Play it on real processes with ", make("code", {}, `lab replay ${name} --on-cluster`));
  } catch (error) {
    put(note, make("b", { class: "bad" }, /** @type {Error} */ (error).message));
  }
}

export async function openShare() {
  pause();
  const saved = session.frame?.play.saved;
  const code = codeToShare();
  const copied = make("span", { "class": "hint", "aria-live": "polite" });
  const note = make("p", { "aria-live": "polite" });
  const link = await addressOf({ saved, puzzle: session.puzzle?.name, hidesFigure: Boolean(part("state").hidden), ...code }).then(address => {
    const input = make("input", { "id": "link", "readonly": "", "value": address, "aria-label": "Link", "focus": () => input.select() });
    const copy = () => navigator.clipboard?.writeText(address).then(() => put(copied, "Copied."), () => input.focus()) ?? input.focus();
    return make("div", { class: "head" }, input, button("Copy", copy, { class: "primary" }), copied);
  }, error => make("p", { class: "bad" }, error.message));
  openSheet("Share this run",
    make("p", {}, `The link holds the settings and the steps of all branches${code.edits ? ", and your code" : ""}. No server keeps any of it.`),
    saved && !runsWhatIsShown() && make("p", { class: "warn" }, "Your last changes have not run, so the link lacks them. Press Run first."),
    link, make("h3", {}, "For the real cluster"),
    saved?.setup.steered
      ? make("div", { class: "buttons" }, button("Save the steps as a file", () => saveSchedule(note)))
      : make("p", {}, "Press “Take over from here” first. Its steps can then be saved as a file that real processes play."),
    note, make("h3", {}, "From the command line"), filePicker());
}

export function filePicker() {
  const input = make("input", { type: "file", accept: ".json", change });
  function change() {
    openFile(input.files[0]);
    input.value = ""; // or the same file, written anew, could not be chosen again
  }
  return make("label", { class: "picker" }, "Open a file of lab check --out or lab simulate --out, or drop it on the page: ", input);
}

/** @type {((saved: import("./types.js").Saved) => unknown) | undefined} */
let show;

/** @param {(saved: import("./types.js").Saved) => unknown} listener */
export function onFileOpened(listener) {
  show = listener;
}

/** @param {File | undefined} file */
async function openFile(file) {
  if (!file) return;
  for (const dialog of document.querySelectorAll("dialog")) dialog.close();
  if (file.size > MAX_FILE_BYTES) return tell(`This file is larger than ${MAX_FILE_BYTES >> 20} MiB, which is the most that the page opens.`);
  pause();
  tell("Reading the file…");
  // An engine of its own, which has the lab's algorithms: a file that is refused must leave the open run and its code as they are.
  const reader = new Engine([], () => [{ do: "use", holders: index.holders }]);
  try {
    show?.(await reader.ask({ do: "read", file: await base64Of(file) }, { seconds: 180 }));
  } catch (error) {
    tell(error);
  } finally {
    reader.stop();
  }
}

addEventListener("dragover", event => event.dataTransfer?.types.includes("Files") && event.preventDefault());
addEventListener("drop", event => {
  if (!event.dataTransfer?.files.length) return;
  event.preventDefault();
  openFile(event.dataTransfer.files[0]);
});
