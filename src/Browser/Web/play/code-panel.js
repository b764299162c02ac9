// The source beside the stage: its editor, its compiler, and which version of it runs. A subclass says how to run it.
import { closingButton, openSheet } from "../base/dialogs.js";
import { button, make, put, say } from "../base/dom.js";
import { Engine } from "./engine.js";
import { Sources } from "./sources.js";
import { arePaths, isSource, PATH_RULE } from "./work.js";

/** @typedef {import("./work.js").Work} Work */

const SECONDS_TO_COMPILE = 240;
const MAX_LETTERS = 500_000;

export class CodePanel extends HTMLElement {
  opener = button("Code", () => this.show(Boolean(this.hidden)), { "aria-keyshortcuts": "e" });
  /** It belongs beside the verdict, which must not pass for one on a text that has not run. */
  whose = make("p", { class: "whose warn strong" });
  /** @type {Sources} */
  sources = new Sources({ onChange: () => this.changed(), onRun: () => this.run() });
  #reset = button("Reset…", () => this.#confirmReset());
  actions = make("div", { class: "buttons" }, button("Run", () => this.run(), { class: "primary", title: "Ctrl+Enter" }), this.#reset);
  status = make("p", { class: "hint", role: "status" });
  results = make("ol", { class: "results scroll" });
  /** @type {Work | undefined} */
  work;
  /** @type {import("./work.js").Edits} The changed files that the engine runs. */
  running = {};
  /** It never runs the reader's code, so it stays warm whatever that does. */
  #compiler;
  #isEdited = false;

  /**
   * @param {import("./engine-backend.js").EngineBackend} backend
   * @param {string[]} libraries The packs that the code refers to, beside .NET.
   */
  constructor(backend, libraries) {
    super();
    this.backend = backend;
    this.#compiler = new Engine(["whole", "compiler", ...libraries], () => []);
    this.className = "panel";
    const { tools, tabs, place } = this.sources;
    this.append(make("div", { class: "head" }, this.actions, tools), this.status, tabs.list, place, this.results);
    backend.frames.add(() => this.#sayWhoseRun());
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
    this.#reset.hidden = !work.hasOriginals;
    this.sources.setWork(work);
    put(this.results);
    put(this.status);
  }

  /** @param {boolean} isShown */
  async show(isShown) {
    this.hidden = !isShown;
    this.opener.ariaPressed = String(isShown);
    if (!isShown || !await this.sources.load().catch(error => this.backend.notice.tell(error))) return;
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
    if (!this.#isEdited) this.warmUp();
    this.#isEdited = true;
    if (this.sources.mistakes.length === 0) put(this.results);
    this.#sayWhoseRun();
    put(this.status, "Changed. Press Run or Ctrl+Enter to try it.");
    this.#compiler.ask({ do: "use" }).catch(error => this.backend.notice.tell(error));
  }

  /** @type {(work: Work) => Promise<import("./types.js").Compiled | undefined>} Nothing if it has errors, which are shown. */
  async compile(work) {
    const { folder: { kind, name }, edits } = work;
    if (Object.values(edits).join("").length > MAX_LETTERS) throw new Error("The page compiles at most 500,000 letters of your own.");
    if (!arePaths(Object.keys(work.files))) throw new Error(PATH_RULE);
    put(this.status, "Compiling… The first time takes the longest.");
    const files = Object.fromEntries(Object.entries(work.files).filter(([path]) => kind === "program" || isSource(path)));
    const originals = Object.fromEntries(Object.keys(edits).filter(isSource).map(path => [path, work.originals[path] ?? ""]));
    const { assembly, mistakes } = await this.#compiler.ask({ do: "compile", kind, files, originals }, { seconds: SECONDS_TO_COMPILE });
    if (work !== this.work) return;
    this.sources.underline(mistakes);
    put(this.results, this.sources.mistakes.map(mistake => make("li", {},
      button(`${mistake.file.split("/").pop()}:${mistake.line}`, () => this.sources.goTo(mistake)), " ",
      make("span", { class: mistake.isWarning ? "warn" : "bad" }, mistake.isWarning && "Warning: ", mistake.text))));
    put(this.status, !assembly && make("b", { class: "bad" }, "It does not compile."));
    return assembly && { kind, assembly, task: kind === "exercise" ? name : undefined };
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
      this.sources.setWork(work);
      put(this.results);
      await this.show(true);
      await this.run();
    };
    openSheet("Discard your changes?", make("p", {}, "All these files become the lab's again. This cannot be undone."),
      make("div", { class: "buttons" }, closingButton("Keep them"), closingButton("Discard them", reset, { class: "bad" })));
  }
}
