// Where an open lesson stands among the others: what is remembered of it, what its levels are, and where its end leads.
import { closingButton, openSheet } from "../base/dialogs.js";
import { button, make } from "../base/dom.js";
import { levelOf, openLevels } from "./levels.js";
import { addressOf } from "./links.js";
import { waysOnFrom } from "./onward.js";
import { playedIn, stepIn, unplayedAmong } from "./paths.js";
import { keepProgress, readProgress } from "./progress.js";
import { index } from "./site.js";
import { allTopics, hashOf, lessonOfPuzzles, puzzleAddress, puzzleLevelsOf, puzzleTitle, testsForRun } from "./topics.js";

/**
 * @typedef {import("../run/lesson-view.js").Lesson} Lesson
 * @typedef {import("./progress.js").Progress} Progress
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

/** @type {(name: string, lesson: Lesson, progress: Progress) => void} Playing a step again does not move the place back. */
function advancePlace(name, { phase, number, steps }, progress) {
  const kept = progress.lessons[name] ?? { answers: [] };
  const before = playedIn(name, steps, progress);
  const played = ["seen", "missed", "finished"].includes(phase) && !before.includes(number) ? [...before, number] : before;
  const unplayed = unplayedAmong(1, steps, played);
  const isFinished = unplayed.length === 0;
  let step = kept.step ?? stepIn(name, progress);
  if (phase === "finished") step = unplayed[0] ?? 1;
  else if (isFinished || !before.includes(number)) step = number;
  else if (step !== number && played.includes(step)) step = unplayed.find(open => open > step) ?? unplayed[0] ?? step;
  progress.lessons[name] = { ...kept, step, played, isFinished };
}

/** @type {(name: string, lesson: Lesson, linkTo: (level: number) => string) => unknown} The heading of the last screen. */
function endingOf(name, lesson, linkTo) {
  const [number] = unplayedAmong(1, lesson.steps, playedIn(name, lesson.steps, readProgress()));
  if (!number) return make("h2", {}, "The lesson is done.");
  const level = levelOf({ ...lesson, number });
  return [
    make("h2", {}, "The last level is done."),
    make("p", {}, "Still to play: ", make("a", { href: linkTo(level + 1) }, make("b", {}, labelOfLevel({ ...lesson, number })))),
  ];
}

/** @type {(name: string) => Place} */
export const placeInCourse = name => ({
  address: `#lesson/${name}`,
  linkTo: lesson => `#lesson/${name}/${levelOf(lesson) + 1}`,
  lastStep: () => stepIn(name, readProgress()),
  keep: lesson => keepProgress(progress => {
    advancePlace(name, lesson, progress);
    progress.lastLesson = name;
  }),
  labelOf: labelOfLevel,
  openLevels: (lesson, start) => openLevels(name, levelOf(lesson), level => start(lesson.levels[level].first), lesson.intro),
  endOf: lesson => [endingOf(name, lesson, level => `#lesson/${name}/${level}`), waysOnFrom(name, lesson.next)],
});

/** @type {(address: string) => Place} A reader's own lesson is in its address. Version 0.6.0 kept the step in the entry of the history. */
export function placeOfOwn(address) {
  const name = `own ${hashOf(address)}`;
  return {
    address,
    linkTo: lesson => `${address}/${levelOf(lesson) + 1}`,
    lastStep: () => readProgress().lessons[name]?.step ?? history.state?.step ?? 1,
    keep: lesson => keepProgress(progress => advancePlace(name, lesson, progress)),
    labelOf: labelOfLevel,
    openLevels: ({ title, intro, levels }, start) => openSheet(title, make("p", {}, intro),
      make("ol", { class: "levels" }, levels.map(level => make("li", {}, closingButton(level.title, () => start(level.first)))))),
    endOf: lesson => endingOf(name, lesson, level => `${address}/${level}`),
  };
}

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
