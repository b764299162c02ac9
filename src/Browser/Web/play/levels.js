// The levels of a lesson. The puzzles that its topics put forward are its last ones.
import { closingButton, openSheet } from "../base/dialogs.js";
import { make } from "../base/dom.js";
import { stepIn } from "./paths.js";
import { readProgress } from "./progress.js";
import { allTopics, lessonOfPuzzles, puzzleAddress, puzzleLevelsOf, puzzleTitle } from "./topics.js";

/** @typedef {import("../run/lesson-view.js").Lesson} Lesson */

/** @param {Lesson} lesson */
export const levelOf = ({ levels, number }) => Math.max(0, levels.findIndex(({ last }) => number <= last));

/** @param {Lesson} lesson One for each step of its level. */
export function dotsOf(lesson) {
  const { first, last } = lesson.levels[levelOf(lesson)];
  const [count, place] = [last - first + 1, lesson.number - first + 1];
  return make("span", { "class": "dots", "role": "img", "aria-label": `Step ${place} of ${count}` },
    Array.from({ length: count }, (_, dot) => make("i", { class: dot < place && "full" })));
}

/** @type {(lesson: Lesson, start: (step: number) => unknown) => void} */
export function openLevels(lesson, start) {
  const { name, title, intro, levels } = lesson;
  const progress = readProgress();
  const reached = progress.lessons[name]?.isFinished ? Infinity : stepIn(name, progress);
  const topic = allTopics().find(known => lessonOfPuzzles(known) === name);
  /** @param {boolean} isDone */
  const markOf = isDone => isDone && make("span", { class: "good" }, " ✓");
  openSheet(title, make("p", {}, intro), make("ol", { class: "levels" },
    levels.map((level, place) => make("li", {},
      closingButton(level.title, () => start(level.first), { "aria-current": place === levelOf(lesson) && "step" }), markOf(level.last < reached))),
    puzzleLevelsOf(name).map(puzzle => make("li", {},
      make("a", { href: puzzleAddress(puzzle) }, puzzleTitle(puzzle)), markOf(progress.puzzles.includes(puzzle))))),
  topic && make("p", {}, make("a", { href: `#puzzles/${topic.name}` }, "More puzzles")));
}
