// <akka-player> is Akka.Cluster in the browser: one run, its code, its settings, and a comparison with other settings.
import { openSheet } from "../base/dialogs.js";
import { button, make, put, say } from "../base/dom.js";
import { messageOf } from "../base/words.js";
import { promptOf } from "../run/console.js";
import { helpButton, PageNotice } from "../run/page.js";
import { RunTransport } from "../run/transport.js";
import { RunView } from "../run/view.js";
import { loadApplications } from "./akka-applications.js";
import { AkkaBackend } from "./akka-backend.js";
import { AkkaCode, BANK } from "./akka-code.js";
import { openAkkaComparison } from "./akka-comparison.js";
import { AkkaPuzzle } from "./akka-puzzle.js";
import { openQuestions, runOf } from "./akka-questions.js";
import { AkkaSettings } from "./akka-settings.js";
import { branchesOf } from "./branches.js";
import { linkField } from "./share.js";
import { openSpec } from "./spec.js";
import { Work } from "./work.js";

/** @typedef {import("./types.js").Saved} Saved */

const HOW = "Click a node or a shard. Drag a line between nodes to partition them.";
const HELP = [
  "Each box is a node with its own actor system. Click a node to stop, pause or starve it. Drag a line between nodes to partition them.",
  "A box shows what its node believes. ✓ marks the members that have seen the newest gossip. The moving dots are heartbeats. "
    + "Phi rates the silence since the last one: past the mark on its bar, that member is unreachable.",
  "Akka waits a lot. “Next event” hurries through a wait. Drag the slider back and do something else: that begins a branch.",
];
const DIFFERENCES = [
  "Time is virtual, and work takes none of it. A node starts at once, and is never slow unless you starve it.",
  "All nodes share one thread, so settings of dispatchers have no effect. They also share static fields.",
  "Packets go through memory in about a millisecond, with no TCP, TLS or DNS. A partition drops them, as the lab does on processes.",
  "The journal is in the page's memory, and all nodes always reach it. On processes it is Akka.Persistence.Sql.",
];

export class AkkaPlayer extends HTMLElement {
  bar = make("div", { class: "bar" });
  #ending = make("p", { class: "bad ending" });
  #question = make("div", { class: "question" });
  #progress = make("p", { class: "progress", role: "status" });
  /** @type {Saved | undefined} The run that new code or settings will take: the open one, or that of a link. */
  #next;
  /** @type {Saved | undefined} The same with the faults that a run did not reach, because its code was stopped. */
  #unfinished;
  /** @type {import("./types.js").Application | undefined} Undefined for the bank. */
  #application;
  /** Whether the next run is one that a link or the history has brought, and not a puzzle's own. */
  #hasBroughtRun = false;
  #visits = 0;
  #puzzle = new AkkaPuzzle();
  #code;
  #view;
  #settings;

  /** @param {PageNotice} [notice] */
  constructor(notice = new PageNotice()) {
    super();
    const backend = new AkkaBackend(notice);
    const transport = new RunTransport(backend);
    this.backend = backend;
    this.#view = new RunView(backend);
    this.#settings = new AkkaSettings(backend, {
      run: (setup, keepsFaults) => this.#rerun(setup, keepsFaults),
      compare: setup => backend.saved && openAkkaComparison(backend.saved, setup, backend.compiled),
    });
    this.#code = new AkkaCode(backend, { replay: () => this.#replay(), setup: () => this.#next?.setup });
    this.codeOpener = this.#code.opener;
    // Each editor needs the whole height. Until a link has run, both stay to be read.
    this.#code.opener.addEventListener("click", () => backend.frame && this.#settings.show(false));
    this.#settings.opener.addEventListener("click", () => backend.frame && this.#code.show(false));
    put(this.bar, make("div", { class: "buttons" }, make("b", {}, "Akka.Cluster"), button("What is real here?", () => this.#explain())),
      make("div", { class: "buttons" }, button("Questions", openQuestions, { "aria-keyshortcuts": "q" }), this.#settings.opener,
        button("Save as spec", () => openSpec(backend, () => backend.application())),
        button("Share", () => this.#share(), { "aria-keyshortcuts": "l" }), helpButton(...HELP)));
    transport.steps.append(button("Next event", () => this.#hurry(), { "aria-keyshortcuts": "n" }));
    this.#view.about.after(this.#question, this.#puzzle);
    this.#view.verdict.append(this.#ending, this.#code.whose);
    this.#view.console.head.append(promptOf(backend));
    this.#view.centre.append(make("p", { class: "hint" }, HOW), transport, branchesOf(backend, { canCompare: false }));
    this.#view.state.hidden = true; // Before the first frame, it would take half of an editor's height.
    this.#view.extras.append(this.#code, this.#settings);
    this.append(this.bar, this.#view, this.#progress);
    backend.onProgress = text => say(this.#progress, text);
    backend.busy.add(isBusy => { this.ariaBusy = String(isBusy); });
    backend.frames.add(frame => this.#show(frame));
  }

  /** Leaves the open run. */
  reset() {
    this.backend.close();
    this.backend.compiled = undefined;
    this.#visits++;
    this.#code.work = undefined;
    this.#unfinished = undefined;
  }

  /** @type {(link: import("./types.js").Link, visit?: {isTrusted?: boolean, codeKey?: string}) => Promise<boolean>} */
  async open({ saved, question, folder = BANK, edits, showsCode }, { isTrusted, codeKey } = {}) {
    if (!saved) return false;
    const visit = this.#visits;
    const work = new Work(folder, this.backend.notice, codeKey, edits);
    const application = folder.name === BANK.name ? undefined : (await loadApplications()).find(({ name }) => name === folder.name);
    const run = application && !saved.branches ? await runOf(application, "example") : saved;
    if (visit !== this.#visits) return false;
    // Settings can name types, so those of a stranger are read first, like code.
    const hasForeignSettings = saved.setup.hocon !== undefined && !isTrusted;
    const needsCompiler = Boolean(edits || application);
    this.#application = application;
    this.#next = run;
    this.#hasBroughtRun = run === saved && Boolean(codeKey);
    this.#code.setWork(work);
    this.backend.choosePacks(needsCompiler);
    this.#setPhase(hasForeignSettings || needsCompiler ? "editing" : "loading");
    this.#settings.begin(run.setup, hasForeignSettings);
    this.#puzzle.pose(application);
    put(this.#question, question && make("details", { open: "" }, make("summary", {}, question.title), question.answer));
    this.#view.about.hidden = Boolean(question ?? this.#puzzle.posed);
    const codeShown = this.#code.show(needsCompiler || Boolean(showsCode));
    if (edits) {
      this.backend.notice.tell("This link carries code. Read it: it runs only when you press Run.");
    } else if (hasForeignSettings) {
      this.backend.notice.tell("This link carries settings. Read them: they run only when you press Run.");
    } else if (!needsCompiler) {
      return await this.#run(run);
    } else if (!work.isChanged) {
      await codeShown;
      if (visit === this.#visits) await this.#code.run();
    }
    return true;
  }

  /** Takes the same faults with the code that the engine has just got. A puzzle is graded on its own faults and settings. */
  async #replay() {
    const visit = this.#visits;
    const puzzle = !this.#hasBroughtRun && this.#puzzle.posed;
    const saved = puzzle ? await runOf(puzzle, "example") : this.#unfinished ?? this.#next;
    if (!saved) return false;
    const isWorthRepeating = this.#hasBroughtRun || saved.branches?.flat().some(move => move.includes(" "));
    this.#puzzle.forgetResult();
    this.#settings.show(false);
    if (!await this.#run(isWorthRepeating ? saved : { setup: saved.setup })) {
      if (visit === this.#visits && !this.backend.frame) this.#setPhase("editing"); // The stage and the verdict are of other code.
      return false;
    }
    this.#hasBroughtRun = false;
    this.#unfinished = this.backend.frame?.play?.ending ? saved : undefined;
    put(this.#question);
    if (puzzle) this.#puzzle.grade(this.backend);
    return true;
  }

  /** @param {Saved} saved A new run plays at once. Nothing can be seen of it before its nodes have started. */
  async #run(saved) {
    if (!await this.backend.open(saved)) return false;
    if (!saved.branches && await this.backend.tryTo({ do: "next" })) this.backend.playback.play();
    return true;
  }

  /** @param {"loading" | "editing" | "running"} phase */
  #setPhase(phase) {
    this.className = phase;
    for (const part of [this.#view.side, this.#view.centre]) part.hidden = phase !== "running";
  }

  /** @param {import("../run/backend.js").Frame} frame */
  #show({ about, play }) {
    say(this.#ending, play?.ending);
    if (play?.saved.branches?.length !== this.#next?.branches?.length) this.#unfinished = undefined;
    this.#next = play?.saved;
    if (!about) return;
    this.#setPhase("running");
    this.#view.console.clear();
    say(this.#view.about, this.#application?.summary ?? about.summary);
  }

  /** @type {(setup: import("./types.js").Setup, keepsFaults: boolean) => Promise<boolean>} */
  async #rerun(setup, keepsFaults) {
    const saved = { ...keepsFaults && (this.#unfinished ?? this.#next), setup };
    const isCodeWaiting = !this.backend.frame && this.backend.isForOwnCode;
    this.backend.notice.tell();
    this.backend.pause();
    this.#puzzle.forgetResult();
    if (!await (isCodeWaiting ? this.#code.run(() => this.#run(saved)) : this.#run(saved))) return false;
    this.#hasBroughtRun = false;
    this.#unfinished = undefined;
    put(this.#question);
    return true;
  }

  #hurry() {
    const newestEvent = () => Math.max(0, ...this.backend.frame?.akka?.events.map(event => event.number) ?? []);
    const before = newestEvent();
    const limit = (this.backend.frame?.now ?? 0) + 60e6;
    this.backend.playback.hurry(frame => newestEvent() !== before || frame.now >= limit);
  }

  #explain() {
    openSheet("What is real here?",
      make("p", {}, `This page runs the published assemblies of ${this.backend.about?.paper ?? "Akka.NET"}, unchanged: remoting, gossip, `
        + "the failure detector, the resolver, singletons, sharding and persistence. The stage only reads their state."),
      make("h3", {}, "What differs from processes"), DIFFERENCES.map(text => make("p", {}, text)),
      make("p", {}, make("code", {}, "lab up --run akka"), " starts the same application on real processes."));
  }

  async #share() {
    this.backend.pause();
    const body = make("div", { class: "stack" }, "Making the link…");
    openSheet("Share this run", body);
    try {
      const traceHash = this.backend.frame && (await this.backend.report()).traceHash;
      const saved = /** @type {Saved} */ (this.#next);
      const code = this.#code.toShare;
      const { forLink: hocon } = await this.backend.examine(saved.setup.hocon);
      put(body, make("p", {}, `The link holds the settings and the commands of all branches${code.edits ? ", and your code" : ""}. `,
        "No server keeps any of it."),
        traceHash && !this.#code.runsWhatIsShown
          && make("p", { class: "warn" }, "Your last changes have not run, so the link lacks them. Press Run first."),
        await linkField({ saved: { ...saved, setup: { ...saved.setup, hocon } }, ...code }),
        traceHash && make("p", { class: "hint" }, "Every browser takes the same steps. Their trace hash at this moment: ", make("code", {}, traceHash)),
        hocon && [make("p", {}, "Of your HOCON, it has only the keys that take effect here, with secrets masked:"), make("pre", {}, hocon)]);
    } catch (error) {
      put(body, make("p", { class: "bad" }, messageOf(error)));
    }
  }
}

customElements.define("akka-player", AkkaPlayer);
