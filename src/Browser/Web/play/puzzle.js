// <run-puzzle> poses a mutant as a puzzle: break its property in as few steps as the checker needs.
import { button, make, onEvent, put, update } from "../base/dom.js";
import { counted } from "../base/words.js";
import { waysOnFrom } from "./onward.js";
import { keepProgress } from "./progress.js";
import { allTopics, featuredOf, lessonOfPuzzles, puzzleAddress, puzzleTitle, testsForRun } from "./topics.js";

/** @typedef {import("./types.js").Puzzle} Puzzle */

/** The entry of the history keeps the solution's steps over a reload, so it keeps this too. A new visit is a new attempt. */
const noteSolutionShown = () => history.replaceState({ ...history.state, isSolutionShown: true }, "");

/** @param {string} name Of a puzzle that has ended. */
function linkAfter(name) {
  const topic = testsForRun(name).map(test => allTopics().find(test)).find(Boolean);
  const featured = topic ? featuredOf(topic) : [];
  const next = featured.includes(name) && featured[featured.indexOf(name) + 1];
  const lesson = topic && featured.includes(name) && lessonOfPuzzles(topic);
  if (next) return make("a", { href: puzzleAddress(next) }, `Next level: ${puzzleTitle(next)}`);
  if (lesson) return make("div", {}, waysOnFrom(lesson));
  return make("a", { href: `#puzzles/${topic?.name ?? ""}` }, "More puzzles");
}

export class RunPuzzle extends HTMLElement {
  #hintLine = make("p", { "aria-live": "polite" });
  #ruleOpener = button("Which rule is missing?", () => this.#reveal());
  /** @type {Set<string>} The moves that hints have marked. */
  #hinted = new Set();
  #backend;
  #checker;
  #offers;

  /**
   * @param {import("./engine-backend.js").EngineBackend} backend
   * @param {import("./checker.js").RunChecker} checker
   * @param {import("../run/offers.js").RunOffers} offers
   */
  constructor(backend, checker, offers) {
    super();
    this.#backend = backend;
    this.#checker = checker;
    this.#offers = offers;
    this.className = "panel";
    onEvent(checker, "solution", noteSolutionShown);
    backend.frames.add(({ play }) => {
      this.hidden = !backend.puzzle;
      if (backend.puzzle && play) this.#show(backend.puzzle, this.#resultOf(backend.puzzle, play));
    });
  }

  get isRuleSecret() {
    return Boolean(this.#backend.puzzle) && !this.#ruleOpener.hidden;
  }

  /**
   * @param {Puzzle | undefined} puzzle
   * @param {boolean} bringsSteps Whether its link has steps that somebody has already taken.
   */
  pose(puzzle, bringsSteps) {
    this.#backend.puzzle = puzzle;
    this.#ruleOpener.hidden = false;
    this.#hinted.clear();
    if (puzzle && bringsSteps) noteSolutionShown();
  }

  #reveal() {
    this.#ruleOpener.hidden = true;
    this.dispatchEvent(new CustomEvent("reveal"));
  }

  /** Whether the reader has chosen a step without a hint or, in a watched run, has given a command. */
  get #isOwnWork() {
    const { saved, moves } = this.#backend;
    if (history.state?.isSolutionShown) return false;
    return saved?.setup.steered ? moves.slice(1).some(move => !this.#hinted.has(move)) : moves.some(move => /^@\d+ \w/.test(move));
  }

  /** @type {(puzzle: Puzzle, result: string | undefined) => void} */
  #show(puzzle, result) {
    const { name, goal, property, solution } = puzzle;
    const hint = () => puzzle.steered ? this.#hint(puzzle) : this.#checker.huntSeeds();
    const claim = this.#backend.scenario?.verdicts?.find(verdict => verdict.name === property)?.claim;
    const isSolved = Boolean(result) && this.#isOwnWork;
    if (isSolved) keepProgress(progress => { progress.puzzles = [...new Set([...progress.puzzles, name])]; });
    if (result) this.#reveal();
    put(this.#hintLine);
    update(this, [name, result, isSolved], () => [make("h2", {}, puzzleTitle(name)), result ? [
      make("p", {}, make("b", {}, isSolved ? "Solved: " : "Shown: "), result, !isSolved && " To solve it yourself, open it again under Learn."),
      linkAfter(name),
    ] : [
      make("p", {}, goal, claim && ` The promise: ${claim}`),
      make("div", { class: "buttons" }, this.#ruleOpener, button("Hint", hint, { "aria-keyshortcuts": "i" }),
        solution && button("Show me", () => this.#solve(solution))),
      this.#hintLine,
    ]]);
  }

  /** @type {(puzzle: Puzzle) => string[] | undefined} The rest of the known solution, if the reader has not left it. */
  #restOf({ solution }) {
    const { moves } = this.#backend;
    return moves.every((move, i) => move === solution?.[i]) ? solution?.slice(moves.length) : undefined;
  }

  /** @param {Puzzle} puzzle */
  async #hint(puzzle) {
    const rest = this.#restOf(puzzle);
    if (!rest && puzzle.loopsTo !== undefined) {
      const left = this.#backend.moves.findIndex((move, i) => move !== puzzle.solution?.[i]);
      return put(this.#hintLine, `Hints for an endless run follow one known way. You left it at ${left > 0 ? `step ${left}` : "the start"}.`);
    }
    const answer = rest?.length ? { way: rest, sentence: "" } : await this.#checker.ask({});
    if (!answer) return;
    const { way, sentence } = answer;
    this.#checker.forget();
    put(this.#hintLine, way.length > 0 ? `Take the marked step. From here it takes ${counted(way.length, "step")}.` : `${sentence} Go back.`);
    this.#hinted.add(way[0]);
    this.#offers.pointAt(way[0]);
  }

  /** @param {string[]} solution */
  async #solve(solution) {
    await this.#backend.tryTo({ do: "go", to: 0 });
    await this.#checker.playWay(solution);
  }

  /** @type {(puzzle: Puzzle, play: import("../run/frames.js").PlayFrame) => string | undefined} Nothing until the goal is reached. */
  #resultOf(puzzle, play) {
    const allBroken = this.#backend.scenario?.verdicts?.filter(verdict => verdict.standing === "broken") ?? [];
    const broken = allBroken.find(verdict => verdict.name === puzzle.property) ?? allBroken[0];
    const { solution, loopsTo } = puzzle;
    if (broken) {
      const isShortest = solution && loopsTo === undefined && play.at <= solution.length;
      return `${broken.name} is broken at ${play.name}.${isShortest ? " There is no shorter way." : ""}`;
    }
    // A cycle in which ballots or rounds grow never comes to the same state again, so the run's own verdict does not see it.
    if (loopsTo !== undefined && this.#restOf(puzzle)?.length === 0) {
      return `${loopsTo === play.at - 1 ? "it can stay like this" : `the steps after step ${loopsTo} can repeat`} for ever.`;
    }
  }
}

customElements.define("run-puzzle", RunPuzzle);
