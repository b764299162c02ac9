// "Find a bug" in the tab. Engines of its own try one seed after another, and the first failure becomes a branch of the open run.
import { closingButton, openSheet } from "../base/dialogs.js";
import { make, put, say } from "../base/dom.js";
import { counted, messageOf, number } from "../base/words.js";
import { Engine } from "./engine.js";

/** @typedef {import("../run/frames.js").SearchPlan} Plan */
/** @typedef {import("../run/frames.js").SeedTrial & {seed: number}} Trial */

/** Each engine has its own copy of .NET and of Akka. */
const MAX_ENGINES = 4;
const MAX_MINUTES = 5;
/** A run without faults is short, and more of them would seldom find more. */
const MAX_ORDERS = 200;
/** If so many runs are undecided before any has held, the tab cannot check this program. */
const MAX_UNDECIDED = 6;
const SECONDS_OF_SILENCE = 120;

class BugSearch {
  /** @type {Trial[]} */
  trials = [];
  /** @type {Trial | undefined} */
  failure;
  #lastSeed = 0;
  #deadline = Date.now() + MAX_MINUTES * 60_000;
  #engines;

  /**
   * @param {import("./akka-backend.js").AkkaBackend} backend Has the code.
   * @param {import("./types.js").Setup} setup
   * @param {Plan} plan
   */
  constructor({ engine, whichCode }, setup, plan) {
    this.setup = setup;
    this.plan = plan;
    const count = Math.min(navigator.hardwareConcurrency, MAX_ENGINES);
    this.#engines = Array.from({ length: count }, () => new Engine(engine.packs, () => [whichCode]));
  }

  /** @param {(text: string) => void} onProgress */
  async run(onProgress) {
    const finder = await Promise.race(this.#engines.map(engine => this.#trySeeds(engine, onProgress)));
    this.stop(finder);
    if (!this.failure || !this.plan.hasFaults) return;
    onProgress(`${this.failure.sentence} Leaving out the faults that this does not need…`);
    this.failure = await this.#try(finder, this.failure.seed, true);
  }

  /** @param {Engine} [spared] */
  stop(spared) {
    for (const engine of this.#engines.filter(other => other !== spared)) engine.stop();
  }

  get #isOver() {
    const { failure, trials, plan } = this;
    const isInVain = trials.length >= MAX_UNDECIDED && trials.every(trial => trial.verdict !== "holds");
    return Boolean(failure) || isInVain || Date.now() >= this.#deadline || (!plan.hasFaults && trials.length >= MAX_ORDERS);
  }

  /** @type {(engine: Engine, onProgress: (text: string) => void) => Promise<Engine>} Resolves when the search is over. */
  async #trySeeds(engine, onProgress) {
    while (!this.#isOver) {
      const trial = await this.#try(engine, ++this.#lastSeed, false);
      this.trials.push(trial);
      if (trial.verdict === "violated") this.failure = trial;
      else onProgress(summaryOf(this.trials));
    }
    return engine;
  }

  /** @type {(engine: Engine, seed: number, shrinks: boolean) => Promise<Trial>} */
  async #try(engine, seed, shrinks) {
    const { setup, plan } = this;
    return { ...await engine.ask({ do: "try-seed", setup, plan, seed, shrinks }, { seconds: SECONDS_OF_SILENCE }), seed };
  }
}

/** @param {Trial[]} trials None has failed. */
function summaryOf(trials) {
  const undecided = trials.filter(trial => trial.verdict !== "holds");
  const held = `${counted(trials.length - undecided.length, "run")} held`;
  return undecided.length === 0 ? `${held}.` : `${held}, and ${number(undecided.length)} stayed undecided. ${undecided[0].sentence}`;
}

/** @type {(backend: import("./akka-backend.js").AkkaBackend, trial: Trial, news: string) => Promise<void>} */
async function showTrial(backend, { command, moves }, news) {
  if (await backend.tryTo({ do: "restore", moves })) backend.notice.tell(`After ${command}: ${news} This is a branch of your run.`);
}

/** @type {(backend: import("./akka-backend.js").AkkaBackend, search: BugSearch) => unknown[]} */
function reportWithoutFailure(backend, { trials, plan }) {
  const others = trials.filter(trial => trial.printsOtherwise);
  const hasDescription = backend.frame?.akka?.program?.clients !== "none";
  const known = plan.usual?.broken ?? [];
  const found = known.length > 0 ? "No further bug was found." : "No bug was found.";
  const result = trials.some(trial => trial.verdict === "holds") ? found : "The search could not decide.";
  return [
    make("p", { role: "status" }, `${result} ${summaryOf(trials)}`),
    known.length > 0 && make("p", {}, `Broken in the usual order too: ${known.join(", ")}.`),
    !plan.hasFaults && make("p", { class: "hint" }, "A run fails if a test or a check fails, a process crashes, or an error is logged."),
    plan.hasFaults && !hasDescription && make("p", { class: "hint" },
      "Only the cluster and the processes were checked. Wrong answers can pass until you add a description with checks of your data."),
    others.length > 0 && make("p", {}, `${counted(others.length, "run")} printed other lines than the usual order does. `,
      closingButton("Show one", () => showTrial(backend, others[0], "The program prints other lines than in the usual order."))),
  ];
}

/**
 * @param {import("./akka-backend.js").AkkaBackend} backend
 * @param {boolean} fromHere Whether the search begins at the moment that is shown.
 */
export async function findBug(backend, fromHere) {
  const { compiled } = backend;
  const setup = backend.saved?.setup;
  if (!setup) return;
  backend.pause();
  const method = make("p");
  const progress = make("p", { role: "status" }, "The first runs are under way…");
  const body = make("div", { class: "stack" }, progress, make("div", { class: "buttons" }, closingButton("Stop")));
  const sheet = openSheet("Find a bug", method, body);
  try {
    /** @type {Plan} */
    const plan = await backend.ask({ do: "plan-search", fromHere });
    if (!sheet.open) return;
    say(method, plan.hasFaults
      ? `Your program runs under random faults, for about ${MAX_MINUTES} minutes or until it fails.`
      : `Your program runs with up to ${MAX_ORDERS} other orders of its messages.`);
    const search = new BugSearch(backend, setup, plan);
    let isRunning = true;
    sheet.addEventListener("close", () => {
      search.stop();
      if (isRunning && !search.failure) backend.notice.tell(`The search was stopped. ${summaryOf(search.trials)}`);
    });
    await search.run(text => say(progress, text)).catch(error => {
      if (!search.failure) throw error; // A failure counts even if its shrinking was stopped.
    }).finally(() => search.stop());
    isRunning = false;
    if (!search.failure) return put(body, reportWithoutFailure(backend, search));
    sheet.close();
    const isSameRun = backend.compiled === compiled && backend.saved?.setup.name === setup.name;
    if (isSameRun) await showTrial(backend, search.failure, search.failure.sentence ?? "");
  } catch (error) {
    put(body, make("p", { class: "bad" }, messageOf(error)));
  }
}
