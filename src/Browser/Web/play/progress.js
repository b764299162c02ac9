// What the browser remembers of a reader: the place in each lesson, and the puzzles that are solved. This is stored data.
import { ofBrowser, parseStored } from "./storage.js";

const KEY = "actorlab.progress.1";

/**
 * @typedef {{answers: (number | null)[], step?: number, played?: number[], isFinished?: boolean}} Place
 *   The step is where the reader goes on. Version 0.6.0 does not list the steps that were played.
 *   Version 0.5.0 has no step, but an answer for each step that had run, and its lessons had other steps.
 * @typedef {{lessons: Record<string, Place>, puzzles: string[], lastLesson?: string, path?: string}} Progress
 */

/** @returns {Progress} Empty if nothing can be read. */
export function readProgress() {
  const { lessons, puzzles, lastLesson, path } = parseStored(ofBrowser.get(KEY)) ?? {};
  const sound = Object.entries(lessons ?? {}).filter(([, place]) => Array.isArray(place?.answers));
  return { lessons: Object.fromEntries(sound), puzzles: Array.isArray(puzzles) ? puzzles : [], lastLesson, path };
}

/** @param {(progress: Progress) => void} change It gets what is stored now, which another tab may have changed. */
export function keepProgress(change) {
  const progress = readProgress();
  change(progress);
  ofBrowser.set(KEY, JSON.stringify(progress));
}
