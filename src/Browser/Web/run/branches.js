// The branches of a run, and what differs between two of them.
import { openSheet } from "../base/dialogs.js";
import { button, make, put, say, update } from "../base/dom.js";
import { messageOf } from "../base/words.js";
import { outcomeOf } from "./steps.js";

/** @typedef {import("./played-backend.js").PlayedBackend} Backend */
/** @typedef {{title: string, turns: import("./backend.js").Turn[], hasMore: boolean}} Side */

/** @param {number} branch */
export const letterOf = branch => String.fromCharCode(65 + branch);

/**
 * @param {{fork: string, sides: Side[], differences: string[][], details: string[][]}} comparison
 * @param {string[]} letters What the two sides are called.
 */
export function tableOf({ fork, sides, differences, details }, letters) {
  /** @param {"th" | "td"} tag @param {string[]} cells */
  const row = (tag, cells) => make("tr", {}, cells.map(cell => make(tag, {}, cell)));
  /** @param {string[][]} rows */
  const table = rows => make("table", {}, row("th", ["", ...letters]), rows.map(cells => row("td", cells)));
  return [
    make("h3", {}, "What differs at their ends"),
    differences.length > 0 ? table(differences) : make("p", {}, details.length > 0 ? "Only details." : "Nothing."),
    details.length > 0 && make("details", {}, make("summary", {}, "Messages under way, and all fields"), table(details)),
    make("h3", {}, `Their steps after ${fork}`),
    make("div", { class: "sides" }, sides.map(({ title, turns, hasMore }, i) => make("div", {}, make("b", {}, `${letters[i]}, to ${title}`),
      make("ol", {}, turns.map(turn => make("li", {}, turn.what, outcomeOf(turn))), hasMore && make("li", {}, "…"))))),
  ];
}

/** @param {Backend} backend */
function openComparison(backend) {
  const { branch = 0, branches = [] } = backend.frame?.play ?? {};
  const result = make("div");
  const selects = [branch === 0 ? 1 : branch - 1, branch].sort((a, b) => a - b).map((chosen, side) => make("select",
    { "aria-label": side ? "Second branch" : "First branch", "change": show },
    branches.map((title, i) => make("option", { selected: i === chosen && "" }, `${letterOf(i)}: ${title}`))));
  function show() {
    const [one, other] = selects.map(select => select.selectedIndex);
    backend.ask({ do: "compare", one, other }, 30).then(found => tableOf(found, [one, other].map(letterOf)), messageOf)
      .then(parts => put(result, parts));
  }
  backend.pause();
  openSheet("Compare two branches", make("div", { class: "buttons" }, selects), result);
  show();
}

/** @param {Backend} backend */
export function branchesOf(backend) {
  const list = make("div", { "class": "buttons branches", "role": "group", "aria-label": "Branches" });
  backend.frames.add(({ play }) => {
    const { branch, branches = [], nextCommand } = play ?? {};
    const choices = branches.length > 1 ? branches : [];
    // The title of a branch that grows changes with each frame, and a button that is built anew loses its click.
    update(list, [branch, choices.length, nextCommand], () => [
      choices.map((_, number) => button("", () => {
        backend.pause();
        backend.tryTo({ do: "branch", number });
      }, { "aria-current": String(number === branch) })),
      choices.length > 0 && button("Compare…", () => openComparison(backend)),
      nextCommand && button(`Go on without “${nextCommand}”`, async () => {
        if (await backend.tryTo({ do: "take", move: "" })) backend.playback.play();
      }),
    ]);
    for (const [i, title] of choices.entries()) say(list.children[i], `${letterOf(i)}: ${title}`);
  });
  return list;
}
