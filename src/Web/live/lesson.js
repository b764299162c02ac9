// The lesson panel. The lab holds the lesson; this shows its state and sends the commands of the palette "lesson", as the prompt does.
import { $, button, make, openSheet, put } from "./dom.js";
import { lab } from "./lab.js";
import { showLesson } from "./lesson-view.js";

/** @typedef {import("./lesson-view.js").Lesson} Lesson */
/** @typedef {{ name: string, title: string, whyNot: string | null }} Offer */
/** @typedef {{ version: number, lesson?: Lesson, lessons: Offer[] }} State */
/** @typedef {Record<string, string>} Values */

const OPEN_POLL_MS = 500, CLOSED_POLL_MS = 2000, MAX_FILE_BYTES = 64 * 1024;

const panel = make("section", { id: "lesson", "aria-label": "Lesson", hidden: "" });
const opener = button("Lessons", openList, { id: "open-lessons", "aria-keyshortcuts": "e", hidden: "" });
$("menus")?.prepend(opener);
$("verdict")?.before(panel);

/** @type {State | null} */
let state = null;
/** @type {AbortController | null} */
let running = null;

/**
 * @param {string} command
 * @param {Values} values
 * @param {AbortSignal} [signal]
 * @returns {Promise<{ data?: State, error?: string }>} The last of each that the command printed.
 */
async function call(command, values, signal) {
  const result = {};
  try {
    for await (const output of lab.engine.execute({ palette: "lesson", command, arguments: values }, signal)) Object.assign(result, output);
    return result;
  } catch (error) {
    return signal?.aborted ? {} : { error: error instanceof Error ? error.message : "The lab did not answer." };
  }
}

async function refresh() {
  const { data } = await call("state", state ? { known: `${state.version}` } : {});
  if (!data || data.version === state?.version) return;
  state = data;
  show();
}

/**
 * @param {string} command
 * @param {Values} [values]
 */
async function send(command, values = {}) {
  const own = new AbortController();
  if (command === "next") running ??= own;
  const done = call(command, values, own.signal);
  refresh();
  const { error } = await done;
  if (running === own) running = null;
  await refresh();
  if (error && error !== state?.lesson?.note) panel.querySelector("[role=alert]")?.replaceChildren(error);
  return error;
}

function openList() {
  const refusal = make("p", { class: "bad", role: "alert" });
  /** @type {(command: string, values: Values) => Promise<void>} */
  const start = async (command, values) => {
    const error = await send(command, values);
    if (error) put(refusal, error);
    else document.querySelector("dialog[open] [data-close]")?.dispatchEvent(new Event("click"));
  };
  const picker = make("input", {
    type: "file",
    change: async () => {
      const [file] = picker.files;
      if (file?.size > MAX_FILE_BYTES) put(refusal, `A lesson has at most ${MAX_FILE_BYTES / 1024} KiB.`);
      else if (file) await start("load", { file: await file.text() });
      picker.value = "";
    },
  });
  openSheet("Lessons", refusal, make("label", { class: "head" }, "A lesson of your own:", picker), (state?.lessons ?? []).map(offer =>
    make("div", { class: "offer" }, make("b", {}, offer.title), make("span", { class: "hint" }, offer.whyNot),
      button("Start", () => start("start", { name: offer.name }), { "aria-label": `Start ${offer.name}`, disabled: offer.whyNot && "" }))));
}

function show() {
  const lesson = state?.lesson;
  opener.hidden = false;
  panel.hidden = !lesson;
  document.body.classList.toggle("learning", !!lesson);
  if (!lesson) return put(panel);
  showLesson(panel, lesson, send, running ? () => running?.abort() : undefined);
}

// The prompt and other pages move the lesson too, and so does a command of the step that the student gives by hand.
async function follow() {
  for (;;) {
    const isOffered = lab.palettes.some(/** @param {{ name: string }} palette */ palette => palette.name === "lesson");
    if (isOffered && !document.hidden && !document.body.matches(".offline, .watching")) await refresh();
    await new Promise(resume => setTimeout(resume, state && !state.lesson ? CLOSED_POLL_MS : OPEN_POLL_MS));
  }
}

follow();
