// Compares runs by their steps. How far a run was watched, and which moment is shown, do not count.

/** @typedef {import("./types.js").Saved} Saved */

/** In a watched run, such a move only lets time pass. */
const TIME_PASSES = /^@\d+( \(waits\))?$/;

/** @param {Saved} saved */
const branchesOf = ({ branches = [[]] }) => branches.map(moves => moves.filter(move => !TIME_PASSES.test(move)));

/** @param {Saved} saved Gives the number of steps in its longest branch. */
export const stepCountOf = saved => Math.max(0, ...branchesOf(saved).map(steps => steps.length));

/** @type {(whole: Saved, part: Saved) => boolean} Whether the first has the settings of the second, and all of its steps. */
export function hasAllOf(whole, part) {
  const [branches, wanted] = [whole, part].map(branchesOf);
  return JSON.stringify(whole.setup) === JSON.stringify(part.setup) && branches.length >= wanted.length
    && wanted.every(steps => branches.some(known => steps.every((step, place) => step === known[place])));
}

/** @type {(one: Saved, other: Saved) => boolean} */
export const haveSameSteps = (one, other) => hasAllOf(one, other) && hasAllOf(other, one);
