// The words above a lesson's stage: one thought at a time, with the goal or the question in large letters.
import { button, make } from "../base/dom.js";
import { prose } from "../run/lesson-view.js";
import { inksOf } from "../stage/inks.js";
import { viewOf } from "../stage/view.js";

/** @typedef {import("../run/lesson-view.js").Lesson} Lesson */
/** @typedef {(text: string) => unknown} Writer */

/** @param {import("../run/backend.js").Backend} backend Gives what writes a text in the colours of its stage. */
export function writerFor({ frame, scenario }) {
  const inks = frame && inksOf(viewOf(frame, scenario).actors);
  return (/** @type {string} */ text) => prose(text, scenario?.traits?.messages, inks);
}

/**
 * What the reader sees before the step's explanation.
 * @type {(lesson: Lesson, write: Writer, predict?: (choice: number) => unknown) => unknown}
 */
export function screenOf(lesson, write, predict) {
  const intro = !lesson.hasLevels && lesson.number === 1 && lesson.intro;
  return [intro && make("p", { class: "dim intro" }, write(intro)), taskOf(lesson, write, predict)];
}

/** @type {(lesson: Lesson, write: Writer, predict?: (choice: number) => unknown) => unknown} */
function taskOf({ say, step, goal, question, choices, answer }, write, predict) {
  if (goal) return [make("h2", {}, write(goal.text)), say && make("p", { class: "dim" }, write(say))];
  if (!question) return make("p", { class: "thought" }, write(say || step));
  return [
    say && make("p", { class: "dim" }, write(say)),
    make("h3", {}, write(question)),
    make("div", { class: "answers" }, choices.map((text, choice) =>
      button(write(text), () => predict?.(choice), { "disabled": !predict, "aria-pressed": `${choice === answer}` }))),
  ];
}

/** @type {(lesson: Lesson, write: Writer) => unknown} */
function outcomeOf({ goal, answer, right, choices, whyNot, hasLevels }, write) {
  if (goal?.isRetry) return make("h3", { class: "good" }, "It cannot be done.");
  if (goal) return make("h3", { class: goal.moves > 0 && "good" }, goal.moves > 0 ? "✓ Goal reached." : "That is one way.");
  if (typeof right !== "number") return undefined;
  if (answer === right) return make("h3", { class: "good" }, "✓ Right.");
  const told = make("p", { class: "why" }, make("b", {}, "The answer: "), write(choices[right]));
  if (typeof answer !== "number") return told;
  // In a level the explanation itself gives the answer, and a screen has few words.
  return [make("p", { class: "why not" }, make("b", { class: "bad" }, "Not quite. "), write(whyNot ?? "")), !(hasLevels && whyNot) && told];
}

/** @type {(lesson: Lesson, write: Writer) => unknown} */
export const explanationOf = (lesson, write) => [outcomeOf(lesson, write), make("p", { class: "thought reason" }, write(lesson.why ?? ""))];
