// One pass through a lesson. An engine of its own runs the steps and checks their claims.
import { letterOf } from "../run/lesson-view.js";
import { Engine } from "./engine.js";
import { index } from "./site.js";

/**
 * @typedef {import("../run/lesson-view.js").Lesson} Lesson
 * @typedef {import("../run/shots.js").Shot} Shot
 * @typedef {{source: {owner?: string}, packs: string[], first: Lesson, shot?: Shot}} LessonFile With its first state and picture.
 */

export class LessonRun {
  /** @type {Lesson[]} The latest state of each step so far, and then that of the end. */
  states;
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
    this.states = [file.first];
    this.#answered = [use, { do: "lesson", command: "start", source: file.source }];
    this.#engine = new Engine(file.packs, () => this.#answered);
    // If the engine cannot start, the first step says so.
    this.#engine.ask(use).then(() => { this.isStarting = false; }, () => {});
  }

  get latest() {
    return this.states[this.states.length - 1];
  }

  stop() {
    this.#engine.stop();
  }

  /** @type {(number: number) => Promise<Shot>} */
  async shotAt(number) {
    return (number === 0 && this.#file.shot) || await this.#engine.ask({ do: "lesson", command: "shot", number });
  }

  /** @param {number | null} [choice] A kept answer that no longer fits the step is left out. */
  async run(choice) {
    const { phase, choices } = this.latest;
    const letter = phase === "predict" && typeof choice === "number" && choice in choices ? letterOf(choice) : undefined;
    const state = await this.#ask({ command: "run", letter });
    this.states[this.states.length - 1] = state;
  }

  async advance() {
    this.states.push(await this.#ask({ command: "advance" }));
  }

  /** @type {(fields: Record<string, unknown>) => Promise<Lesson>} */
  async #ask(fields) {
    const request = { do: "lesson", ...fields };
    const state = await this.#engine.ask(request, { onProgress: text => this.onProgress(text) });
    this.isStarting = false;
    this.#answered.push(request);
    return state;
  }
}
