// Where the end of a lesson leads: along the reader's path, and to the lesson's chapter and puzzles.
import { make } from "../base/dom.js";
import { nextOn, pathOf } from "./paths.js";
import { readProgress } from "./progress.js";
import { index } from "./site.js";
import { allTopics, chapterOf, labelOf, puzzlesOf } from "./topics.js";

/** @type {(lead: string, href: string, text: unknown) => HTMLElement} */
const line = (lead, href, text) => make("p", {}, lead, make("a", { href }, text));

/**
 * @param {string} lesson
 * @param {string | null} [nextInCourse] It follows a lesson that is on no path.
 */
export function waysOnFrom(lesson, nextInCourse) {
  const progress = readProgress();
  const path = pathOf(lesson, progress);
  const name = path ? nextOn(path, progress, lesson) : nextInCourse;
  const next = index.lessons.find(known => known.name === name);
  const topic = allTopics().find(known => known.lessons?.includes(lesson) && puzzlesOf(known).length > 0);
  const chapter = chapterOf(lesson);
  return [
    next && line(path ? `Next in “${path.title}”: ` : "Next: ", `#lesson/${next.name}`, make("b", {}, next.title)),
    !next && path && line(`You have finished “${path.title}”. `, path.finale.href, make("b", {}, path.finale.title)),
    chapter && line("Read the chapter: ", chapter, labelOf(lesson)),
    topic && line("Solve the puzzles: ", `#puzzles/${topic.name}`, topic.title),
  ];
}
