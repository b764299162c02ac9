// The lesson panel. The lab holds the lesson; this shows its state and sends the commands of the palette "lesson", as the prompt does.
import { $, button, make, openSheet, put } from "./dom.js";
import { elementsOf } from "./forms.js";
import { ask, batches, lab } from "./lab.js";

/**
 * @typedef {object} Lesson
 * @property {string} title
 * @property {string} intro
 * @property {number} steps
 * @property {number} number The step, from 1; the set-up is 0.
 * @property {"predict" | "ready" | "running" | "missed" | "seen" | "finished"} phase
 * @property {string} step
 * @property {string} say
 * @property {string} question
 * @property {string[]} choices
 * @property {number | null} answer
 * @property {number | null} right Known only once the step has come true.
 * @property {string[]} commands Those that have not come true yet.
 * @property {any[]} transcript
 * @property {string | null} note
 * @property {string | null} why
 * @property {string | null} summary
 * @property {string | null} next
 */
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
    for await (const lines of batches(await ask("api/pbm/execute", { palette: "lesson", command, arguments: values }, signal))) {
      for (const line of lines) Object.assign(result, JSON.parse(line));
    }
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
  const lesson = state?.lesson, hadFocus = panel.contains(document.activeElement);
  opener.hidden = false;
  panel.hidden = !lesson;
  document.body.classList.toggle("learning", !!lesson);
  if (!lesson) return put(panel);
  const place = lesson.phase === "finished" ? "" : lesson.number ? `step ${lesson.number} of ${lesson.steps}` : "before it begins";
  const body = make("div", { class: "scroll", tabindex: "0" }, lesson.phase === "finished" ? make("p", {}, lesson.summary) : stepOf(lesson));
  put(panel,
    make("div", { class: "head" }, make("h2", {}, lesson.title), make("span", { class: "hint" }, place),
      button("Close", () => send("stop"), { "aria-label": "Close the lesson" })),
    body,
    make("div", { class: "head" }, buttonsOf(lesson), make("span", { role: "alert", class: lesson.phase === "missed" ? "bad" : "hint" }, lesson.note)));
  if (lesson.phase !== "predict") body.scrollTop = body.scrollHeight;
  if (hadFocus) (panel.querySelector(".primary") ?? body).focus({ preventScroll: true });
}

/** @param {Lesson} lesson */
function stepOf(lesson) {
  const isWaiting = lesson.phase === "ready" && lesson.commands.length > 0;
  return [
    lesson.number <= 1 && make("p", { class: "dim" }, lesson.intro),
    make("h3", {}, lesson.step),
    lesson.say && make("p", {}, lesson.say),
    lesson.question && make("p", {}, make("b", {}, "Predict: "), lesson.question),
    make("div", { class: "answers" }, lesson.choices.map((text, choice) => button(
      `${letterOf(choice)}) ${text}`, () => send("answer", { letter: letterOf(choice) }),
      { disabled: lesson.phase !== "predict" && "", "aria-pressed": `${choice === lesson.answer}` }))),
    lesson.transcript.length > 0 && make("div", { class: "transcript" }, lesson.transcript.map(elementsOf)),
    isWaiting && make("div", { class: "transcript" }, lesson.commands.map(line => make("p", { class: "strong" }, line))),
    lesson.right !== null && verdictOf(lesson, lesson.right),
    lesson.why && make("p", { class: "why" }, make("b", {}, "Why: "), lesson.why),
  ];
}

/** @param {number} choice */
const letterOf = choice => String.fromCharCode(97 + choice);

/**
 * @param {Lesson} lesson
 * @param {number} right
 */
function verdictOf({ answer, choices }, right) {
  const [tone, words] = answer === null ? ["", "It was "] : answer === right ? ["good", "You were right: "]
    : ["bad", `You chose ${letterOf(answer)}, but it was `];
  return make("p", {}, make("b", { class: tone }, words), `${letterOf(right)}) ${choices[right]}`);
}

/** @param {Lesson} lesson */
function buttonsOf({ phase, commands, next }) {
  /** @param {string} text */
  const go = text => button(text, () => send("next"), { class: "primary" });
  const skip = button("Skip this step", () => send("skip"));
  switch (phase) {
    case "predict": return [button("Go on without predicting", () => send("next"))];
    case "ready": return [go(commands.length ? "Run this" : "Explain"), skip];
    case "running": return running ? [button("Stop waiting", () => running?.abort())] : [make("span", { class: "hint" }, "running…")];
    case "missed": return [go("Try again"), skip];
    case "seen": return [go("Next step")];
    default: return next ? [button("Next lesson", () => send("start", { name: next }), { class: "primary" })] : [];
  }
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
