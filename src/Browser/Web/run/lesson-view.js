// The words of a lesson's step, on the live page and in the playground.
import { button, make } from "../base/dom.js";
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
 * @property {string | null} challenge What the reader may try first.
 * @property {string[]} look The parts of the stage to highlight.
 * @property {import("./shots.js").Range | null} shots
 * @property {boolean} isStepped Whether all its commands step through the checker, so that the stage shows all their output.
 * @property {string} question
 * @property {string[]} choices
 * @property {number | null} answer
 * @property {number | null} right Known only once the step has come true.
 * @property {string[]} commands Those that have not come true yet.
 * @property {Parameters<typeof elementsOf>[0][]} transcript
 * @property {string | null} note
 * @property {string | null} why
 * @property {string | null} whyNot Why the chosen answer is wrong.
 * @property {string | null} summary
 * @property {string | null} next
 */

/** @param {number} choice */
export const letterOf = choice => String.fromCharCode(97 + choice);

/** @type {(text: string, kinds?: string[]) => unknown} With **terms** in bold, and `names` as code. The name of a message is bold too. */
export const prose = (text, kinds = []) => text.split(/(\*\*.+?\*\*|`.+?`)/).map((piece, place) => {
  if (place % 2 === 0) return piece;
  if (piece.startsWith("*")) return make("b", {}, piece.slice(2, -2));
  const name = piece.slice(1, -1);
  return kinds.includes(name) ? make("b", {}, name) : make("code", {}, name);
});

/** @type {(lesson: Lesson, right: number, kinds?: string[]) => unknown} */
function verdictOf({ answer, choices, whyNot }, right, kinds) {
  const isWrong = typeof answer === "number" && answer !== right;
  return [
    isWrong && make("p", { class: "why not" }, make("b", { class: "bad" }, "You chose: "), prose(choices[answer], kinds), " ",
      whyNot && make("span", {}, prose(whyNot, kinds))),
    make("p", { class: "why right" }, make("b", { class: "good" }, answer === right ? "You were right: " : "The answer: "),
      prose(choices[right], kinds)),
  ];
}

/**
 * @param {Lesson} lesson
 * @param {(choice: number) => unknown} predict
 * @param {string[]} [kinds] The names of the messages on the stage.
 */
export function thoughtOf(lesson, predict, kinds) {
  const { number, intro, step, say, question, choices, answer, right, phase, why } = lesson;
  return [
    number <= 1 && intro && make("p", { class: "dim" }, prose(intro, kinds)),
    make("h3", {}, step),
    say && make("p", {}, prose(say, kinds)),
    question && make("p", { class: "strong" }, prose(question, kinds)),
    typeof right === "number" ? verdictOf(lesson, right, kinds) : question && make("div", { class: "answers" }, choices.map((text, choice) =>
      button(prose(text, kinds), () => predict(choice), { "disabled": phase !== "predict", "aria-pressed": `${choice === answer}` }))),
    why && make("p", { class: "reason" }, prose(why, kinds)),
  ];
}

/** @param {Lesson} lesson The commands that have run, with their output, and then those that wait. */
export const transcriptOf = ({ transcript, commands, phase }) => (transcript.length > 0 || phase === "ready")
  && make("div", { "class": "transcript", "tabindex": 0, "role": "group", "aria-label": "Commands and their output" },
    transcript.map(elementsOf), phase === "ready" && commands.map(line => make("p", { class: "strong" }, line)));
