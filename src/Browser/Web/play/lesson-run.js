// One pass through a lesson. An engine of its own runs the steps and checks their claims.
import { messageOf } from "../base/words.js";
import { letterOf } from "../run/lesson-view.js";
import { Engine, Lost, Stopped } from "./engine.js";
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
  /** @type {import("./lesson-attempt.js").Action[]} What has been done at the latest step. */
  actions = [];
  /** @type {import("./engine.js").Request[]} Steps are deterministic, so a new worker catches up from these. */
  #answered;
  #starts = 0;
  #engine;
  #file;

  /** @param {LessonFile} file */
  constructor(file) {
    /** @type {import("./engine.js").Request} */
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

  /**
   * Begins anew at a step. The numbers of the pictures get a new meaning.
   * @param {number} step
   * @param {import("./lesson-attempt.js").Action[]} actions What to do there.
   * @returns {Promise<string | undefined>} Why one of them was refused.
   */
  async startAt(step, actions) {
    const start = ++this.#starts;
    await this.ask({ command: "start", source: this.#file.source, step });
    this.#answered.splice(1, this.#answered.length - 2);
    this.earlier.clear();
    this.actions = [];
    try {
      for (const action of actions) {
        if (start !== this.#starts) throw new Stopped("Another step has begun.");
        await (action.command === "advance" ? this.advance() : this.ask(action));
      }
    } catch (error) {
      if (error instanceof Lost) throw error;
      return messageOf(error);
    }
  }

  /** @param {number} [choice] Runs the step, sets the stage of its goal, or shows that goal's solution. */
  run(choice) {
    return this.ask({ command: "run", letter: choice === undefined ? undefined : letterOf(choice) });
  }

  async advance() {
    const ended = this.latest;
    await this.ask({ command: "advance" });
    this.earlier.set(ended.number, ended);
    if (this.latest.number !== ended.number) this.actions = [];
  }

  /** @param {import("./lesson-attempt.js").Action & {source?: LessonSource, step?: number}} fields */
  async ask(fields) {
    /** @type {import("./engine.js").Request} */
    const request = { do: "lesson", ...fields };
    const state = await this.#engine.ask(request, { onProgress: text => this.onProgress(text) });
    this.isStarting = false;
    this.#answered.push(request);
    if (fields.command !== "ponder") this.actions.push(fields);
    this.latest = state;
  }
}
