// The source beside the stage: its editor, its compiler, and which version of it runs. A subclass says how to run it.
import { closingButton, openSheet } from "../base/dialogs.js";
import { button, make, put, say } from "../base/dom.js";
import { Assistant } from "./assistant.js";
import { Sources } from "./sources.js";

/** @typedef {import("./work.js").Work} Work */

/** @param {Work} work Gives what the reader is told when the code of a link opens. */
export const noticeOfLink = work => work.differsFromLink
  ? "This link carries code, which you have changed. Reset brings back the sender's. It runs only when you press Run."
  : "This link carries code. Read it: it runs only when you press Run.";

export class CodePanel extends HTMLElement {
  opener = button("Code", () => this.show(Boolean(this.hidden)), { "aria-keyshortcuts": "e" });
  /** It belongs beside the verdict, which must not pass for one on a text that has not run. */
  whose = make("p", { class: "whose warn strong" });
  /** @type {Sources} */
  sources = new Sources({ onChange: () => this.changed(), onRun: () => this.run(), ask: (...question) => this.#ask(...question) });
  #reset = button("Reset…", () => this.#confirmReset());
  runButton = button("Run", () => this.run(), { class: "primary", title: "Ctrl+Enter" });
  actions = make("div", { class: "buttons" }, this.runButton, this.#reset);
  status = make("p", { class: "hint", role: "status" });
  results = make("ol", { class: "results scroll" });
  /** @type {Work | undefined} */
  work;
  /** @type {import("./work.js").Edits} The changed files that the engine runs. */
  running = {};
  #assistant;
  #isEdited = false;
  /** @type {string | undefined} The file that the reader was last told another tab has changed. */
  #changedElsewhere;

  /**
   * @param {import("./engine-backend.js").EngineBackend} backend
   * @param {string[]} libraries The packs that the code refers to, beside .NET.
   */
  constructor(backend, libraries) {
    super();
    this.backend = backend;
    this.#assistant = new Assistant(libraries, { shownPath: () => this.sources.path, showMistakes: found => this.#showMistakes(found) });
    this.className = "panel";
    const { tools, tabs, place } = this.sources;
    this.append(make("div", { class: "head" }, this.actions, tools), this.status, tabs.list, place, this.results);
    place.addEventListener("focusin", () => this.#warmUpForProgram());
    backend.frames.add(() => this.#sayWhoseRun());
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
    this.#isEdited = false;
    this.#changedElsewhere = undefined;
    this.#reset.hidden = !work.hasOriginals && !work.hasSender;
    this.#startOver(work);
    put(this.status);
  }

  /** @param {boolean} isShown */
  async show(isShown) {
    this.hidden = !isShown;
    this.opener.ariaPressed = String(isShown);
    if (!isShown || !await this.sources.load().catch(error => this.backend.notice.tell(error))) return;
    this.#warmUpForProgram();
    this.#tellOfOtherTab();
    if (this.work?.isChanged) put(this.status, "This code has changes. They run when you press Run.");
    else this.introduce();
  }

  /** Called when unchanged code is first shown. */
  introduce() {}

  /** @returns {Promise<boolean>} Whether the code runs. */
  async run() {
    return false;
  }

  /** Called at the first edit of a work. A subclass can start what Run will need. */
  warmUp() {}

  changed() {
    if (this.work?.isOutdated) return;
    if (!this.#isEdited) this.warmUp();
    this.#isEdited = true;
    this.#changedElsewhere = undefined;
    this.#clearGrades();
    this.#sayWhoseRun();
    put(this.status, "Changed. Press Run or Ctrl+Enter to try it.");
    this.#assistant.changed();
  }

  /** @type {(work: Work) => Promise<import("./types.js").Compiled | undefined>} Nothing if it has errors, which are shown. */
  async compile(work) {
    const { kind, name } = work.folder;
    put(this.status, "Compiling… The first time takes the longest.");
    const assembly = await this.#assistant.compile(work);
    if (work !== this.work) return;
    this.#clearGrades();
    put(this.status, !assembly && make("b", { class: "bad" }, "It does not compile."));
    return assembly ? { kind, assembly, task: kind === "exercise" ? name : undefined, needsExtras: this.#assistant.hasExtras } : undefined;
  }

  /** @param {import("./types.js").Mistake[]} mistakes Errors are listed first. A subclass may have added other results, which stay. */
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
