// Draws a lesson, on the live page and in the playground.
import { button, make, put } from "../base/dom.js";
import { elementsOf } from "./output.js";

/**
 * @typedef {object} Lesson
 * @property {string} name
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
 * @property {Parameters<typeof elementsOf>[0][]} transcript
 * @property {string | null} note
 * @property {string | null} why
 * @property {string | null} whyNot Why the chosen answer is wrong.
 * @property {boolean} [needsProcesses] Whether this step can only be explained here.
 * @property {string | null} summary
 * @property {string | null} next
 */
/** @typedef {(command: string, values?: Record<string, string>) => unknown} Send Gives a command of the palette "lesson". */

/**
 * @param {HTMLElement} panel
 * @param {Lesson} lesson
 * @param {Send} send
 * @param {() => void} [interrupt] Stops the step that is running, if this page can.
 */
export function showLesson(panel, lesson, send, interrupt) {
  const hadFocus = panel.contains(document.activeElement);
  const place = lesson.phase === "finished" ? "" : lesson.number ? `step ${lesson.number} of ${lesson.steps}` : "before it begins";
  const body = make("div", { class: "scroll", tabindex: "0" }, lesson.phase === "finished" ? make("p", {}, lesson.summary) : stepOf(lesson, send));
  put(panel,
    make("div", { class: "head" }, make("h2", {}, lesson.title), make("span", { class: "hint" }, place),
      button("Close", () => send("stop"), { "aria-label": "Close the lesson" })),
    body,
    make("div", { class: "head" }, buttonsOf(lesson, send, interrupt),
      make("span", { role: "alert", class: lesson.phase === "missed" ? "bad" : "hint" }, lesson.note)));
  if (lesson.phase !== "predict") body.scrollTop = body.scrollHeight;
  if (hadFocus) /** @type {HTMLElement} */ (panel.querySelector(".primary") ?? body).focus({ preventScroll: true });
}

/**
 * @param {Lesson} lesson
 * @param {Send} send
 */
function stepOf(lesson, send) {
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
    lesson.needsProcesses && make("p", { class: "warn" },
      "This step needs real processes, so it is only explained here. To run it: ", make("code", {}, `lab learn ${lesson.name}`)),
    typeof lesson.right === "number" && verdictOf(lesson, lesson.right),
    lesson.whyNot && make("p", { class: "why not" }, make("b", {}, `Why not ${letterOf(lesson.answer ?? 0)}: `), lesson.whyNot),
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
  const [tone, words] = typeof answer !== "number" ? ["", "It was "] : answer === right ? ["good", "You were right: "]
    : ["bad", `You chose ${letterOf(answer)}, but it was `];
  return make("p", {}, make("b", { class: tone }, words), `${letterOf(right)}) ${choices[right]}`);
}

/**
 * @param {Lesson} lesson
 * @param {Send} send
 * @param {() => void} [interrupt]
 */
function buttonsOf({ phase, commands, next, needsProcesses }, send, interrupt) {
  /** @param {string} text */
  const go = text => button(text, () => send("next"), { class: "primary" });
  const skip = button("Skip this step", () => send("skip"));
  switch (phase) {
    case "predict": return [button("Go on without predicting", () => send("next"))];
    case "ready": return [go(commands.length && !needsProcesses ? "Run this" : "Explain"), skip];
    case "running": return interrupt ? [button("Stop waiting", interrupt)] : [make("span", { class: "hint" }, "running…")];
    case "missed": return [go("Try again"), skip];
    case "seen": return [go("Next step")];
    default: return next ? [button("Next lesson", () => send("start", { name: next }), { class: "primary" })] : [];
  }
}
