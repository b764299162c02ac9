// <run-code> is the source beside the stage. It compiles, runs, checks and grades the reader's version.
import { closingButton, openSheet } from "../base/dialogs.js";
import { button, make, put, say } from "../base/dom.js";
import { messageOf } from "../base/words.js";
import { Engine, Stopped } from "./engine.js";
import { Sources } from "./sources.js";
import { isSource } from "./work.js";

/** @typedef {import("./work.js").Work} Work */

const SECONDS_TO_COMPILE = 240;
const MAX_LETTERS = 500_000;

export class RunCode extends HTMLElement {
  opener = button("Code", () => this.show(Boolean(this.hidden)), { "aria-keyshortcuts": "e" });
  /** It belongs beside the verdict, which must not pass for one on a text that has not run. */
  whose = make("p", { class: "whose warn strong" });
  /** @type {Sources} */
  #sources = new Sources({ onChange: () => this.#changed(), onRun: () => this.run() });
  #grader = button("Grade", () => this.#grade());
  #actions = make("div", { class: "buttons" }, button("Run", () => this.run(), { class: "primary", title: "Ctrl+Enter" }),
    button("Check", () => this.run(true)), this.#grader, button("Reset…", () => this.#confirmReset()));
  #status = make("p", { class: "hint", role: "status" });
  #results = make("ol", { class: "results scroll" });
  /** It never runs the reader's code, so it stays warm whatever that does. */
  #compiler = new Engine(["whole", "compiler"], () => []);
  /** @type {Work | undefined} */
  #work;
  /** @type {import("./types.js").Saved | undefined} The run that the reader's code will take, when it next runs. */
  #nextRun;
  /** @type {Record<string, string>} The changed files that the engine runs. Only files like those can be marked. */
  #running = {};
  #backend;
  #checker;

  /**
   * @param {import("./engine-backend.js").EngineBackend} backend
   * @param {import("./checker.js").RunChecker} checker
   */
  constructor(backend, checker) {
    super();
    this.#backend = backend;
    this.#checker = checker;
    this.className = "panel";
    this.append(make("div", { class: "head" }, this.#sources.chooser, this.#actions), this.#status, this.#sources.place, this.#results);
    backend.frames.add(() => {
      this.#markLines();
      this.#sayWhoseRun();
    });
  }

  get runsWhatIsShown() {
    return JSON.stringify(this.#running) === JSON.stringify(this.#work?.edits ?? {});
  }

  /** The steps of a link belong to the code that runs. If nothing does, it gets the text in the editor. */
  get toShare() {
    const { frame, compiled } = this.#backend;
    if (!this.#work || (frame && !compiled)) return {};
    const edits = frame ? this.#running : this.#work.edits;
    return { folder: this.#work.folder, edits: Object.keys(edits).length > 0 ? edits : undefined };
  }

  /** @type {(work: Work, saved?: import("./types.js").Saved) => void} */
  setWork(work, saved) {
    this.#work = work;
    this.#nextRun = saved;
    this.#running = {};
    this.#sources.setWork(work);
    put(this.#results);
    put(this.#status);
    this.#actions.hidden = work.folder.kind === "model";
    this.#grader.hidden = work.folder.kind !== "exercise";
  }

  /** @param {boolean} isShown */
  async show(isShown) {
    this.hidden = !isShown;
    this.opener.ariaPressed = String(isShown);
    if (!isShown || !await this.#sources.load().catch(error => this.#backend.notice.tell(error))) return;
    if (this.#work?.isChanged) put(this.#status, "This code has changes. They run when you press Run.");
    else if (!this.#grader.hidden) put(this.#status, "The task is in README.md, in the list of files. Grade checks your solution.");
    else this.#markLines();
  }

  /** @param {string} type The class of a role. */
  async showSourceOf(type) {
    await this.show(true);
    if (!this.#sources.tryToShow(type)) put(this.#status, `${type} is shared by several algorithms, so it is not among these files.`);
  }

  /**
   * Compiles the code, and takes the steps of the open run again with it.
   * @param {boolean} [checks] Whether the checker is then asked, from the start.
   * @returns {Promise<boolean>} Whether it runs.
   */
  async run(checks = false) {
    const work = this.#work;
    const backend = this.#backend;
    if (!work || work.folder.kind === "model") return false;
    const edits = { ...work.edits };
    const isOriginal = work.folder.kind === "classic" && !work.isChanged;
    this.#nextRun = backend.saved ?? this.#nextRun;
    backend.pause();
    backend.notice.tell();
    try {
      const compiled = isOriginal ? undefined : await this.#compile(work);
      if (work !== this.#work || (!compiled && !isOriginal)) return false;
      if (compiled?.task) backend.engine.packs.add("exhibits");
      const saved = this.#runAmong(await backend.useCode(compiled));
      this.#running = edits;
      if (compiled) backend.puzzle = undefined;
      if (!await backend.open(checks ? { setup: { ...saved.setup, steered: true, file: undefined, origin: undefined } } : saved)) return false;
      if (!this.runsWhatIsShown) {
        put(this.#status, "It was changed while it compiled. Press Run again.");
        return false;
      }
      put(this.#status, isOriginal ? "The lab's own version runs." : "Your version runs.");
      if (checks) await this.#checker.askAndShow({});
      else if (!saved.setup.steered) backend.playback.play();
      return true;
    } catch (error) {
      if (!(error instanceof Stopped)) put(this.#status, make("b", { class: "bad" }, messageOf(error)));
      return false;
    }
  }

  /** @type {(offered: {scenarios: string[], models: string[]}) => import("./types.js").Saved} The last run, if the code still has it. */
  #runAmong({ scenarios, models }) {
    const names = [...scenarios, ...models];
    if (this.#nextRun && (this.#work?.folder.kind === "classic" || names.includes(this.#nextRun.setup.name))) return this.#nextRun;
    return { setup: { name: names[0], steered: scenarios.length === 0 } };
  }

  #sayWhoseRun() {
    const whose = Object.keys(this.#running).length > 0 ? "an earlier version of your code" : "the lab's version";
    say(this.whose, this.runsWhatIsShown ? "" : `This run and its verdict are of ${whose}. Your changes run when you press Run, under Code.`);
  }

  #changed() {
    this.#checker.forget();
    if (this.#sources.mistakes.length === 0) put(this.#results);
    this.#sayWhoseRun();
    put(this.#status, "Changed. Press Run or Ctrl+Enter to try it.");
    this.#compiler.ask({ do: "use" }).catch(error => this.#backend.notice.tell(error));
  }

  #markLines() {
    if (this.hidden || !this.#work) return;
    const { edits, originals } = this.#work;
    this.#sources.mark(this.#backend.frame?.play?.lines.filter(({ file }) => file in originals && edits[file] === this.#running[file]) ?? []);
  }

  /** @type {(work: Work) => Promise<import("./types.js").Compiled | undefined>} Nothing if it has mistakes, which are shown. */
  async #compile(work) {
    const { folder: { kind, name }, edits } = work;
    if (Object.values(edits).join("").length > MAX_LETTERS) throw new Error("The page compiles at most 500,000 letters of your own.");
    put(this.#status, "Compiling… The first time takes the longest.");
    const files = Object.fromEntries(Object.entries(work.files).filter(([path]) => isSource(path)));
    const originals = Object.fromEntries(Object.keys(edits).filter(isSource).map(path => [path, work.originals[path] ?? ""]));
    const { assembly, mistakes } = await this.#compiler.ask({ do: "compile", kind, files, originals }, { seconds: SECONDS_TO_COMPILE });
    if (work !== this.#work) return;
    this.#sources.underline(mistakes);
    put(this.#results, this.#sources.mistakes.map(mistake => make("li", {},
      button(`${mistake.file.split("/").pop()}:${mistake.line}`, () => this.#sources.goTo(mistake)), " ",
      make("span", { class: "bad" }, mistake.text))));
    put(this.#status, !assembly && make("b", { class: "bad" }, "It does not compile."));
    return assembly && { kind, assembly, task: kind === "exercise" ? name : undefined };
  }

  /** Each part requires the first, or a solution that does nothing would pass for safe. */
  async #grade() {
    if (!await this.run()) return;
    this.#backend.pause();
    try {
      for (let part = 0; ; part++) {
        put(this.#status, `Grading part ${part + 1}… `, button("Stop", () => this.#checker.stop()));
        /** @type {{name?: string, summary: string, holds?: boolean, sentence: string, story: string[]}} */
        const { name, summary, holds, sentence, story } = await this.#checker.setToWork({ do: "grade", part });
        if (!name) return put(this.#status, "The last part runs on real processes: lab grade does that.");
        const [sign, tone] = holds === undefined ? ["?", "warn"] : holds ? ["✓", "good"] : ["✗", "bad"];
        this.#results.append(make("li", {}, make("b", { class: tone }, `${sign} ${name}`), ` (${summary}) ${sentence}`,
          story.length > 0 && make("details", {}, make("summary", {}, "The steps"), make("pre", {}, story.join("\n")))));
        if (part === 0 && !holds) return put(this.#status, "The other parts are graded when this one holds.");
      }
    } catch (error) {
      if (this.runsWhatIsShown) put(this.#status, make("b", { class: "warn" }, `${messageOf(error)} The remaining parts are undecided.`));
    }
  }

  #confirmReset() {
    const work = this.#work;
    const reset = async () => {
      if (!work || work !== this.#work) return;
      work.reset();
      this.setWork(work, this.#nextRun);
      await this.show(true);
      await this.run();
    };
    openSheet("Discard your changes?", make("p", {}, "All files of this algorithm become the lab's again. This cannot be undone."),
      make("div", { class: "buttons" }, closingButton("Keep them"), closingButton("Discard them", reset, { class: "bad" })));
  }
}

customElements.define("run-code", RunCode);
