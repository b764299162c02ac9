// Where an open lesson stands among the others: what is remembered of it, what its levels are, and where its end leads.
import { closingButton, openSheet } from "../base/dialogs.js";
import { button, make } from "../base/dom.js";
import { levelOf, openLevels } from "./levels.js";
import { addressOf } from "./links.js";
import { waysOnFrom } from "./onward.js";
import { stepIn } from "./paths.js";
import { keepProgress, readProgress } from "./progress.js";
import { index } from "./site.js";
import { allTopics, lessonOfPuzzles, puzzleAddress, puzzleLevelsOf, puzzleTitle, testsForRun } from "./topics.js";

/**
 * @typedef {import("../run/lesson-view.js").Lesson} Lesson
 * @typedef {object} Place
 * @property {string} address
 * @property {(lesson: Lesson) => string} linkTo What opens the level of this step for somebody else.
 * @property {() => number} lastStep Where the reader goes on.
 * @property {(lesson: Lesson, isOwnWork: boolean) => void} keep It is told whether the reader has chosen a move without a hint.
 * @property {(lesson: Lesson) => string} labelOf
 * @property {(lesson: Lesson, start: (step: number) => unknown) => void} openLevels
 * @property {(lesson: Lesson) => unknown} endOf What is shown after the last step.
 */

/** @param {Lesson} lesson */
const labelOfLevel = lesson =>
  lesson.levels.length > 1 ? `Level ${levelOf(lesson) + 1}: ${lesson.levels[levelOf(lesson)].title}` : lesson.title;

/** @type {(name: string) => Place} */
export const placeInCourse = name => ({
  address: `#lesson/${name}`,
  linkTo: lesson => `#lesson/${name}/${levelOf(lesson) + 1}`,
  lastStep: () => stepIn(name, readProgress()),
  keep: ({ phase, number }) => keepProgress(progress => {
    const kept = progress.lessons[name] ?? { answers: [] };
    progress.lessons[name] = { ...kept, step: phase === "finished" ? 1 : number, isFinished: phase === "finished" || kept.isFinished };
    progress.lastLesson = name;
  }),
  labelOf: labelOfLevel,
  openLevels: (lesson, start) => openLevels(name, levelOf(lesson), level => start(lesson.levels[level].first), lesson.intro),
  endOf: lesson => [make("h2", {}, "The lesson is done."), waysOnFrom(name, lesson.next)],
});

/** @type {(address: string) => Place} A reader's own lesson is in its address, and its entry of the history keeps the step. */
export const placeOfOwn = address => ({
  address,
  linkTo: lesson => `${address.split("/").slice(0, 2).join("/")}/${levelOf(lesson) + 1}`,
  lastStep: () => history.state?.step ?? 1,
  keep: ({ phase, number }) => history.replaceState({ ...history.state, step: phase === "finished" ? 1 : number }, ""),
  labelOf: labelOfLevel,
  openLevels: ({ title, intro, levels }, start) => openSheet(title, make("p", {}, intro),
    make("ol", { class: "levels" }, levels.map(level => make("li", {}, closingButton(level.title, () => start(level.first)))))),
  endOf: () => make("h2", {}, "The lesson is done."),
});

/** @type {(puzzle: import("./types.js").Puzzle) => Place} */
export function placeOfPuzzle({ name, steered }) {
  const topic = testsForRun(name).map(test => allTopics().find(test)).find(Boolean);
  const lesson = index.lessons.find(known => topic && known.name === lessonOfPuzzles(topic) && puzzleLevelsOf(known.name).includes(name));
  const siblings = lesson ? puzzleLevelsOf(lesson.name) : [];
  const level = (lesson?.levels.length ?? 0) + siblings.indexOf(name);
  const next = siblings[siblings.indexOf(name) + 1];
  const list = `#puzzles/${topic?.name ?? ""}`;
  const attackCorrect = async () => location.assign(await addressOf({ saved: { setup: { ...steered, name: name.split(":")[0] } } }));
  return {
    address: puzzleAddress(name),
    linkTo: () => puzzleAddress(name),
    lastStep: () => 1,
    keep({ phase, goal }, isOwnWork) {
      if (phase !== "seen" || !goal?.moves || !isOwnWork) return;
      keepProgress(progress => { progress.puzzles = [...new Set([...progress.puzzles, name])]; });
    },
    labelOf: ({ title }) => lesson ? `Level ${level + 1}: ${title}` : "More puzzles",
    openLevels: () => lesson ? openLevels(lesson.name, level, chosen => location.assign(`#lesson/${lesson.name}/${chosen + 1}`)) : location.assign(list),
    endOf: () => [
      make("h2", {}, "The level is done."),
      next && make("p", {}, "Next level: ", make("a", { href: puzzleAddress(next) }, make("b", {}, puzzleTitle(next)))),
      !next && (lesson ? waysOnFrom(lesson.name) : make("p", {}, make("a", { href: list }, "More puzzles"))),
      button("Try the same attack with the rule in place", attackCorrect),
    ],
  };
}
