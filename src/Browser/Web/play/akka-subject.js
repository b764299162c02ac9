// What the player has for Akka.NET: its examples and puzzles, its settings, and a comparison with other settings.
import { button, make, put, say } from "../base/dom.js";
import { messageOf } from "../base/words.js";
import { isStandalone } from "../run/akka-frames.js";
import { viewWithAkka } from "../run/akka-view.js";
import { helpButton } from "../run/page.js";
import { RequestPanel } from "../run/request-panel.js";
import { loadApplications, openApplications, pathOf } from "./akka-applications.js";
import { attackOf } from "./akka-attack.js";
import { AkkaBackend } from "./akka-backend.js";
import { openAkkaComparison } from "./akka-comparison.js";
import { downloadWork } from "./akka-download.js";
import { HELP_WITH_CLUSTER, HELP_WITHOUT_CLUSTER, openDifferences } from "./akka-help.js";
import { AkkaProgress } from "./akka-progress.js";
import { AkkaPuzzle } from "./akka-puzzle.js";
import { openQuestions, runOf } from "./akka-questions.js";
import { AkkaSettings } from "./akka-settings.js";
import { AkkaWork, BANK } from "./akka-work.js";
import { findBug } from "./bug-search.js";
import { CodePanel } from "./code-panel.js";
import { folderOfExample } from "./kept-code.js";
import { stepCountOf } from "./saved-runs.js";

/** @typedef {import("./types.js").Saved} Saved */
/** @typedef {import("./player.js").Subject} Subject */

const HOW = "Click a node or a shard. Drag a line between nodes to partition them.";
/** The check of a puzzle's whole history waits for the nodes to recover. It gets time in steps, up to a limit. */
const FINISHING_STEP_MICROS = 2e6;
const MAX_FINISHING_STEPS = 90;

/** @type {(run: import("./types.js").Saved | undefined, pattern: RegExp) => boolean} */
const hasMove = (run, pattern) => Boolean(run?.branches?.some(moves => moves.some(move => pattern.test(move))));

/** @implements {Subject} */
export class AkkaSubject {
  name = "akka";
  #title = make("b");
  #ending = make("p", { class: "ending" });
  /** What is shown only with a cluster, and only without one. */
  #ofCluster = {
    how: make("p", { class: "hint" }, HOW), help: helpButton(...HELP_WITH_CLUSTER),
    questions: button("Questions", openQuestions, { "aria-keyshortcuts": "q" }),
    nextEvent: button("Next event", () => this.#hurry(), { "aria-keyshortcuts": "n" }),
  };
  #findBug = button("Find a bug", () => findBug(this.backend, false));
  #plainHelp = helpButton(...HELP_WITHOUT_CLUSTER);
  #hasCluster = true;
  #attack = make("div", { class: "attack" });
  #question = make("div", { class: "question" });
  #earlier = make("p", { class: "earlier" });
  #downloadName = "";
  /** @type {Saved | undefined} The run that new code or settings will take: the open one, or that of a link. */
  #next;
  /** @type {Saved | undefined} The same with the faults that a run did not reach, because its code was stopped. */
  #unfinished;
  /** @type {import("./types.js").Application | undefined} Undefined for the bank. */
  #application;
  /** Whether the next run is one that a link or the history has brought, and not a puzzle's own. */
  #hasBroughtRun = false;
  /** @type {import("./types.js").Setup | undefined} What ran before the reader last ran other settings. */
  #earlierSetup;
  #puzzle = new AkkaPuzzle();
  #settings;

  /** @param {import("../run/page.js").PageNotice} notice */
  constructor(notice) {
    const backend = new AkkaBackend(notice);
    this.backend = backend;
    this.view = viewWithAkka(backend);
    this.#settings = new AkkaSettings(backend, {
      run: (setup, keepsFaults) => this.#rerun(setup, keepsFaults),
      compare: setup => this.#compare(setup),
    });
    /** @type {CodePanel} */
    this.code = new CodePanel(backend, {
      libraries: ["exhibits", "akka-modules"],
      isBuiltIn: work => work.folder.name === BANK && !work.isChanged,
      use: (compiled, source) => {
        backend.source = source;
        return backend.useCode(compiled);
      },
      replay: () => this.#replay(),
      onChange: () => backend.pause(), // Run repeats all of the open run, so that must not grow while the reader types.
      introduce: () => {
        this.code.sources.open(Object.keys(this.code.work?.files ?? {})[0] ?? ""); // An example's first file has its actors.
        put(this.code.status, "Edit the code. Run repeats the same faults with your changes.");
      },
      warmUp: () => backend.warmUp(Object.values(this.code.work?.files ?? {}).some(text => text.includes("Akka.Cluster"))),
    });
    const { how, help, questions } = this.#ofCluster;
    this.controls = {
      title: this.#title,
      button: make("a", { href: "#new", class: "new-program", click: this.#beginProgram.bind(this) }, "New program"),
      tools: [questions, this.#settings.opener],
      runTools: [button("Find a bug from this moment", () => findBug(backend, true)), ...this.view.cluster.rarerActions],
      help: [button("What is real here?", () => this.#explain()), help, this.#plainHelp],
      hints: [how],
    };
  }

  /** @type {Subject["arrange"]} */
  arrange(player) {
    const { backend, code, view } = this;
    const requests = new RequestPanel(backend);
    view.cluster.actions.append(this.#ofCluster.nextEvent, requests.opener, this.#findBug);
    view.cluster.actions.prepend(view.actorsBar?.steps ?? "");
    view.side.prepend(this.#question, this.#puzzle);
    view.verdict.append(this.#ending);
    view.about.after(view.actorsBar?.views ?? "");
    view.remarks.after(this.#attack);
    view.state.hidden = true; // Before the first frame, it would take half of an editor's height.
    view.extras.append(requests, this.#settings);
    code.status.after(this.#earlier);
    code.append(make("div", { class: "buttons" }, button("Open a program…", openApplications), button("Download", () => this.#download())));
    player.append(new AkkaProgress(backend));

    // Each editor needs the whole height. Until a link has run, both stay to be read.
    code.opener.addEventListener("click", () => backend.frame && this.#settings.show(false));
    this.#settings.opener.addEventListener("click", () => backend.frame && code.show(false));
    backend.frames.add(frame => this.#show(frame));
    backend.frames.add(({ akka }) => requests.show(akka?.program?.forms ?? []));
  }

  reset() {
    this.backend.compiled = undefined;
    this.#earlierSetup = undefined;
    this.#unfinished = undefined;
  }

  toShare() {
    const { backend } = this;
    return this.#next && {
      saved: this.#next,
      hasUnrunSettings: this.#settings.differsFrom(this.#next.setup),
      traceHash: backend.frame && (async () => (await backend.runReport()).traceHash),
    };
  }

  toSpec() {
    const hasUnrunChanges = !this.code.runsWhatIsShown || Boolean(this.toShare()?.hasUnrunSettings);
    return { readCode: () => this.backend.application(), hasUnrunChanges };
  }

  /** @type {Subject["prepare"]} */
  async prepare({ saved, question, folder = folderOfExample(BANK), edits, showsCode, drop }, { left, isTrusted, codeKey, showsSettings }) {
    if (!saved) return undefined;
    const work = new AkkaWork(folder, drop ? `drop:${drop.name}` : codeKey, edits);
    if (drop?.files) work.begin(drop.files);
    const isExample = folder.name !== BANK && !work.isOutdated;
    const application = isExample ? (await loadApplications()).find(({ name }) => name === folder.name) : undefined;
    const run = application && !saved.branches ? await runOf({ script: application.opening, ...application }, "example") : saved;
    const isReadersOwn = application?.script !== undefined && stepCountOf(run) > stepCountOf(await runOf(application, "example"));
    if (left.aborted) return undefined;
    // Settings can name types, so those of a stranger are read first, like code.
    const hasForeignSettings = saved.setup.hocon !== undefined && !isTrusted;
    const isOfReadersBank = work.isChanged && hasMove(saved, / program /); // The unedited bank reads no input.
    const needsCompiler = Boolean(edits || application || !work.hasOriginals || isOfReadersBank);
    this.#application = application;
    this.backend.actorsLook = needsCompiler || hasMove(run, / message /) ? {} : undefined;
    this.#next = run;
    this.#hasBroughtRun = (run === saved && Boolean(codeKey)) || isReadersOwn;
    this.#downloadName = drop?.name ?? folder.name;
    this.#earlier.hidden = !work.isOutdated;
    put(this.#earlier, "These are changes to an earlier version of the example, which had no Main, so they do not run here. Copy them into ",
      make("a", { href: `#${pathOf(folder.name)}/program` }, "today's version"), ". They stay here too.");
    this.#showCluster(folder.name === BANK);
    this.backend.choosePacks(needsCompiler);
    this.#settings.begin(run.setup, hasForeignSettings || Boolean(showsSettings), folder.kind === "program" && folder.name !== BANK);
    this.#puzzle.pose(application);
    put(this.#attack, application?.attack && attackOf(application, this.backend, attack => this.#run(attack)));
    put(this.#question, question && make("details", { open: "" }, make("summary", {}, question.title), question.answer));
    this.view.about.hidden = Boolean(question ?? this.#puzzle.posed);
    return {
      work,
      needsCompiler,
      showsCode: needsCompiler || Boolean(showsCode),
      compilesAtOnce: !showsSettings && (!work.isChanged || Boolean(drop?.files)),
      readFirst: hasForeignSettings ? "This link carries settings. Read them: they run only when you press Run." : undefined,
      remarks: drop?.remarks,
      run: () => this.#run(run),
    };
  }

  /** Like a link, it has only the settings that take effect here, so it never names the reader's real hosts or databases. */
  async #download() {
    const { work, status } = this.code;
    if (!(work instanceof AkkaWork)) return;
    try {
      const hocon = this.#settings.text;
      const forLink = hocon === undefined ? undefined : (await this.backend.examine(hocon)).forLink ?? "";
      await work.load();
      downloadWork(work, this.#downloadName, this.code.choice.programs, forLink);
    } catch (error) {
      put(status, make("b", { class: "bad" }, `Nothing was downloaded. ${messageOf(error)}`));
    }
  }

  /** @param {MouseEvent} click At #new the link leads nowhere, so the program there begins anew. */
  #beginProgram(click) {
    const { work } = this.code;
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
    const puzzle = !this.#hasBroughtRun && this.#puzzle.posed;
    const saved = puzzle ? await runOf(puzzle, "example") : this.#unfinished ?? this.#next;
    if (!saved) return false;
    const isWorthRepeating = this.#hasBroughtRun || saved.branches?.flat().some(move => move.includes(" "));
    this.#puzzle.forgetResult();
    this.#settings.show(false);
    if (!await this.#run(isWorthRepeating ? saved : { setup: saved.setup })) return false;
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
    if (backend.compiled === compiled) this.#puzzle.grade(backend, Object.keys(this.code.running), Boolean(trouble));
  }

  /** @param {Saved} saved A new run plays at once. Nothing can be seen of it before its nodes have started. */
  async #run(saved) {
    if (!await this.backend.open(saved)) return false;
    if (!saved.branches && await this.backend.tryTo({ do: "next" })) this.backend.playback.play();
    return true;
  }

  /** The column has a question's answer, a puzzle's goal, and the output of a program with a cluster. */
  needsColumn() {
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
    this.#findBug.hidden = !this.backend.compiled;
    say(this.#ending, play?.ending);
    this.#ending.classList.toggle("bad", play?.exitCode !== 0);
    if (play?.saved.branches?.length !== this.#next?.branches?.length) this.#unfinished = undefined;
    this.#next = play?.saved;
    if (!about) return;
    const isReplaced = this.#application?.name === "new" && this.backend.source?.isEdited;
    say(this.view.about, (isReplaced ? undefined : this.#application?.summary) ?? about.summary);
  }

  /** @type {(setup: import("./types.js").Setup, keepsFaults: boolean) => Promise<boolean>} */
  async #rerun(setup, keepsFaults) {
    const saved = { ...keepsFaults && (this.#unfinished ?? this.#next), setup };
    const running = this.backend.saved?.setup;
    if (running && this.#settings.differsFrom(running)) this.#earlierSetup = running;
    const isCodeWaiting = !this.backend.frame && this.backend.isForOwnCode;
    this.backend.notice.tell();
    this.backend.pause();
    this.#puzzle.forgetResult();
    if (!await (isCodeWaiting ? this.code.run(() => this.#run(saved)) : this.#run(saved))) return false;
    this.#hasBroughtRun = false;
    this.#unfinished = undefined;
    put(this.#question);
    return true;
  }

  /** @param {import("./types.js").Setup} edited If it is what runs, it is compared with what ran before. */
  #compare(edited) {
    const { saved, compiled, notice } = this.backend;
    if (!saved) return;
    if (this.#settings.differsFrom(saved.setup)) {
      openAkkaComparison(saved, { "As it runs now": saved.setup, "As edited": edited }, compiled);
    } else if (this.#earlierSetup) {
      openAkkaComparison(saved, { "As it ran before": this.#earlierSetup, "As it runs now": saved.setup }, compiled);
    } else {
      notice.tell("These are the settings that run now. Change one, and press Compare again.");
    }
  }

  #hurry() {
    const newestEvent = () => Math.max(0, ...this.backend.frame?.akka?.events.map(event => event.number) ?? []);
    const before = newestEvent();
    const limit = (this.backend.frame?.now ?? 0) + 60e6;
    this.backend.playback.hurry(frame => newestEvent() !== before || frame.now >= limit);
  }

  #explain() {
    openDifferences({ akka: this.backend.about?.paper ?? "Akka.NET", hasCluster: this.#hasCluster });
  }
}
