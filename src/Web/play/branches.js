// The branches of a run, and what differs between two of them.
import { button, make, openSheet, put, update } from "../live/dom.js";
import { part } from "../live/held.js";
import { outcomeOf } from "../live/steps.js";
import { onFrame, player, tryTo } from "./session.js";
import { tell } from "./site.js";
import { pause, play } from "./transport.js";

/** @typedef {{title: string, turns: import("./types.js").Turn[], hasMore: boolean}} Side */

/** @param {number} branch */
const letterOf = branch => String.fromCharCode(65 + branch);

/**
 * @param {number} one
 * @param {number} other
 */
async function comparisonOf(one, other) {
  /** @type {{fork: string, sides: Side[], differences: string[][], moreDifferences: number}} */
  const { fork, sides, differences, moreDifferences } = await player.ask({ do: "compare", one, other }, { seconds: 30 });
  const letters = [one, other].map(letterOf);
  /** @param {string} tag @param {string[]} cells */
  const row = (tag, cells) => make("tr", {}, cells.map(cell => make(tag, {}, cell)));
  return [
    make("h3", {}, "What differs at their ends"),
    differences.length === 0 ? make("p", {}, "Nothing.") : make("table", {}, row("th", ["", ...letters]), differences.map(cells => row("td", cells))),
    moreDifferences > 0 && make("p", { class: "hint" }, `And ${moreDifferences} more.`),
    make("h3", {}, `Their steps after ${fork}`),
    make("div", { class: "sides" }, sides.map(({ title, turns, hasMore }, i) => make("div", {}, make("b", {}, `${letters[i]}, to ${title}`),
      make("ol", {}, turns.map(turn => make("li", {}, turn.what, outcomeOf(turn))), hasMore && make("li", {}, "…"))))),
  ];
}

/** @param {import("./types.js").Play} now */
function openComparison({ branch, branches }) {
  const result = make("div");
  const selects = [branch === 0 ? 1 : branch - 1, branch].sort((a, b) => a - b).map((chosen, side) => make("select",
    { "aria-label": side ? "Second branch" : "First branch", "change": show },
    branches.map((title, i) => make("option", { selected: i === chosen && "" }, `${letterOf(i)}: ${title}`))));
  function show() {
    comparisonOf(selects[0].selectedIndex, selects[1].selectedIndex).then(parts => put(result, parts), tell);
  }
  pause();
  openSheet("Compare two branches", make("div", { class: "buttons" }, selects), result);
  show();
}

/** @type {import("./types.js").Play} */
let shown;

onFrame(frame => {
  shown = frame.play;
  const { branch, branches, nextCommand } = shown;
  const choices = branches.length > 1 ? branches : [];
  // The title of a branch that grows changes with each frame, and a button that is built anew loses its click.
  update(part("branches"), [branch, choices.length, nextCommand], () => [
    choices.map((_, number) => button("", () => {
      pause();
      tryTo({ do: "branch", number });
    }, { "aria-current": String(number === branch) })),
    choices.length > 0 && button("Compare…", () => openComparison(shown)),
    nextCommand && button(`Go on without “${nextCommand}”`, async () => await tryTo({ do: "take", move: "" }) && play()),
  ]);
  for (const [i, title] of choices.entries()) put(part("branches").children[i], `${letterOf(i)}: ${title}`);
});
