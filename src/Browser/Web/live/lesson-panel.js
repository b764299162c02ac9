// Draws the lesson of a lab. Its steps act on real processes, so each shows its commands before it runs them.
import { button, make, put } from "../base/dom.js";
import { letterOf, thoughtOf, transcriptOf } from "../run/lesson-view.js";

/** @typedef {import("../run/lesson-view.js").Lesson} Lesson */
/** @typedef {(command: string, values?: Record<string, string>) => unknown} Send Gives a command of the palette "lesson". */

/**
 * @param {HTMLElement} panel
 * @param {Lesson} lesson
 * @param {Send} send
 * @param {boolean} asksHint
 * @param {() => void} [interrupt] Stops the step that is running, if this page can.
 */
export function showLesson(panel, lesson, send, asksHint, interrupt) {
  const hadFocus = panel.contains(document.activeElement);
  const place = lesson.phase === "finished" ? "" : lesson.number ? `step ${lesson.number} of ${lesson.steps}` : "before it begins";
  const body = make("div", { class: "scroll", tabindex: "0" },
    lesson.phase === "finished" ? make("p", {}, lesson.summary) : thoughtOf(lesson, choice => send("answer", { letter: letterOf(choice) })));
  const transcript = lesson.phase !== "finished" && !(lesson.isStepped && ["seen", "goal"].includes(lesson.phase)) && transcriptOf(lesson);
  const { hint, next, deadEnd } = lesson.goal ?? {};
  if (lesson.phase === "goal" && (deadEnd || (next && asksHint))) body.append(make("p", { class: "hinted" }, deadEnd ?? `${hint} Try: ${next}`));
  if (transcript) body.insertBefore(transcript, body.querySelector(".why, .reason"));
  put(panel,
    make("div", { class: "head" }, make("h2", {}, lesson.title), make("span", { class: "hint" }, place),
      button("Close", () => send("stop"), { "aria-label": "Close the lesson" })),
    body,
    make("div", { class: "head" }, buttonsOf(lesson, send, interrupt),
      make("span", { role: "alert", class: lesson.phase === "missed" ? "bad" : "hint" }, lesson.note)));
  if (lesson.phase !== "predict") body.scrollTop = body.scrollHeight;
  if (hadFocus) /** @type {HTMLElement} */ (panel.querySelector(".primary") ?? body).focus({ preventScroll: true });
}

/** @type {(lesson: Lesson, send: Send, interrupt?: () => void) => unknown} */
function buttonsOf({ phase, commands, next, goal }, send, interrupt) {
  /** @param {string} text */
  const go = text => button(text, () => send("next"), { class: "primary" });
  const skip = button("Skip this step", () => send("skip"));
  switch (phase) {
    case "predict": return button("Go on without predicting", () => send("next"));
    case "ready": return [go(commands.length || goal ? "Run this" : "Explain"), skip];
    case "goal": return [
      goal?.buttons.map(({ label, line }) => button(label, () => send("move", { move: line }))),
      button("Check the goal", () => send("move"), { class: "primary" }),
      goal?.canUndo && button("Undo", () => send("undo")), button("Hint", () => send("hint")), button("Show me", () => send("next")),
    ];
    case "running": return interrupt ? button("Stop waiting", interrupt) : make("span", { class: "hint" }, "running…");
    case "missed": return [go("Try again"), skip];
    case "seen": return go("Next step");
    default: return next && button("Next lesson", () => send("start", { name: next }), { class: "primary" });
  }
}
