// <run-puzzle> poses a mutant as a puzzle: break its property in as few steps as the checker needs.
import { button, make, put, update } from "../base/dom.js";
import { counted } from "../base/words.js";

/** @typedef {import("./types.js").Puzzle} Puzzle */

export class RunPuzzle extends HTMLElement {
  #hintLine = make("p", { "aria-live": "polite" });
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
    backend.frames.add(({ play }) => {
      this.hidden = !backend.puzzle;
      if (backend.puzzle && play) this.#show(backend.puzzle, this.#praiseOf(backend.puzzle, play));
    });
  }

  /** @type {(puzzle: Puzzle, praise: string | undefined) => void} */
  #show(puzzle, praise) {
    const { solution } = puzzle;
    const hint = () => puzzle.steered ? this.#hint(puzzle) : this.#checker.huntSeeds();
    put(this.#hintLine);
    update(this, [puzzle.name, praise], () => [
      make("div", { class: "head" }, make("h2", {}, praise ?? puzzle.goal),
        praise ? make("a", { href: "#" }, "More puzzles") : button("Hint", hint, { "aria-keyshortcuts": "i" }),
        !praise && solution && button("Show me", () => this.#solve(solution))),
      this.#hintLine]);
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
    this.#offers.pointAt(way[0]);
  }

  /** @param {string[]} solution */
  async #solve(solution) {
    await this.#backend.tryTo({ do: "go", to: 0 });
    await this.#checker.playWay(solution);
  }

  /** @type {(puzzle: Puzzle, play: import("../run/frames.js").PlayFrame) => string | undefined} Nothing if it is not solved. */
  #praiseOf(puzzle, play) {
    const allBroken = this.#backend.scenario?.verdicts?.filter(verdict => verdict.standing === "broken") ?? [];
    const broken = allBroken.find(verdict => verdict.name === puzzle.property) ?? allBroken[0];
    const { solution, loopsTo } = puzzle;
    if (broken) {
      const isShortest = solution && loopsTo === undefined && play.at <= solution.length;
      return `Solved: ${broken.name} is broken at ${play.name}.${isShortest ? " There is no shorter way." : ""}`;
    }
    // A cycle in which ballots or rounds grow never comes to the same state again, so the run's own verdict does not see it.
    if (loopsTo !== undefined && this.#restOf(puzzle)?.length === 0) {
      return `Solved: ${loopsTo === play.at - 1 ? "it can stay like this" : `the steps after step ${loopsTo} can repeat`} for ever.`;
    }
  }
}

customElements.define("run-puzzle", RunPuzzle);
