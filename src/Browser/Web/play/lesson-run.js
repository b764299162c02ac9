// One pass through a lesson. An engine of its own runs the steps and checks their claims.
import { letterOf } from "../run/lesson-view.js";
import { Engine } from "./engine.js";
import { index } from "./site.js";

/**
 * @typedef {import("../run/lesson-view.js").Lesson} Lesson
 * @typedef {import("../run/shots.js").Shot} Shot
 * @typedef {{text?: string, isOwn?: boolean, owner?: string, files?: Record<string, string>}} LessonSource With the programs that it runs.
 * @typedef {{source: LessonSource, packs: string[], first: Lesson, shot?: Shot}} LessonFile With its first state and picture.
 */

export class LessonRun {
  /** @type {Lesson} */
  latest;
  /** @type {Map<number, Lesson>} By its number, how each earlier step of this pass has ended. */
  earlier = new Map();
  /** @type {(text: string) => void} */
  onProgress = () => {};
  isStarting = true;
  /** @type {Record<string, unknown>[]} Steps are deterministic, so a new worker catches up from these. */
  #answered;
  #engine;
  #file;

  /** @param {LessonFile} file */
  constructor(file) {
    const use = { do: "use", holders: index.holders };
    this.#file = file;
    /** The site has checked its own lessons, and has their first steps ready. */
    this.isOwn = Boolean(file.source.isOwn);
    this.latest = file.first;
    this.#answered = [use, { do: "lesson", command: "start", source: file.source }];
    this.#engine = new Engine(file.packs, () => this.#answered);
    // If the engine cannot start, the first step says so.
    this.#engine.ask(use).then(() => { this.isStarting = false; }, () => {});
  }

  stop() {
    this.#engine.stop();
  }

  /** @type {(number: number) => Promise<Shot>} */
  async shotAt(number) {
    return (number === 0 && this.#file.shot) || await this.#engine.ask({ do: "lesson", command: "shot", number });
  }

  /** @returns {Promise<import("../run/backend.js").Palette[]>} */
  async palettes() {
    return (await this.#engine.ask({ do: "lesson", command: "palettes" })).palettes;
  }

  /** @param {number} step Begins anew there. The numbers of the pictures get a new meaning. */
  async startAt(step) {
    await this.ask({ command: "start", source: this.#file.source, step });
    this.#answered.splice(1, this.#answered.length - 2);
    this.earlier.clear();
  }

  /** @param {number} [choice] Runs the step, sets the stage of its goal, or shows that goal's solution. */
  run(choice) {
    return this.ask({ command: "run", letter: choice === undefined ? undefined : letterOf(choice) });
  }

  async advance() {
    const ended = this.latest;
    await this.ask({ command: "advance" });
    this.earlier.set(ended.number, ended);
  }

  /** @param {Record<string, unknown>} fields */
  async ask(fields) {
    const request = { do: "lesson", ...fields };
    const state = await this.#engine.ask(request, { onProgress: text => this.onProgress(text) });
    this.isStarting = false;
    this.#answered.push(request);
    this.latest = state;
  }
}
