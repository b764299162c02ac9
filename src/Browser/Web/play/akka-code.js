// <akka-code> is the source of an Akka.NET program. It compiles and runs the reader's version, and downloads it.
import { button, make, put, say } from "../base/dom.js";
import { messageOf } from "../base/words.js";
import { openApplications, pathOf } from "./akka-applications.js";
import { downloadWork } from "./akka-download.js";
import { AkkaWork, BANK } from "./akka-work.js";
import { CodePanel } from "./code-panel.js";
import { Stopped } from "./engine.js";

/** @typedef {import("./work.js").Work} Work */
/**
 * @typedef {object} Player
 * @property {() => Promise<boolean>} replay Opens a run once the engine has the code.
 * @property {() => void} hideRun Called when the run has been closed, and no other has opened.
 * @property {() => string | undefined} hocon The text under Settings, if it was edited.
 */

export class AkkaCode extends CodePanel {
  #runs = 0;
  #name = "";
  /** What the status last said about the open run. */
  #saidOfRun = "";
  #hasMark = false;
  #earlier = make("p", { class: "earlier" });
  #backend;
  #player;

  /**
   * @param {import("./akka-backend.js").AkkaBackend} backend
   * @param {Player} player
   */
  constructor(backend, player) {
    super(backend, ["exhibits", "akka-modules"]);
    this.#backend = backend;
    this.#player = player;
    this.status.after(this.#earlier);
    backend.frames.add(() => {
      this.#reviseWhatRuns();
      this.#markLine();
    });
    backend.losses.add(() => this.#reviseWhatRuns("The run was stopped. Your text is kept."));
    this.append(make("div", { class: "buttons" }, button("Open a program…", openApplications), button("Download", () => this.#download())));
  }

  /** @type {(work: Work, name?: string) => void} The name is that of its download. */
  setWork(work, name = work.folder.name) {
    super.setWork(work);
    this.#name = name;
    this.#earlier.hidden = !work.isOutdated;
    put(this.#earlier, "These are changes to an earlier version of the example, which had no Main, so they do not run here. Copy them into ",
      make("a", { href: `#${pathOf(work.folder.name)}/program` }, "today's version"), ". They stay here too.");
    this.runButton.hidden = work.isOutdated;
  }

  warmUp() {
    this.#backend.warmUp(Object.values(this.work?.files ?? {}).some(text => text.includes("Akka.Cluster")));
  }

  /** Run repeats all of the open run, so that must not grow while the reader types. */
  changed() {
    this.backend.pause();
    super.changed();
  }

  /** An example's first file has its actors. */
  introduce() {
    this.sources.open(Object.keys(this.work?.files ?? {})[0] ?? "");
    put(this.status, "Edit the code. Run repeats the same faults with your changes.");
  }

  /** @param {boolean} isShown */
  async show(isShown) {
    await super.show(isShown);
    if (this.work?.isOutdated) put(this.status);
  }

  /** @param {Player["replay"]} [replay] */
  async run(replay = this.#player.replay) {
    const { work } = this;
    if (work?.isOutdated) return false;
    const backend = this.#backend;
    const number = ++this.#runs;
    const isCurrent = () => work === this.work && number === this.#runs;
    backend.pause();
    backend.notice.tell();
    try {
      await this.sources.load();
      if (!(work instanceof AkkaWork) || !isCurrent()) return false;
      const edits = { ...work.edits };
      const source = { name: work.folder.name, files: work.filesWith(), isEdited: work.isChanged };
      const isBuiltIn = source.name === BANK && !source.isEdited;
      if (!isBuiltIn) this.warmUp();
      const compiled = isBuiltIn ? undefined : await this.compile(work);
      if (!isCurrent() || (!compiled && !isBuiltIn)) return false;
      put(this.status, "Starting…");
      await backend.useCode(compiled);
      if (!isCurrent()) return false;
      backend.source = source;
      this.running = edits;
      const runs = await replay();
      this.#saidOfRun = this.#whatRuns();
      if (isCurrent()) put(this.status, runs ? this.#saidOfRun : make("b", { class: "bad" }, "It did not run. Your text is kept."));
      return runs;
    } catch (error) {
      if (error instanceof Stopped || !isCurrent()) return false;
      put(this.status, make("b", { class: "bad" }, messageOf(error)), " Your text is kept.");
      if (!backend.frame) this.#player.hideRun();
      return false;
    }
  }

  /** A run can end long after Run, and the reader can go back from its end. Any other status stays. */
  #reviseWhatRuns(text = "") {
    if (!this.#saidOfRun || this.status.textContent !== this.#saidOfRun) return;
    this.#saidOfRun = text || this.#whatRuns();
    say(this.status, this.#saidOfRun);
  }

  /** The built-in bank names its files by where they were compiled. */
  #markLine() {
    const [{ file = "", number = 0 } = {}] = this.backend.frame?.play?.lines ?? [];
    if (this.hidden || !this.work || number === 0 && !this.#hasMark) return;
    const paths = Object.keys(this.work.files);
    const path = paths.find(known => known === file) ?? paths.find(known => known.split("/").pop() === file.split(/[/\\]/).pop());
    this.#hasMark = Boolean(path) && this.runsWhatIsShown;
    if (path && this.#hasMark && this.sources.path !== path) this.sources.open(path);
    this.sources.mark(path && this.#hasMark ? [{ file: path, number }] : []);
  }

  #whatRuns() {
    const { ending, exitCode } = this.backend.frame?.play ?? {};
    if (!this.runsWhatIsShown) return "It was changed while it compiled. Press Run again.";
    if (ending) return exitCode === 0 ? "The program has run to its end." : "The run has ended early. Your text is kept.";
    return this.work?.isChanged ? "Your version runs." : "The lab's own version runs.";
  }

  /** Like a link, it has only the settings that take effect here, so it never names the reader's real hosts or databases. */
  async #download() {
    const { work } = this;
    if (!(work instanceof AkkaWork)) return;
    try {
      const hocon = this.#player.hocon();
      const forLink = hocon === undefined ? undefined : (await this.#backend.examine(hocon)).forLink ?? "";
      await work.load();
      downloadWork(work, this.#name, forLink);
    } catch (error) {
      put(this.status, make("b", { class: "bad" }, `Nothing was downloaded. ${messageOf(error)}`));
    }
  }
}

customElements.define("akka-code", AkkaCode);
