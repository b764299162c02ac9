// <run-checker> asks the model checker what can still happen. It has a worker of its own, so the reader can go on meanwhile, or stop it.
// It raises the events "take-over" and "valency" for those two buttons.
import { button, make, put } from "../base/dom.js";
import { messageOf } from "../base/words.js";
import { Engine, Stopped } from "./engine.js";

/** @typedef {{values?: boolean, value?: string}} Question About the moment that is shown. Without a field: can a property break? */

const SILENT_SECONDS = 10;
const SECONDS_TO_ADD = 60;

export class RunChecker extends HTMLElement {
  answer = make("p", { "class": "answer", "aria-live": "polite" });
  #questions = make("div", { class: "buttons" });
  /** @type {string | undefined} The moment that the last question was about. */
  #askedAt;
  /** @type {unknown} The code that the worker has. */
  #knownCode;
  #isAsking = false;
  #backend;
  #engine;

  /** @param {import("./engine-backend.js").EngineBackend} backend */
  constructor(backend) {
    super();
    this.#backend = backend;
    this.#engine = new Engine([], next => next.do === "use" ? [] : [backend.whichCode]);
    this.append(this.#questions, this.answer);
    backend.frames.add(({ about, play }) => {
      if (about && play) put(this.#questions, this.#questionsFor(play.saved.setup, about.decides));
      if (this.#askedAt !== undefined && (about || this.#askedAt !== this.#placeNow())) this.forget(); // An answer is true of one moment.
    });
  }

  stop() {
    this.#engine.stop();
  }

  forget() {
    this.#askedAt = undefined;
    if (this.#isAsking) this.stop();
    put(this.answer);
  }

  /**
   * Gives the worker a long task, which ends the one before.
   * @param {import("./engine.js").Request} request
   * @param {(text: string) => void} [onProgress]
   */
  async setToWork(request, onProgress) {
    const { engine, compiled, whichCode } = this.#backend;
    if (this.#isAsking) this.stop();
    for (const pack of engine.packs) this.#engine.packs.add(pack);
    // A worker that did not take the new code must not answer for the old.
    if (this.#knownCode !== compiled) this.#engine.ask(whichCode).catch(() => this.stop());
    this.#knownCode = compiled;
    this.#isAsking = true;
    const answer = await this.#engine.ask(request, { onProgress });
    this.#isAsking = false;
    return answer;
  }

  /** @type {(question: Question) => Promise<import("./types.js").Answer | undefined>} */
  ask(question) {
    return this.#search("The checker explores", { do: "check", moves: this.#backend.moves, ...question });
  }

  /** @param {Question} question */
  async askAndShow(question) {
    const answer = await this.ask(question);
    if (!answer) return;
    put(this.answer, make("b", { class: answer.holds === undefined ? "warn" : answer.holds ? "good" : "bad" }, answer.sentence), " ",
      answer.way.length > 0 && button("Play it", () => this.#playWay(answer.way), { class: "primary" }),
      answer.values.map(value => button(`The way to ${value}`, () => this.askAndShow({ value }))));
  }

  /** Lets the simulator try one seed after the other. */
  async #huntSeeds() {
    const setup = this.#backend.saved?.setup;
    /** @type {{seed?: number, sentence: string} | undefined} */
    const found = await this.#search("The simulator tries runs", { do: "hunt" });
    if (!found || !setup) return;
    const show = () => this.#backend.open({ setup: { ...setup, seed: found.seed }, branches: [[`@${Number.MAX_SAFE_INTEGER}`]] });
    put(this.answer, make("b", { class: found.seed === undefined ? "dim" : "bad" }, found.sentence), " ",
      found.seed !== undefined && button("Show that run", show, { class: "primary" }));
  }

  /** @param {string[]} moves From the moment that is shown. They become a branch. */
  async #playWay(moves) {
    if (await this.#backend.tryTo({ do: "add", moves }, SECONDS_TO_ADD)) this.#backend.playback.play(true);
  }

  /** @type {(setup: import("./types.js").Setup, decides: boolean) => unknown} */
  #questionsFor({ steered, file, users, faults }, decides) {
    /** @param {string} type */
    const raise = type => this.dispatchEvent(new CustomEvent(type));
    if (!steered) {
      return [
        button("Take over from here", () => raise("take-over"), { title: "Choose the next steps yourself, or ask the checker" }),
        !file && (users === "busy" || faults === "mutant") && button("Try many runs", () => this.#huntSeeds()),
      ];
    }
    return [
      make("span", { class: "hint" }, "Ask the checker:"),
      button("Can it still break?", () => this.askAndShow({})),
      decides && button("Which values can be chosen?", () => this.askAndShow({ values: true })),
      decides && button("Colour by valency", () => raise("valency")),
    ];
  }

  #placeNow() {
    const setup = this.#backend.saved?.setup;
    return JSON.stringify([setup, setup?.steered && this.#backend.moves]);
  }

  /**
   * Shows the progress of a search, which can be stopped.
   * @param {string} who
   * @param {Omit<import("../run/requests.js").Check, "setup"> | {do: "hunt"}} request It is about the open run.
   * @returns {ReturnType<Engine["ask"]>} Nothing if it was stopped or failed, which has been shown.
   */
  async #search(who, request) {
    const { compiled, saved } = this.#backend;
    if (!saved) return undefined;
    const progress = make("span");
    let silence = 0;
    /** @param {string} text */
    function report(text) {
      put(progress, text);
      clearTimeout(silence);
      if (compiled) silence = setTimeout(put, SILENT_SECONDS * 1000, progress, `${text}; silent for ${SILENT_SECONDS} s, so a role may loop`);
    }
    report("starting");
    this.#askedAt = this.#placeNow();
    put(this.answer, make("span", { class: "dim" }, `${who}: `, progress, " "), button("Stop", () => this.stop()));
    try {
      return await this.setToWork({ ...request, setup: saved.setup }, report);
    } catch (error) {
      const sentence = error instanceof Stopped ? `Stopped, so it is undecided (${progress.textContent}).` : messageOf(error);
      if (progress.isConnected) put(this.answer, make("b", { class: "warn" }, sentence));
    }
  }
}

customElements.define("run-checker", RunChecker);
