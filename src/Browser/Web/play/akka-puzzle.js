// <akka-puzzle> poses an application with a mistake. It is solved when all properties hold at the end of its fault schedule.
import { openSheet } from "../base/dialogs.js";
import { button, make, put } from "../base/dom.js";
import { checkName } from "../base/words.js";
import { pathOf } from "./akka-applications.js";
import { keepProgress } from "./progress.js";

/** @typedef {import("./types.js").Application} Application */

const DESCRIPTION = "AppTest.cs";

/** @param {Application} puzzle */
function openHint({ hint, fix, script = [] }) {
  const faults = script.filter(line => line.includes(" ")).map(line => line.replace(" ", " s: "));
  openSheet("Hint", make("p", {}, hint), make("h3", {}, "The faults"), make("pre", {}, faults.join("\n")),
    make("details", {}, make("summary", {}, "Show the fix"), make("p", {}, `In ${fix?.file}, replace`), make("pre", {}, fix?.wrong),
      make("p", {}, "with"), make("pre", {}, fix?.right)));
}

export class AkkaPuzzle extends HTMLElement {
  /** @type {Application | undefined} */
  posed;
  #result = make("p", { "aria-live": "polite" });

  /** @param {Application | undefined} application */
  pose(application) {
    const puzzle = application?.script && application;
    this.posed = puzzle;
    this.className = "panel";
    this.hidden = !puzzle;
    this.forgetResult();
    put(this, puzzle && [make("div", { class: "head" }, make("h2", {}, puzzle.title), button("Hint", () => openHint(puzzle))),
      make("p", {}, puzzle.summary), this.#result]);
  }

  forgetResult() {
    put(this.#result);
  }

  /**
   * @param {import("./akka-backend.js").AkkaBackend} backend It has just run the puzzle's own settings and faults.
   * @param {string[]} changed The paths of the files that differ from the puzzle's.
   * @param {boolean} lacksSteps Whether the engine has left out one of the faults.
   */
  grade({ frame, scenario }, changed, lacksSteps) {
    if (!this.posed || !frame || !scenario?.verdicts) return;
    const name = pathOf(this.posed.name);
    const unmet = scenario.verdicts.find(({ verdict }) => verdict === "broken") ?? scenario.verdicts.find(({ verdict }) => verdict !== "holds");
    const clients = frame.akka?.program?.clients;
    if (changed.some(path => !path.startsWith("App/"))) {
      put(this.#result, make("b", {}, "Not solved: "), `${DESCRIPTION} grades the puzzle, so change only the files in App.`);
    } else if (clients === "none") {
      put(this.#result, make("b", {}, "Not solved: "), `${DESCRIPTION} did not compile with your code, so nothing was checked.`);
    } else if (unmet?.verdict !== "broken" && (frame.play?.ending || lacksSteps || clients !== "finished")) {
      put(this.#result, make("b", {}, "Not solved: "), "the run did not get through all faults.");
    } else if (unmet) {
      const standing = unmet.verdict === "broken" ? "is broken" : "could not be checked";
      put(this.#result, make("b", {}, "Not solved: "), `${checkName(unmet.name)} ${standing}. Fix the code, and press Run.`);
    } else {
      keepProgress(progress => { progress.puzzles = [...new Set([...progress.puzzles, name])]; });
      put(this.#result, make("b", {}, "Solved: "), "all properties hold under these faults. ", make("a", { href: "#puzzles/akka" }, "More puzzles"));
    }
  }
}

customElements.define("akka-puzzle", AkkaPuzzle);
