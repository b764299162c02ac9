// What the browser remembers of a reader: the place in each lesson, and the puzzles that are solved. This is stored data.

const KEY = "actorlab.progress.1";

/**
 * @typedef {{answers: (number | null)[], step?: number, isFinished?: boolean}} Place The step is where the reader goes on.
 *   Version 0.5.0 has no step, but an answer for each step that had run, and its lessons had other steps.
 * @typedef {{lessons: Record<string, Place>, puzzles: string[], lastLesson?: string, path?: string}} Progress
 */

/** @type {string | undefined} What the browser has refused to store. It lasts until the page is closed. */
let unstored;

/** @returns {Progress} Empty if nothing can be read. */
export function readProgress() {
  try {
    const { lessons, puzzles, lastLesson, path } = JSON.parse(unstored ?? localStorage.getItem(KEY) ?? "{}");
    const sound = Object.entries(lessons ?? {}).filter(([, place]) => Array.isArray(place?.answers));
    return { lessons: Object.fromEntries(sound), puzzles: Array.isArray(puzzles) ? puzzles : [], lastLesson, path };
  } catch {
    return { lessons: {}, puzzles: [] };
  }
}

/** @param {(progress: Progress) => void} change It gets what is stored now, which another tab may have changed. */
export function keepProgress(change) {
  const progress = readProgress();
  change(progress);
  try {
    localStorage.setItem(KEY, JSON.stringify(progress));
    unstored = undefined;
  } catch (error) {
    unstored = JSON.stringify(progress);
    console.debug("The browser does not keep the reader's progress.", error);
  }
}
