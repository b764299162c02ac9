// The row under a lesson's stage: the ways back, the reader's place, and the one way forward.
import { button, make } from "../base/dom.js";
import { dotsOf, levelOf } from "./levels.js";

/**
 * @typedef {"waiting" | "playing"} Activity
 * @typedef {Record<"back" | "next" | "enter" | "run" | "skipFilm" | "undo" | "hint" | "stop" | "openLevels", () => unknown>} Steering
 */

/**
 * @param {import("../run/lesson-view.js").Lesson} lesson
 * @param {{activity?: Activity, isExplained: boolean, label: string}} screen
 *   A step that only shows something has its explanation on a second screen. The label names the level.
 * @param {Steering} steering
 * @param {Element} more The menu of all else.
 */
export function footOf(lesson, { activity, isExplained, label }, steering, more) {
  const { phase, number, levels, goal, why, question } = lesson;
  const level = levelOf(lesson);
  const endsLevel = number === levels[level].last && level + 1 < levels.length && Boolean(goal || question || !why || isExplained);
  const isBusy = activity === "waiting";
  const isFirstScreen = number === 1 && phase !== "finished" && !isExplained;
  /** @type {(text: string, act: () => unknown, kind?: string) => Element} */
  const forward = (text, act, kind = "") =>
    button(text, act, { "class": `forward ${kind}`, "aria-keyshortcuts": phase !== "goal" && "ArrowRight" });
  const ways = {
    waiting: () => button("Stop waiting", steering.stop, { class: "patient" }),
    running: () => undefined,
    playing: () => forward("Skip to the result", steering.skipFilm),
    predict: () => forward("Just show me", steering.run),
    ready: () => forward("Run", steering.enter, "primary"),
    goal: () => forward("Show me", steering.run),
    missed: () => forward("Skip this step", steering.next),
    seen: () => forward(endsLevel ? "Next level" : "Next", steering.next, "primary"),
    finished: () => make("a", { href: "#" }, "All lessons"),
  };
  return [
    make("div", { class: "buttons" },
      button("Back", steering.back, { "disabled": isBusy || isFirstScreen, "aria-keyshortcuts": "ArrowLeft" }),
      phase === "goal" && [
        button("Undo", steering.undo, { "disabled": Boolean(activity) || !goal?.canUndo, "aria-keyshortcuts": "u" }),
        button("Hint", steering.hint, { "disabled": Boolean(activity), "aria-keyshortcuts": "i" }),
      ]),
    make("div", { class: "buttons place" }, button(`${label} ▾`, steering.openLevels, { disabled: isBusy }), dotsOf(lesson)),
    make("div", { class: "buttons" }, ways[activity ?? phase](), more),
  ];
}
