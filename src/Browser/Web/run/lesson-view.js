// The words of a lesson's step, on the live page and in the playground.
import { button, make } from "../base/dom.js";
import { withInks } from "../stage/inks.js";
import { elementsOf } from "./output.js";

/**
 * @typedef {object} Lesson
 * @property {string} name
 * @property {string} title
 * @property {string} intro
 * @property {number} steps
 * @property {number} number The step, from 1; the set-up is 0.
 * @property {"predict" | "ready" | "running" | "goal" | "missed" | "seen" | "finished"} phase
 * @property {string} step
 * @property {string} say
 * @property {{title: string, first: number, last: number}[]} levels By the numbers of their steps.
 * @property {boolean} hasLevels If not, its intro is part of its first screen.
 * @property {Goal | null} goal
 * @property {string | null} code A file to show, and perhaps the words of a line to mark.
 * @property {boolean} followsSolution Whether the solution of the last goal has replaced other moves of the reader's.
 * @property {boolean} showsFields Whether actors that have a face show their fields too.
 * @property {string[]} hidden The parts of the stage to leave out.
 * @property {[string, string][]} names Terms of the stage, each with the plain name to show in its place.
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

/**
 * @typedef {object} Goal What the reader is to bring about by hand.
 * @property {string} text
 * @property {string} hint
 * @property {boolean} isRetry Whether it invites an attack that now fails.
 * @property {{label: string, line: string}[]} buttons
 * @property {string[]} allowed On nodes, the first words of the commands that the stage offers.
 * @property {number} moves How many the reader has made.
 * @property {boolean} canUndo
 * @property {string | null} next A move that leads there. It is known once the lesson was asked to ponder.
 * @property {string | null} deadEnd Why none does.
 */

/** @param {number} choice */
export const letterOf = choice => String.fromCharCode(97 + choice);

/**
 * With **terms** in bold, and `names` as code. The name of a message is bold too, and a value has its colour on the stage.
 * @type {(text: string, kinds?: string[], inks?: import("../stage/inks.js").Inks) => unknown}
 */
export const prose = (text, kinds = [], inks = new Map()) => text.split(/(\*\*.+?\*\*|`.+?`)/).map((piece, place) => {
  if (place % 2 === 0) return inks.size > 0 ? withInks(piece, inks) : piece;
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
  const { number, intro, step, say, question, choices, answer, right, phase, why, goal } = lesson;
  return [
    number <= 1 && intro && make("p", { class: "dim" }, prose(intro, kinds)),
    make("h3", {}, step),
    say && make("p", {}, prose(say, kinds)),
    goal && phase !== "ready" && make("p", { class: "strong" }, phase === "seen" ? "✓ " : "Goal: ", prose(goal.text, kinds)),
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
