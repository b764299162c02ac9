// <run-code> is the source beside the stage. It compiles, runs, checks and grades the reader's version.
import { button, make, put } from "../base/dom.js";
import { messageOf } from "../base/words.js";
import { CodePanel } from "./code-panel.js";
import { Stopped } from "./engine.js";

/** @typedef {import("./work.js").Work} Work */

/** The engine's limit. */
const MAX_BRANCHES = 20;

/** @type {(saved: import("./types.js").Saved) => import("./types.js").Saved} Where the checker begins. Its way becomes another branch. */
function startOf(saved) {
  const { setup, branches = [] } = saved;
  if (setup.steered && !setup.origin && branches.length < MAX_BRANCHES) return { ...saved, at: 0 };
  return { setup: { ...setup, steered: true, file: undefined, origin: undefined } };
}

export class RunCode extends CodePanel {
  #grader = button("Grade", () => this.#grade());
  /** @type {import("./types.js").Saved | undefined} The run that the reader's code will take, when it next runs. */
  #nextRun;
  #checker;

  /**
   * @param {import("./engine-backend.js").EngineBackend} backend
   * @param {import("./checker.js").RunChecker} checker
   */
  constructor(backend, checker) {
    super(backend, []);
    this.#checker = checker;
    this.actions.firstChild?.after(button("Check", () => this.run(true)), this.#grader);
    backend.frames.add(() => this.#markLines());
  }

  /** @type {(work: Work, saved?: import("./types.js").Saved) => void} */
  setWork(work, saved) {
    super.setWork(work);
    this.#nextRun = saved;
    this.actions.hidden = work.folder.kind === "model";
    this.#grader.hidden = work.folder.kind !== "exercise";
  }

  introduce() {
    if (!this.#grader.hidden) put(this.status, "The task is in the tab README.md. Grade checks your solution.");
    else this.#markLines();
  }

  /** @param {string} type The class of a role. */
  async showSourceOf(type) {
    await this.show(true);
    if (!this.sources.tryToShow(type)) put(this.status, `${type} is shared by several algorithms, so it is not among these files.`);
  }

  /**
   * Compiles the code, and takes the steps of the open run again with it.
   * @param {boolean} [checks] Whether the checker is then asked, from the start.
   * @returns {Promise<boolean>} Whether it runs.
   */
  async run(checks = false) {
    const work = this.work;
    const backend = this.backend;
    if (!work || work.folder.kind === "model") return false;
    const edits = { ...work.edits };
    const isOriginal = work.folder.kind === "classic" && !work.isChanged;
    this.#nextRun = backend.whole ?? this.#nextRun;
    backend.pause();
    backend.notice.tell();
    try {
      const compiled = isOriginal ? undefined : await this.compile(work);
      if (work !== this.work || (!compiled && !isOriginal)) return false;
      if (compiled?.task) backend.engine.packs.add("exhibits");
      const saved = this.#runAmong(await backend.useCode(compiled));
      this.running = edits;
      if (!await backend.open(checks ? startOf(saved) : saved)) return false;
      if (checks) backend.notice.tell(); // Earlier steps that this code cannot take do not matter to the checker.
      if (!this.runsWhatIsShown) {
        put(this.status, "It was changed while it compiled. Press Run again.");
        return false;
      }
      put(this.status, isOriginal ? "The lab's own version runs." : "Your version runs.");
      if (checks) await this.#checker.askAndShow({});
      else if (!saved.setup.steered) backend.playback.play();
      return true;
    } catch (error) {
      if (!(error instanceof Stopped)) put(this.status, make("b", { class: "bad" }, messageOf(error)));
      return false;
    }
  }

  /** @type {(offered: {scenarios: string[], models: string[]}) => import("./types.js").Saved} The last run, if the code still has it. */
  #runAmong({ scenarios, models }) {
    const names = [...scenarios, ...models];
    if (this.#nextRun && (this.work?.folder.kind === "classic" || names.includes(this.#nextRun.setup.name))) return this.#nextRun;
    return { setup: { name: names[0], steered: scenarios.length === 0 } };
  }

  changed() {
    this.#checker.forget();
    super.changed();
  }

  #markLines() {
    if (this.hidden || !this.work) return;
    const { edits, originals } = this.work;
    this.sources.mark(this.backend.frame?.play?.lines.filter(({ file }) => file in originals && edits[file] === this.running[file]) ?? []);
  }

  /** Each part requires the first, or a solution that does nothing would pass for safe. */
  async #grade() {
    if (!await this.run()) return;
    this.backend.pause();
    try {
      for (let part = 0; ; part++) {
        put(this.status, `Grading part ${part + 1}… `, button("Stop", () => this.#checker.stop()));
        /** @type {{name?: string, summary: string, holds?: boolean, sentence: string, story: string[]}} */
        const { name, summary, holds, sentence, story } = await this.#checker.setToWork({ do: "grade", part });
        if (!name) return put(this.status, "The last part runs on real processes: lab grade does that.");
        const [sign, tone] = holds === undefined ? ["?", "warn"] : holds ? ["✓", "good"] : ["✗", "bad"];
        this.results.append(make("li", {}, make("b", { class: tone }, `${sign} ${name}`), ` (${summary}) ${sentence}`,
          story.length > 0 && make("details", {}, make("summary", {}, "The steps"), make("pre", {}, story.join("\n")))));
        if (part === 0 && !holds) return put(this.status, "The other parts are graded when this one holds.");
      }
    } catch (error) {
      if (this.runsWhatIsShown) put(this.status, make("b", { class: "warn" }, `${messageOf(error)} The remaining parts are undecided.`));
    }
  }
}

customElements.define("run-code", RunCode);
