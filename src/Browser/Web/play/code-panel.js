// <run-code> is the source beside the stage: its editor, its compiler, and which version of it runs.
import { closingButton, openSheet } from "../base/dialogs.js";
import { button, make, put, say } from "../base/dom.js";
import { messageOf } from "../base/words.js";
import { Assistant } from "./assistant.js";
import { Stopped } from "./engine.js";
import { ProgramChoice } from "./program-choice.js";
import { Sources } from "./sources.js";

/**
 * @typedef {import("./work.js").Work} Work
 * @typedef {{scenarios: string[], models: string[]}} Offered What the reader's own algorithms or solution have.
 *
 * @typedef {object} Runner How the player's subject runs code.
 * @property {string[]} libraries The packs that the code refers to, beside .NET.
 * @property {(work: Work) => boolean} isBuiltIn Whether the engine has this code without compiling it.
 * @property {(compiled: import("./types.js").Compiled | undefined, source: Work["source"]) => Promise<Offered>} use Gives it to the engine.
 * @property {(offered: Offered) => Promise<boolean>} replay Takes the steps of the open run again, with that code.
 * @property {() => void} onChange
 * @property {() => void} introduce Called when unchanged code is shown.
 * @property {() => void} [warmUp] Starts what Run will need.
 */

export class CodePanel extends HTMLElement {
  opener = button("Code", () => this.show(Boolean(this.hidden)), { "aria-keyshortcuts": "e" });
  /** It belongs beside the verdict, which must not pass for one on a text that has not run. */
  whose = make("p", { class: "whose warn strong" });
  /** @type {Sources} */
  sources = new Sources({ onChange: () => this.#changed(), onRun: () => this.run(), ask: (...question) => this.#ask(...question) });
  #reset = button("Reset…", () => this.#confirmReset());
  runButton = button("Run", () => this.run(), { class: "primary", title: "Ctrl+Enter" });
  #actions = make("div", { class: "buttons" }, this.runButton, this.#reset);
  status = make("p", { class: "hint", role: "status" });
  results = make("ol", { class: "results scroll" });
  choice = new ProgramChoice((files, shown) => this.putFiles(files, "Other programs chosen", shown ?? undefined));
  /** @type {Work | undefined} */
  work;
  /** @type {import("./work.js").Edits} The changed files that the engine runs. */
  running = {};
  /** Whether Run, Check or Reset has begun a run of this work. */
  hasBegunRun = false;
  #assistant;
  #runner;
  #runs = 0;
  #isEdited = false;
  #hasMarks = false;
  /** What the status last said about the open run. */
  #saidOfRun = "";
  /** @type {string | undefined} The file that the reader was last told another tab has changed. */
  #changedElsewhere;

  /**
   * @param {import("./engine-backend.js").EngineBackend} backend
   * @param {Runner} runner
   */
  constructor(backend, runner) {
    super();
    this.backend = backend;
    this.#runner = runner;
    this.#assistant = new Assistant(runner.libraries, {
      shownPath: () => this.sources.path,
      showMistakes: found => this.#showMistakes(found),
      showPrograms: programs => this.choice.show(programs),
    });
    this.className = "panel";
    const { tools, tabs, place } = this.sources;
    this.append(make("div", { class: "head" }, this.#actions, tools), this.status, this.choice.element, tabs.list, place, this.results);
    place.addEventListener("focusin", () => this.#warmUpForProgram());
    backend.frames.add(() => {
      this.#sayWhoseRun();
      this.#reviseWhatRuns();
      this.#markLines();
    });
    backend.losses.add(() => this.#reviseWhatRuns("The run was stopped. Your text is kept."));
    addEventListener("storage", () => this.checkVisibility() && this.#tellOfOtherTab());
  }

  get runsWhatIsShown() {
    return JSON.stringify(this.running) === JSON.stringify(this.work?.edits ?? {});
  }

  /** The steps of a link belong to the code that runs. If nothing does, it gets the text in the editor. */
  get toShare() {
    const { frame, compiled } = this.backend;
    if (!this.work || (frame && !compiled)) return {};
    const edits = frame ? this.running : this.work.edits;
    return { folder: this.work.folder, edits: Object.keys(edits).length > 0 ? edits : undefined };
  }

  /** @param {Work} work */
  setWork(work) {
    this.work = work;
    this.running = {};
    this.hasBegunRun = false;
    this.#isEdited = false;
    this.#changedElsewhere = undefined;
    this.#actions.hidden = work.folder.kind === "model";
    this.runButton.hidden = work.isOutdated;
    this.#reset.hidden = !work.hasOriginals && !work.hasSender;
    this.#startOver(work);
    this.choice.show([]);
    put(this.status);
  }

  /**
   * Adds or replaces some files, and runs the result. A stranger's code runs only when the reader has pressed Run before.
   * @param {Record<string, string>} files
   * @param {string} summary For “Your work”.
   * @param {string} [shown] The file that the editor then shows.
   */
  async putFiles(files, summary, shown = this.sources.path) {
    const { work } = this;
    if (!work) return;
    work.putFiles(files, summary);
    this.#startOver(work);
    this.#sayWhoseRun();
    await this.show(true);
    this.sources.open(shown);
    if (work === this.work && (!work.hasSender || this.hasBegunRun)) await this.run();
  }

  /** @param {boolean} isShown */
  async show(isShown) {
    this.hidden = !isShown;
    this.opener.ariaPressed = String(isShown);
    if (!isShown || !await this.sources.load().catch(error => this.backend.notice.tell(error))) return;
    this.#warmUpForProgram();
    this.#tellOfOtherTab();
    if (this.work?.isOutdated) return;
    if (this.work?.isChanged) put(this.status, "This code has changes. They run when you press Run.");
    else this.#runner.introduce();
    this.#markLines();
  }

  /**
   * Compiles the code, and gives it to the engine. If that leaves no run open, it sends the event "no-run".
   * @param {Runner["replay"]} [replay] What then opens a run.
   * @returns {Promise<boolean>} Whether the code runs.
   */
  async run(replay = this.#runner.replay) {
    const { work, backend } = this;
    if (!work?.codeKind) return false;
    this.hasBegunRun = true;
    const number = ++this.#runs;
    const isCurrent = () => work === this.work && number === this.#runs;
    backend.pause();
    backend.notice.tell();
    try {
      await this.sources.load();
      if (!isCurrent()) return false;
      const { source } = work;
      const edits = { ...work.edits };
      const isBuiltIn = this.#runner.isBuiltIn(work);
      const compiled = isBuiltIn ? undefined : await this.#compile(work);
      if (!isCurrent() || (!compiled && !isBuiltIn)) return false;
      put(this.status, "Starting…");
      const offered = await this.#runner.use(compiled, source);
      if (!isCurrent()) return false;
      this.running = edits;
      const runs = await replay(offered);
      this.#saidOfRun = this.#whatRuns();
      if (isCurrent() && runs) put(this.status, this.#saidOfRun);
      else if (isCurrent()) this.#fail("It did not run.");
      return runs;
    } catch (error) {
      if (!(error instanceof Stopped) && isCurrent()) this.#fail(messageOf(error));
      return false;
    }
  }

  /** @param {string} sentence */
  #fail(sentence) {
    put(this.status, make("b", { class: "bad" }, sentence), " Your text is kept.");
    if (!this.backend.frame) this.dispatchEvent(new CustomEvent("no-run"));
  }

  #whatRuns() {
    const { play, akka } = this.backend.frame ?? {};
    if (!this.runsWhatIsShown) return "It was changed while it compiled. Press Run again.";
    const hasExited = typeof play?.exitCode === "number";
    if (akka && play?.ending) return hasExited ? "The program has run to its end." : "The run has ended early. Your text is kept.";
    const isOfLab = !this.work?.isChanged && this.work?.folder.kind !== "own" && this.work?.folder.kind !== "exercise";
    return isOfLab ? "The lab's own version runs." : "Your version runs.";
  }

  /** A run can end long after Run, and the reader can go back from its end. Any other status stays. */
  #reviseWhatRuns(text = "") {
    if (!this.#saidOfRun || this.status.textContent !== this.#saidOfRun) return;
    this.#saidOfRun = text || this.#whatRuns();
    say(this.status, this.#saidOfRun);
  }

  /** Marks the lines that have just run, in the files that are as they were compiled. For a program it also opens their file. */
  #markLines() {
    const { work } = this;
    const ran = this.backend.frame?.play?.lines ?? [];
    if (this.hidden || !work || (ran.length === 0 && !this.#hasMarks)) return;
    const lines = ran.filter(({ file }) => Object.hasOwn(work.files, file) && work.edits[file] === this.running[file]);
    this.#hasMarks = lines.length > 0;
    if (work.isAkka && this.#hasMarks && this.runsWhatIsShown && this.sources.path !== lines[0].file) this.sources.open(lines[0].file);
    this.sources.mark(lines);
  }

  #changed() {
    if (this.work?.isOutdated) return;
    this.#runner.onChange();
    if (!this.#isEdited) this.#runner.warmUp?.();
    this.#isEdited = true;
    this.#changedElsewhere = undefined;
    this.#clearGrades();
    this.#sayWhoseRun();
    put(this.status, "Changed. Press Run or Ctrl+Enter to try it.");
    this.#assistant.changed();
  }

  /** @type {(work: Work) => Promise<import("./types.js").Compiled | undefined>} Nothing if it has errors, which are shown. */
  async #compile(work) {
    const { codeKind: kind, folder: { name } } = work;
    this.#runner.warmUp?.();
    put(this.status, "Compiling… The first time takes the longest.");
    const assembly = await this.#assistant.compile(work);
    if (work !== this.work) return;
    this.#clearGrades();
    const isOfTab = this.sources.mistakes.some(mistake => mistake.isOfTab);
    put(this.status, !assembly && make("b", { class: "bad" }, isOfTab ? "It cannot run in the tab." : "It does not compile."));
    return assembly && kind ? { kind, assembly, task: kind === "exercise" ? name : undefined, packs: this.#assistant.addedPacks } : undefined;
  }

  /** @param {import("./types.js").Mistake[]} mistakes Errors are listed first. Grades stay. */
  #showMistakes(mistakes) {
    this.sources.underline(mistakes);
    const rows = [...mistakes].sort((one, other) => Number(one.isWarning ?? false) - Number(other.isWarning ?? false)).map(mistake => {
      const { file, line, text, isWarning, id } = mistake;
      return make("li", { class: "mistake" }, file && button(`${file.split("/").pop()}:${line}`, () => this.sources.goTo(mistake)), " ",
        make("span", { class: isWarning ? "warn" : "bad" }, isWarning && make("b", {}, id ? `Warning ${id}: ` : "Warning: "), text));
    });
    put(this.results, rows, [...this.results.querySelectorAll(":scope > :not(.mistake)")]);
  }

  #clearGrades() {
    for (const row of this.results.querySelectorAll(":scope > :not(.mistake)")) row.remove();
  }

  /** @type {import("./editor-help.js").Ask} A pointer that rests on the code does not download the compiler, unless the reader works there. */
  async #ask(question, isWanted) {
    if (this.work?.isOutdated) return undefined;
    const mayStart = !this.work?.isFromLink && (question.do !== "hover" || this.sources.place.contains(document.activeElement));
    return this.#assistant.isStarted || mayStart ? await this.#assistant.ask(question, isWanted) : undefined;
  }

  /** A program is there to be edited. The code of a link is read first, and nothing starts for it. */
  #warmUpForProgram() {
    if (this.work?.folder.kind === "program" && !this.work.isFromLink) this.#assistant.warmUp();
  }

  /** @param {Work} work */
  #startOver(work) {
    this.sources.setWork(work);
    this.#assistant.setWork(work);
    put(this.results);
  }

  #tellOfOtherTab() {
    const path = this.work?.changedElsewhere;
    if (path && path !== this.#changedElsewhere) {
      this.backend.notice.tell(`Another tab has changed ${path}. This tab keeps its own text, and “Your work” has both.`);
    }
    this.#changedElsewhere = path;
  }

  #sayWhoseRun() {
    const whose = Object.keys(this.running).length > 0 ? "an earlier version of your code" : "the lab's version";
    say(this.whose, this.runsWhatIsShown ? "" : `This run and its verdict are of ${whose}. Your changes run when you press Run, under Code.`);
  }

  #confirmReset() {
    const { work } = this;
    const reset = async () => {
      if (!work || work !== this.work) return;
      work.reset();
      this.#startOver(work);
      this.#sayWhoseRun();
      this.backend.notice.tell();
      await this.show(true);
      if (!work.hasSender) await this.run(); // A stranger's code runs only when the reader presses Run.
    };
    const whose = work?.hasSender ? "what the link has" : "the lab's";
    openSheet("Reset the code?", make("p", {}, `All these files become ${whose} again. Your version stays under “Your work”.`),
      make("div", { class: "buttons" }, closingButton("Cancel"), closingButton("Reset", reset, { class: "primary" })));
  }
}

customElements.define("run-code", CodePanel);
