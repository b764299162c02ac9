// <akka-code> is the source of the cluster's actors. It compiles the reader's version, and downloads it as a project.
import { button, download, make, put } from "../base/dom.js";
import { messageOf } from "../base/words.js";
import { openApplications } from "./akka-applications.js";
import { projectOf } from "./akka-project.js";
import { CodePanel } from "./code-panel.js";
import { Stopped } from "./engine.js";
import { loadSettings } from "./site.js";

/** @typedef {{replay: () => Promise<boolean>, setup: () => import("./types.js").Setup | undefined}} Player */

export const BANK = { kind: "actors", name: "bank" };

export class AkkaCode extends CodePanel {
  #runs = 0;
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
    this.append(make("div", { class: "buttons" }, button("Examples…", openApplications), button("Download as a project", () => this.#download())));
  }

  /** Run repeats all of the open run, so that must not grow while the reader types. */
  changed() {
    this.backend.pause();
    super.changed();
  }

  introduce() {
    put(this.status, "Each node starts at Branch.Open. Run repeats the same faults with your changes.");
  }

  /** @param {Player["replay"]} [replay] Opens a run once the engine has the code. */
  async run(replay = this.#player.replay) {
    const { work } = this;
    const backend = this.#backend;
    const number = ++this.#runs;
    const isCurrent = () => work === this.work && number === this.#runs;
    backend.pause();
    backend.notice.tell();
    try {
      await this.sources.load();
      if (!work || !isCurrent()) return false;
      const edits = { ...work.edits };
      const source = { name: work.folder.name, files: work.files, isEdited: work.isChanged };
      const isBuiltIn = source.name === BANK.name && !source.isEdited;
      const compiled = isBuiltIn ? undefined : await this.compile(work);
      if (!isCurrent() || (!compiled && !isBuiltIn)) return false;
      put(this.status, "Starting the cluster…");
      await backend.useCode(compiled);
      if (!isCurrent()) return false;
      backend.source = source;
      this.running = edits;
      const runs = await replay();
      if (isCurrent()) put(this.status, runs ? this.#whatRuns() : make("b", { class: "bad" }, "It did not run. Your text is kept."));
      return runs;
    } catch (error) {
      if (!(error instanceof Stopped)) put(this.status, make("b", { class: "bad" }, messageOf(error)));
      return false;
    }
  }

  #whatRuns() {
    if (!this.runsWhatIsShown) return "It was changed while it compiled. Press Run again.";
    if (this.backend.frame?.play?.ending) return "The run has ended early. Your text is kept.";
    return this.work?.isChanged ? "Your version runs." : "The lab's own version runs.";
  }

  /** Like a link, it has only the settings that take effect here, so it never names the reader's real hosts or databases. */
  async #download() {
    try {
      const { hocon, values } = this.#player.setup() ?? {};
      const settings = hocon === undefined ? await loadSettings() : (await this.#backend.examine(hocon)).forLink ?? "";
      await this.work?.load();
      download("Bank.zip", await projectOf(this.work?.files ?? {}, settings, Math.trunc(Number(values?.nodes)) || 3));
      put(this.status, "Unpack Bank.zip, and run ", make("code", {}, "lab up --app Bank"), " or ", make("code", {}, "lab simulate --app BankTest.cs"), ".");
    } catch (error) {
      put(this.status, make("b", { class: "bad" }, messageOf(error)));
    }
  }
}

customElements.define("akka-code", AkkaCode);
