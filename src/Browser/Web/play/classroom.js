// Opens a lesson or a puzzle. It stays open while the reader explores, until another one is opened.
import { make } from "../base/dom.js";
import { readText } from "../base/text.js";
import { pointAt, spotlight } from "../run/spotlight.js";
import { Engine } from "./engine.js";
import { addVersion } from "./kept-work.js";
import { Tour } from "./lesson.js";
import { placeInCourse, placeOfOwn, placeOfPuzzle } from "./lesson-place.js";
import { algorithmOf, index, loadJson } from "./site.js";

/** @typedef {import("./lesson-run.js").LessonFile} LessonFile */
/**
 * @typedef {object} LessonVisit
 * @property {AbortSignal} left Aborted when the reader goes elsewhere.
 * @property {"front" | "version"} [arrival] Whether the reader has come from the front page, or has opened a kept version.
 */

const MAX_KIBIBYTES = 64;
const SECONDS_TO_READ = 60;

/** Without its styles a lesson is still usable, so a failure ends the wait too. */
const styled = new Promise(resolve =>
  document.head.append(make("link", { rel: "stylesheet", href: "play/lesson-panes.css", load: resolve, error: resolve })));

/** @type {Tour | undefined} */
let tour;
/** @type {LessonFile | undefined} The reader's own lesson that was read last. */
let own;

/**
 * @param {Element} room
 * @param {{file: LessonFile, place: import("./lesson-place.js").Place, level?: number}} lesson With a level, it begins anew there.
 * @param {LessonVisit} visit
 */
async function show(room, { file, place, level }, { left, arrival }) {
  await styled;
  if (left.aborted) return;
  const isNew = tour?.place.address !== place.address || arrival === "version";
  if (!tour || isNew) {
    tour?.close();
    tour = new Tour(file, place);
  }
  if (level) tour.begin(level);
  else if (isNew || (arrival === "front" && tour.isAwayFromPlace)) tour.resume(arrival === "front");
  if (level) history.replaceState(history.state, "", place.address); // A reload returns to the reader's step.
  const { element } = tour;
  left.addEventListener("abort", () => {
    element.remove();
    spotlight([]);
    pointAt([]);
  });
  document.title = `${file.first.title} · ActorLab playground`;
  room.append(element);
  tour.highlight();
}

/** @type {(room: Element, address: string[], visit: LessonVisit) => Promise<void>} The address is a name, and perhaps a level's number. */
export async function openLesson(room, [name = "", level], visit) {
  if (!index.lessons.some(known => known.name === name)) throw new Error(`The playground has no lesson called “${name.slice(0, 60)}”.`);
  const place = placeInCourse(name);
  await show(room, { file: await loadJson(`lessons/${name}.json`), place, level: Number(level) || undefined }, visit);
}

/** @type {(room: Element, puzzle: import("./types.js").Puzzle, visit: LessonVisit) => Promise<void>} */
export async function openPuzzle(room, puzzle, visit) {
  const levels = await loadJson(`levels/${algorithmOf(puzzle.name)?.name}.json`);
  const place = placeOfPuzzle(puzzle);
  const isOver = tour?.place.address === place.address && tour.isFinished && visit.arrival !== "version";
  await show(room, { file: levels[puzzle.name], place, level: isOver ? 1 : undefined }, visit);
}

/** @param {File} file */
export async function lessonIn(file) {
  // UTF-16 takes twice the room.
  if (file.size > 2 * MAX_KIBIBYTES << 10) throw new Error(`A lesson is a text file of at most ${MAX_KIBIBYTES} KiB.`);
  return { name: file.name, text: (await readText(file)).replace(/\r+\n|\r/g, "\n") };
}

/** @type {(lesson: {name: string, text: string}) => Promise<LessonFile>} A mistake is thrown, as a sentence that names its line. */
export async function readOwnLesson({ name, text }) {
  if (own?.source.text === text) return own;
  const reader = new Engine(["whole", "exhibits", "commands"], () => [{ do: "use", holders: index.holders }]);
  /** @type {import("./engine.js").Request} */
  const request = { do: "read-lesson", name, text, forms: await loadJson("lessons/forms.json") };
  /** @type {LessonFile} */
  const file = await reader.ask(request, { seconds: SECONDS_TO_READ }).finally(() => reader.stop());
  own = file;
  return file;
}

/** @type {(file: LessonFile, name: string) => void} The open address holds its text, so a version that leads there keeps it. */
export function keepOwnLesson(file, name) {
  const address = location.hash;
  addVersion({ kind: "lesson", name: address, address, title: file.first.title }, JSON.stringify({ step: 1, actions: [] }), `The file ${name}`);
}

/** @type {(room: Element, file: LessonFile, visit: LessonVisit) => Promise<void>} */
export function openOwnLesson(room, file, visit) {
  const [form, letters, level] = location.hash.split("/");
  return show(room, { file, place: placeOfOwn(`${form}/${letters}`), level: history.state?.step ? undefined : Number(level) || undefined }, visit);
}
