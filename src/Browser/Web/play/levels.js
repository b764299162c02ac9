// The levels of a lesson. The puzzles that its topics put forward are its last ones.
import { closingButton, openSheet } from "../base/dialogs.js";
import { make } from "../base/dom.js";
import { playedIn, unplayedAmong } from "./paths.js";
import { readProgress } from "./progress.js";
import { index } from "./site.js";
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

/**
 * @param {string} name Of a lesson of the course.
 * @param {number} current The open level, from 0.
 * @param {(level: number) => unknown} start Opens one that is no puzzle.
 * @param {string} [intro]
 */
export function openLevels(name, current, start, intro) {
  const { title = name, steps = 0, levels = [], levelTitles = [] } = index.lessons.find(known => known.name === name) ?? {};
  const progress = readProgress();
  const played = playedIn(name, steps, progress);
  /** @param {number} level */
  const isPlayed = level => unplayedAmong(levels[level], (levels[level + 1] ?? steps + 1) - 1, played).length === 0;
  const topic = allTopics().find(known => lessonOfPuzzles(known) === name);
  /** @param {number} level */
  const currentIf = level => ({ "aria-current": level === current && "step" });
  /** @param {boolean} isDone */
  const markOf = isDone => isDone && make("span", { class: "good" }, " ✓");
  openSheet(title, intro && make("p", {}, intro), make("ol", { class: "levels" },
    levelTitles.map((text, level) => make("li", {},
      closingButton(text, () => start(level), currentIf(level)), markOf(isPlayed(level)))),
    puzzleLevelsOf(name).map((puzzle, place) => make("li", {},
      closingButton(puzzleTitle(puzzle), () => location.assign(puzzleAddress(puzzle)), currentIf(levels.length + place)),
      markOf(progress.puzzles.includes(puzzle))))),
  topic && make("p", {}, make("a", { href: `#puzzles/${topic.name}` }, "More puzzles")));
}
