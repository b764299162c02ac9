// Where the end of a lesson leads: to the puzzles that are its last levels, along the reader's path, and to its chapter.
import { make } from "../base/dom.js";
import { nextOn, pathOf } from "./paths.js";
import { readProgress } from "./progress.js";
import { index } from "./site.js";
import { chapterOf, labelOf, puzzleAddress, puzzleLevelsOf, puzzleTitle } from "./topics.js";

/** @type {(lead: string, href: string, text: unknown) => HTMLElement} */
const line = (lead, href, text) => make("p", {}, lead, make("a", { href }, text));

/**
 * @param {string} lesson
 * @param {string | null} [nextInCourse] It follows a lesson that is on no path.
 */
export function waysOnFrom(lesson, nextInCourse) {
  const progress = readProgress();
  const path = pathOf(lesson, progress);
  const others = path && { ...path, lessons: path.lessons.filter(other => other !== lesson) };
  const name = others ? nextOn(others, progress, path.lessons[path.lessons.indexOf(lesson) + 1]) : nextInCourse;
  const next = index.lessons.find(known => known.name === name);
  const puzzle = puzzleLevelsOf(lesson).find(known => !progress.puzzles.includes(known));
  const chapter = chapterOf(lesson);
  return [
    puzzle && line("A harder level, on your own: ", puzzleAddress(puzzle), make("b", {}, puzzleTitle(puzzle))),
    next && line(path ? `Next in “${path.title}”: ` : "Next: ", `#lesson/${next.name}`, make("b", {}, next.title)),
    !next && path && progress.lessons[lesson]?.isFinished && line(`You have finished “${path.title}”. `, path.finale.href, make("b", {}, path.finale.title)),
    chapter && line("Read the chapter: ", chapter, labelOf(lesson)),
  ];
}
