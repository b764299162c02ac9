// A mutant as a puzzle: break its property in as few steps as the checker needs.
import { button, make, put, update } from "../live/dom.js";
import { part } from "../live/held.js";
import { askChecker, huntSeeds, playWay } from "./checker.js";
import { pointAt } from "./offers.js";
import { movesSoFar, onFrame, session, tryTo } from "./session.js";

/** @typedef {import("./types.js").Puzzle} Puzzle */

const hintLine = make("p", { "aria-live": "polite" });

/** @param {number} count */
const steps = count => `${count} step${count === 1 ? "" : "s"}`;

/**
 * @param {Puzzle} puzzle
 * @returns {string[] | undefined} The rest of the known solution, if the reader has not left it.
 */
function restOf({ solution }) {
  const moves = movesSoFar();
  return moves.every((move, i) => move === solution?.[i]) ? solution?.slice(moves.length) : undefined;
}

/** @param {Puzzle} puzzle */
async function hint(puzzle) {
  const rest = restOf(puzzle);
  if (!rest && puzzle.loopsTo !== undefined) {
    const left = movesSoFar().findIndex((move, i) => move !== puzzle.solution?.[i]);
    return put(hintLine, `Hints for an endless run follow one known way. You left it at ${left > 0 ? `step ${left}` : "the start"}.`);
  }
  const answer = rest?.length ? { way: rest, sentence: "" } : await askChecker({});
  if (!answer) return;
  put(part("answer"));
  put(hintLine, answer.way.length > 0 ? `Take the marked step. From here it takes ${steps(answer.way.length)}.` : `${answer.sentence} Go back.`);
  pointAt(answer.way[0]);
}

/** @param {string[]} solution */
async function solve(solution) {
  await tryTo({ do: "go", to: 0 });
  await playWay(solution);
}

/**
 * @param {Puzzle} puzzle
 * @param {import("./types.js").Frame} frame
 * @returns {string | undefined} Nothing if it is not solved.
 */
function praiseOf(puzzle, { play, scenarios }) {
  const allBroken = scenarios[0].verdicts.filter(verdict => verdict.standing === "broken");
  const broken = allBroken.find(verdict => verdict.name === puzzle.property) ?? allBroken[0];
  const { solution, loopsTo } = puzzle;
  if (broken) {
    const isShortest = solution && loopsTo === undefined && play.at <= solution.length;
    return `Solved: ${broken.name} is broken at ${play.name}.${isShortest ? " There is no shorter way." : ""}`;
  }
  // A cycle in which ballots or rounds grow never comes to the same world again, so the run's own verdict does not see it.
  if (loopsTo !== undefined && restOf(puzzle)?.length === 0) {
    return `Solved: ${loopsTo === play.at - 1 ? "it can stay like this" : `the steps after step ${loopsTo} can repeat`} for ever.`;
  }
}

onFrame(frame => {
  const { puzzle } = session;
  part("puzzle").hidden = !puzzle;
  put(hintLine);
  if (!puzzle) return;
  const praise = praiseOf(puzzle, frame);
  const { solution } = puzzle;
  update(part("puzzle"), [puzzle.name, praise], () => [
    make("div", { class: "head" }, make("h2", { class: praise && "good" }, praise ?? puzzle.goal),
      praise ? make("a", { href: "#" }, "More puzzles") : button("Hint", () => puzzle.steered ? hint(puzzle) : huntSeeds(), { "aria-keyshortcuts": "i" }),
      !praise && solution && button("Show me", () => solve(solution))),
    hintLine]);
});
