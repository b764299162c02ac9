// The paths through the lessons, with the reader's place on each.
import { make } from "../base/dom.js";
import { keepProgress } from "./progress.js";
import { index } from "./site.js";
import { labelOf } from "./topics.js";

/** @typedef {import("./types.js").Path} Path */
/** @typedef {import("./progress.js").Progress} Progress */

/** @type {(lesson: string, progress: Progress) => Path | undefined} The one that the reader chose, or has got furthest on. */
export function pathOf(lesson, progress) {
  const paths = index.paths.filter(path => path.lessons.includes(lesson));
  /** @param {Path} path */
  const finishedOn = path => path.lessons.filter(name => progress.lessons[name]?.isFinished).length;
  return paths.find(path => path.name === progress.path) ?? paths.sort((one, other) => finishedOn(one) - finishedOn(other)).at(-1);
}

/** @type {(path: Path, progress: Progress, from?: string) => string | undefined} The first unfinished lesson. Skipped ones come last. */
export function nextOn({ lessons }, progress, from = "") {
  const ahead = lessons.slice(Math.max(0, lessons.indexOf(from)));
  return [...ahead, ...lessons].find(lesson => !progress.lessons[lesson]?.isFinished);
}

/** @type {(lesson: string, progress: Progress) => number} Where the reader goes on. A place of 0.5.0 becomes one that is as far along. */
export function stepIn(lesson, progress) {
  const { step, answers = [] } = progress.lessons[lesson] ?? {};
  const { steps = 1, releasedSteps = steps, levels = [1] } = index.lessons.find(known => known.name === lesson) ?? {};
  if (Number.isInteger(step)) return Math.min(Math.max(1, Number(step)), steps);
  const asFar = Math.min(Math.floor(answers.length * steps / releasedSteps) + 1, steps);
  return levels.length > 1 ? Math.max(...levels.filter(first => first <= asFar)) : asFar;
}

/** @type {(lesson: string, steps: number, progress: Progress) => number[]} Up to 0.6.0, all steps before the reader's place counted. */
export function playedIn(lesson, steps, progress) {
  const { played, isFinished } = progress.lessons[lesson] ?? {};
  if (Array.isArray(played) && !isFinished) return played;
  return Array.from({ length: isFinished ? steps : stepIn(lesson, progress) - 1 }, (_, place) => place + 1);
}

/** @type {(first: number, last: number, played: number[]) => number[]} */
export const unplayedAmong = (first, last, played) =>
  Array.from({ length: last - first + 1 }, (_, place) => first + place).filter(step => !played.includes(step));

/** @type {(lesson: string, progress: Progress) => string | undefined} */
export function placeIn(lesson, progress) {
  const place = progress.lessons[lesson];
  const { steps, levels = [] } = index.lessons.find(known => known.name === lesson) ?? {};
  const step = stepIn(lesson, progress);
  if (step === 1 && (place?.step !== undefined || !place?.answers.length)) return place?.isFinished ? "finished" : undefined;
  return levels.length > 1 ? `level ${levels.filter(first => first <= step).length} of ${levels.length}` : `step ${step} of ${steps}`;
}

/** @param {Progress} progress Gives a link to where the reader stopped, if there is such a place. */
export function continuationOf(progress) {
  const last = index.lessons.find(known => known.name === progress.lastLesson)?.name;
  if (!last) return undefined;
  const path = pathOf(last, progress);
  const lesson = placeIn(last, progress) === "finished" ? path && nextOn(path, progress, last) : last;
  return lesson && make("a", { href: `#lesson/${lesson}` }, "Continue: ", [labelOf(lesson), placeIn(lesson, progress)].filter(Boolean).join(", "));
}

/** @type {(path: Path, progress: Progress, listsLessons: boolean) => HTMLElement} */
export function pathCard(path, progress, listsLessons) {
  const { name, title, summary, lessons, finale } = path;
  const finished = lessons.filter(lesson => progress.lessons[lesson]?.isFinished);
  const isChosen = pathOf(progress.lastLesson ?? "", progress) === path;
  const next = nextOn(path, progress, isChosen ? progress.lastLesson : undefined);
  const hasBegun = isChosen || finished.length > 0;
  const choose = () => keepProgress(kept => { kept.path = name; });
  /** @type {(lesson: string, attributes: Record<string, unknown>, ...text: unknown[]) => HTMLElement} */
  const linkTo = (lesson, attributes, ...text) => make("a", { href: `#lesson/${lesson}`, click: choose, auxclick: choose, ...attributes }, text);
  return make("section", { "class": "path panel", "data-path": name },
    make("h2", {}, title), make("p", { class: "dim" }, summary),
    listsLessons && make("ol", {}, lessons.map((lesson, place) => make("li", {}, linkTo(lesson,
      { "class": finished.includes(lesson) && "good", "aria-current": hasBegun && lesson === next && "step", "title": placeIn(lesson, progress) },
      make("small", {}, finished.includes(lesson) ? "✓" : place + 1), " ", labelOf(lesson))))),
    make("div", { class: "head" },
      next ? linkTo(next, { class: "go" }, hasBegun ? `Continue: ${labelOf(next)}` : "Start") : make("a", { class: "go", href: finale.href }, finale.title),
      lessons.length > 0 && make("span", { class: "dim" }, hasBegun ? `${finished.length} of ${lessons.length} finished` : `${lessons.length} lessons`)));
}
