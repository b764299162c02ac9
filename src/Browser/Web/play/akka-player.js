// <akka-player> is Akka.NET in the browser: one run, its code, its settings, and a comparison with other settings.
import { button, make, put, say } from "../base/dom.js";
import { shorten } from "../base/words.js";
import { isStandalone } from "../run/akka-frames.js";
import { viewWithAkka } from "../run/akka-view.js";
import { promptOf } from "../run/console.js";
import { moreMenu } from "../run/more.js";
import { helpButton, PageNotice } from "../run/page.js";
import { RunTransport } from "../run/transport.js";
import { loadApplications } from "./akka-applications.js";
import { attackOf } from "./akka-attack.js";
import { AkkaBackend } from "./akka-backend.js";
import { AkkaCode } from "./akka-code.js";
import { openAkkaComparison } from "./akka-comparison.js";
import { HELP_WITH_CLUSTER, HELP_WITHOUT_CLUSTER, openDifferences } from "./akka-help.js";
import { translated } from "./akka-moves.js";
import { AkkaPuzzle } from "./akka-puzzle.js";
import { openQuestions, runOf } from "./akka-questions.js";
import { AkkaSettings } from "./akka-settings.js";
import { openAkkaShare } from "./akka-share.js";
import { AkkaWork, BANK } from "./akka-work.js";
import { branchesOf } from "./branches.js";
import { noticeOfLink } from "./code-panel.js";
import { ConsolePanel } from "./console-panel.js";
import { folderOfExample } from "./kept-code.js";
import { stepCountOf } from "./saved-runs.js";
import { openSpec } from "./spec.js";

/** @typedef {import("./types.js").Saved} Saved */

const HOW = "Click a node or a shard. Drag a line between nodes to partition them.";
/** The check of a puzzle's whole history waits for the nodes to recover. It gets time in steps, up to a limit. */
const FINISHING_STEP_MICROS = 2e6;
const MAX_FINISHING_STEPS = 90;

/** @type {(run: import("./types.js").Saved | undefined, pattern: RegExp) => boolean} */
const hasMove = (run, pattern) => Boolean(run?.branches?.some(moves => moves.some(move => pattern.test(move))));

export class AkkaPlayer extends HTMLElement {
  bar = make("div", { class: "bar" });
  #title = make("b");
  #ending = make("p", { class: "ending" });
  /** What is shown only with a cluster, and only without one. */
  #ofCluster = {
    how: make("p", { class: "hint" }, HOW), help: helpButton(...HELP_WITH_CLUSTER),
    questions: button("Questions", openQuestions, { "aria-keyshortcuts": "q" }),
    nextEvent: button("Next event", () => this.#hurry(), { "aria-keyshortcuts": "n" }),
  };
  #plainHelp = helpButton(...HELP_WITHOUT_CLUSTER);
  #hasCluster = true;
  #attack = make("div", { class: "attack" });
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
  #console;

  /** @param {PageNotice} [notice] */
  constructor(notice = new PageNotice()) {
    super();
    const backend = new AkkaBackend(notice);
    const transport = new RunTransport(backend);
    this.backend = backend;
    this.#view = viewWithAkka(backend);
    this.#settings = new AkkaSettings(backend, {
      run: (setup, keepsFaults) => this.#rerun(setup, keepsFaults),
      compare: setup => backend.saved && openAkkaComparison(backend.saved, setup, backend.compiled),
    });
    this.#code = new AkkaCode(backend, {
      replay: () => this.#replay(),
      hideRun: () => this.#setPhase("editing"),
      hocon: () => this.#settings.text,
    });
    this.codeOpener = this.#code.opener;
    // Each editor needs the whole height. Until a link has run, both stay to be read.
    this.#code.opener.addEventListener("click", () => backend.frame && this.#settings.show(false));
    this.#settings.opener.addEventListener("click", () => backend.frame && this.#code.show(false));
    const { how, help, questions, nextEvent } = this.#ofCluster;
    const { cluster, side } = this.#view;
    const menu = moreMenu(
      button("Share", () => this.#next && openAkkaShare(backend, this.#code, this.#next, this.#settings), { "aria-keyshortcuts": "l" }),
      questions, this.#settings.opener, make("label", {}, "Speed ", transport.speed), cluster.fieldsOpener, cluster.rarerActions,
      button("Save as spec", () => openSpec(backend, () => backend.application(), this.#hasUnrunChanges)),
      button("What is real here?", () => this.#explain()), help, this.#plainHelp);
    const newProgram = make("a", { href: "#new", class: "new-program", click: this.#beginProgram.bind(this) }, "New program");
    put(this.bar, this.#title, make("div", { class: "buttons" }, newProgram, menu));
    this.#console = new ConsolePanel(side, backend, () => this.#needsColumn());
    cluster.actions.append(nextEvent, this.#console.opener);
    cluster.actions.prepend(this.#view.actorsBar?.steps ?? "");
    side.prepend(this.#question, this.#puzzle);
    this.#view.verdict.append(this.#ending, this.#code.whose);
    this.#view.console.head.append(promptOf(backend));
    this.#view.arrangeCalmly(transport, how);
    this.#view.about.after(this.#view.actorsBar?.views ?? "");
    this.#view.remarks.after(this.#attack);
    this.#view.centre.append(branchesOf(backend, { canCompare: false }));
    this.#view.state.hidden = true; // Before the first frame, it would take half of an editor's height.
    this.#view.extras.append(this.#code, this.#settings);
    this.append(this.bar, this.#view, this.#progress);
    backend.onProgress = text => say(this.#progress, text);
    backend.busy.add(isBusy => { this.ariaBusy = String(isBusy); });
    backend.frames.add(frame => this.#show(frame));
  }

  get #hasUnrunChanges() {
    return !this.#code.runsWhatIsShown || Boolean(this.#next && this.#settings.differsFrom(this.#next.setup));
  }

  /** Leaves the open run. */
  reset() {
    this.backend.close();
    this.backend.compiled = undefined;
    this.#visits++;
    this.#code.work = undefined;
    this.#unfinished = undefined;
  }

  /** The code of the open page. */
  get work() {
    return this.#code.work;
  }

  /** @type {(link: import("./types.js").Link, visit?: {isTrusted?: boolean, codeKey?: string, showsSettings?: boolean}) => Promise<boolean>} */
  async open({ saved, question, folder = folderOfExample(BANK), edits, showsCode, drop }, { isTrusted, codeKey, showsSettings } = {}) {
    if (!saved) return false;
    const visit = this.#visits;
    const work = new AkkaWork(folder, drop ? `drop:${drop.name}` : codeKey, edits);
    if (drop?.files) work.begin(drop.files);
    const isExample = folder.name !== BANK && !work.isOutdated;
    const application = isExample ? (await loadApplications()).find(({ name }) => name === folder.name) : undefined;
    const run = application && !saved.branches ? await runOf({ script: application.opening, ...application }, "example") : saved;
    const isReadersOwn = application?.script !== undefined && stepCountOf(run) > stepCountOf(await runOf(application, "example"));
    if (visit !== this.#visits) return false;
    // Settings can name types, so those of a stranger are read first, like code.
    const hasForeignSettings = saved.setup.hocon !== undefined && !isTrusted;
    const isOfReadersBank = work.isChanged && hasMove(saved, / (client|program) /); // The built-in bank would leave such commands out.
    const needsCompiler = Boolean(edits || application || !work.hasOriginals || isOfReadersBank);
    this.#application = application;
    this.backend.actorsLook = needsCompiler || hasMove(run, / message /) ? {} : undefined;
    this.#next = run;
    this.#hasBroughtRun = (run === saved && Boolean(codeKey)) || isReadersOwn;
    this.#code.setWork(work, drop?.name);
    this.#showCluster(folder.name === BANK);
    this.backend.choosePacks(needsCompiler);
    this.#setPhase(hasForeignSettings || needsCompiler ? "editing" : "loading");
    this.#settings.begin(run.setup, hasForeignSettings || Boolean(showsSettings), folder.kind === "program" && folder.name !== BANK);
    this.#puzzle.pose(application);
    put(this.#attack, application?.attack && attackOf(application, this.backend, attack => this.#run(attack)));
    put(this.#question, question && make("details", { open: "" }, make("summary", {}, question.title), question.answer));
    this.#view.about.hidden = Boolean(question ?? this.#puzzle.posed);
    const codeShown = this.#code.show(needsCompiler || Boolean(showsCode));
    if (work.isOutdated) return true;
    if (edits) {
      this.backend.notice.tell(noticeOfLink(work));
    } else if (hasForeignSettings) {
      this.backend.notice.tell("This link carries settings. Read them: they run only when you press Run.");
    } else if (!needsCompiler) {
      return await this.#run(run);
    } else if (!showsSettings && (!work.isChanged || drop?.files)) {
      const { sentence } = this.backend.notice;
      await codeShown;
      if (visit !== this.#visits) return true;
      const running = this.#code.run();
      this.backend.notice.tell([...drop?.remarks ?? [], sentence].join(" ").trim());
      await running;
    }
    return true;
  }

  /** @param {MouseEvent} click At #new the link leads nowhere, so the program there begins anew. */
  #beginProgram(click) {
    const { work } = this;
    if (location.hash !== "#new" || click.ctrlKey || click.metaKey || click.shiftKey) return;
    click.preventDefault();
    const isChanged = work?.isChanged;
    if (isChanged) work.reset();
    history.pushState(null, "", "#new");
    dispatchEvent(new HashChangeEvent("hashchange"));
    this.backend.notice.tell(`This is a new program.${isChanged ? " Your earlier one is under “Your work”." : ""}`);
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
    if (puzzle) await this.#grade();
    return true;
  }

  async #grade() {
    const { backend } = this;
    const { compiled } = backend;
    const { trouble } = backend.frame ?? {};
    const isOpen = () => backend.frame?.akka?.program?.clients === "finishing" && !backend.frame.play?.ending
      && !backend.scenario?.verdicts?.some(({ verdict }) => verdict === "broken");
    for (let step = 0; step < MAX_FINISHING_STEPS && isOpen(); step++) {
      if (!await backend.tryTo({ do: "go", time: (backend.frame?.now ?? 0) + FINISHING_STEP_MICROS })) return;
    }
    if (backend.compiled === compiled) this.#puzzle.grade(backend, Object.keys(this.#code.running), Boolean(trouble));
  }

  /** @param {Saved} saved A new run plays at once. Nothing can be seen of it before its nodes have started. */
  async #run(saved) {
    const { saved: own, leftOut } = translated(saved, this.backend.isProgram);
    if (!await this.backend.open(own)) return false;
    if (leftOut.length > 0 && !this.backend.frame?.trouble) {
      const taken = this.backend.isProgram ? "A program takes client commands, with the keys of its description" : "The built-in bank takes bank commands";
      this.backend.notice.tell(`${taken}. These have no such form, and were left out: ${shorten(leftOut.join("; "), 200)}.`);
    }
    if (!saved.branches && await this.backend.tryTo({ do: "next" })) this.backend.playback.play();
    return true;
  }

  /** @param {"loading" | "editing" | "running"} phase */
  #setPhase(phase) {
    this.className = phase;
    this.#view.centre.hidden = phase !== "running";
    this.#console.isAvailable = phase === "running";
  }

  /** The column has a question's answer, a puzzle's goal, and the output of a program with a cluster. */
  #needsColumn() {
    const akka = this.backend.frame?.akka;
    return this.#question.hasChildNodes() || Boolean(this.#puzzle.posed) || (Boolean(akka?.ownLog?.length) && !isStandalone(akka));
  }

  /** @param {boolean} hasCluster */
  #showCluster(hasCluster) {
    const title = hasCluster ? "Akka.Cluster" : "Akka.NET";
    this.#hasCluster = hasCluster;
    say(this.#title, title);
    document.title = `${title} · ActorLab playground`;
    for (const part of Object.values(this.#ofCluster)) part.hidden = !hasCluster;
    this.#plainHelp.hidden = hasCluster;
  }

  /** @param {import("../run/backend.js").Frame} frame */
  #show({ about, play, akka }) {
    const hasCluster = !isStandalone(akka);
    if (hasCluster !== this.#hasCluster) this.#showCluster(hasCluster);
    this.#ofCluster.how.hidden = !hasCluster || Boolean(akka?.actors);
    this.#ofCluster.nextEvent.hidden = this.#ofCluster.how.hidden || !hasMove(play?.saved, / /); // Until a command, there is nothing to wait for.
    say(this.#ending, play?.ending);
    this.#ending.classList.toggle("bad", play?.exitCode !== 0);
    if (play?.saved.branches?.length !== this.#next?.branches?.length) this.#unfinished = undefined;
    this.#next = play?.saved;
    if (!about) return;
    this.#setPhase("running");
    this.#view.console.clear();
    const isReplaced = this.#application?.name === "new" && this.backend.source?.isEdited;
    say(this.#view.about, (isReplaced ? undefined : this.#application?.summary) ?? about.summary);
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
    const { frame, about, isProgram } = this.backend;
    const isProgramShown = frame ? isProgram : this.backend.isForOwnCode && this.#code.work?.folder.kind === "program";
    openDifferences({ akka: about?.paper ?? "Akka.NET", isProgram: isProgramShown, hasCluster: this.#hasCluster });
  }
}

customElements.define("akka-player", AkkaPlayer);
