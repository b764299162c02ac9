// What the player has for an algorithm or a model: its variants, its settings and its checker.
import { button, isWide, make, onEvent, put, say, update } from "../base/dom.js";
import { helpButton } from "../run/page.js";
import { RunView } from "../run/view.js";
import { RunChecker } from "./checker.js";
import { CodePanel } from "./code-panel.js";
import { Stopped } from "./engine.js";
import { EngineBackend } from "./engine-backend.js";
import { gradeSolution } from "./grading.js";
import { algorithmOf, isFirstRun } from "./site.js";
import { allTopics, suggestionAfter } from "./topics.js";
import { Valency } from "./valency.js";
import { RunVariants } from "./variants.js";
import { isSource, Work } from "./work.js";

/** @typedef {import("./types.js").Saved} Saved */
/** @typedef {import("./player.js").Subject} Subject */

const SECONDS_TO_TAKE_OVER = 120;
/** The engine's limit. */
const MAX_BRANCHES = 20;
const IDLE = "Nothing more will happen by itself.";
const HOW_TO_STEER = "Nothing happens until you choose it. Click a message to deliver it, or right-click it for more.";
const HOW_TO_WATCH = "Click an actor or a message. Drag a line between nodes to partition them.";
const HELP = [
  "Watch: the simulator runs the algorithm. Each shape is an actor, its colour is its value, and the arc around it is its next timer. "
    + "A crown marks a leader, horns a traitor, and a cross a node that is down. Click an actor for all of its state.",
  "Be the network: you choose each step, among all that the model checker would try. Settings allows more faults.",
  "In both, drag the slider back and do something else. That begins a branch, and the old one stays.",
];

/** @type {(name: string) => import("./types.js").Folder} The name is that of a scenario or model. */
function folderOf(name) {
  const algorithm = algorithmOf(name);
  return algorithm ? { kind: "classic", name: algorithm.name } : { kind: "model", name };
}

/** @type {(saved: Saved) => Saved} Where the checker begins. Its way becomes another branch. */
function startOf(saved) {
  const { setup, branches = [] } = saved;
  if (setup.steered && !setup.origin && branches.length < MAX_BRANCHES) return { ...saved, at: 0 };
  return { setup: { ...setup, steered: true, file: undefined, origin: undefined } };
}

/** @implements {Subject} */
export class AlgorithmSubject {
  name = "algorithm";
  #suggestion = make("span");
  #how = make("p", { class: "hint" });
  #ending = make("span", { class: "ending" });
  #settings = button("Settings", () => this.#openSettings(), { "aria-keyshortcuts": "s" });
  #grader = button("Grade", () => gradeSolution(this.code, this.#checker));
  /** @type {Saved | undefined} The run that the reader's code will take, when it next runs. */
  #nextRun;
  #variants;
  #checker;
  #valency;

  /** @param {import("../run/page.js").PageNotice} notice */
  constructor(notice) {
    const backend = new EngineBackend(notice);
    const view = new RunView(backend);
    this.backend = backend;
    this.view = view;
    this.#variants = new RunVariants(backend);
    this.#checker = new RunChecker(backend);
    this.#valency = new Valency(backend, view.state);
    /** @type {CodePanel} */
    this.code = new CodePanel(backend, {
      libraries: [],
      isBuiltIn: work => work.folder.kind === "classic" && !work.isChanged,
      use: compiled => this.#use(compiled),
      replay: offered => this.#play(this.#runAmong(offered)),
      onChange: () => this.#checker.forget(),
      introduce: () => this.#grader.hidden || put(this.code.status, "The task is in the tab README.md. Grade checks your solution."),
    });
    this.controls = {
      button: this.code.opener,
      tools: [],
      runTools: [this.#variants.names, this.#settings, view.cluster.grouping, view.state.opener, view.diagramOpener],
      help: [helpButton(...HELP)],
      hints: [make("p", { class: "hint onward" }, this.#ending, " ", this.#suggestion), this.#how],
    };
  }

  /** @type {Subject["arrange"]} */
  arrange(player) {
    const { code, view: { state, side, centre, cluster } } = this;
    state.opener.ariaKeyShortcuts = "f";
    side.prepend(this.#checker);
    cluster.actions.append(this.#variants);
    code.runButton.after(button("Check", () => this.#check()), this.#grader);

    this.backend.frames.add(frame => this.#show(frame));
    code.opener.addEventListener("click", () => code.hidden || state.want(false)); // The editor needs the whole height.
    onEvent(player, "source", type => {
      state.want(false);
      this.#showSourceOf(type);
    });
    onEvent(this.#checker, "take-over", () => this.#takeOver([side, centre, player.bar]));
    onEvent(this.#checker, "valency", () => {
      state.figures.wanted = "";
      this.#valency.turnOn();
    });
  }

  reset() {
    this.backend.notice.tell();
    this.#checker.stop();
    this.#valency.turnOff();
    this.#variants.left = [];
  }

  get leftRuns() {
    return this.#variants.left;
  }

  /** Gets the engine ready for the lab's own algorithms. It comes between reset and open. */
  warmUp() {
    this.backend.useCode(undefined).catch(error => error instanceof Stopped || this.backend.notice.tell(error));
  }

  /** @type {Subject["prepare"]} */
  async prepare(link, { codeKey, resumes, leftRuns = [], showsFigure }) {
    const { saved, folder = folderOf(saved?.setup.name ?? ""), edits, shows, showsCode, valency } = link;
    const { state } = this.view;
    const work = new Work(folder, codeKey, edits);
    const needsCompiler = Boolean(edits) || folder.kind === "own" || folder.kind === "exercise";
    const editsCode = needsCompiler || Boolean(showsCode || (resumes && work.isChanged));
    const isFromTextbook = folder.kind === "model" && !allTopics().some(topic => topic.opens === folder.name);
    this.#nextRun = saved;
    this.#variants.left = leftRuns;
    this.#grader.hidden = folder.kind !== "exercise";
    state.figures.wanted = shows?.[0] ?? "";
    if (showsFigure) state.wantIfIllustrated();
    else state.want(showsFigure ?? (editsCode ? false : undefined));
    return {
      work,
      needsCompiler,
      showsCode: editsCode || (isFromTextbook && isWide.matches),
      compilesAtOnce: folder.kind === "own" && !work.isChanged,
      run: async () => {
        if (!saved || !await this.backend.open(saved)) return false;
        if (!saved.setup.steered && (!saved.branches || isFirstRun(saved))) this.backend.playback.play();
        if (valency && saved.setup.steered) this.#valency.turnOn();
        return true;
      },
    };
  }

  needsColumn() {
    return Boolean(this.backend.frame?.play?.offers);
  }

  toShare() {
    return { saved: this.backend.saved, hidesFigure: Boolean(this.view.state.hidden) };
  }

  toSpec() {
    const { folder, edits = {} } = this.code.toShare;
    const readCode = async () => {
      this.backend.engine.packs.add("whole"); // The lean pack has no writer.
      if (!folder) return {};
      const work = new Work(folder);
      await work.load();
      const files = Object.entries({ ...work.originals, ...edits }).filter(([path]) => isSource(path));
      return { kind: folder.kind, files: Object.fromEntries(files), originals: work.originals, changed: Object.keys(edits) };
    };
    return { readCode, hasUnrunChanges: !this.code.runsWhatIsShown };
  }

  /** @param {import("./types.js").Compiled | undefined} compiled */
  #use(compiled) {
    this.#nextRun = this.backend.whole ?? this.#nextRun;
    if (compiled?.task) this.backend.engine.packs.add("exhibits");
    return this.backend.useCode(compiled);
  }

  /** @type {(offered: import("./code-panel.js").Offered) => Saved} The last run, if the code still has it. */
  #runAmong({ scenarios, models }) {
    const names = [...scenarios, ...models];
    if (this.#nextRun && (this.code.work?.folder.kind === "classic" || names.includes(this.#nextRun.setup.name))) return this.#nextRun;
    return { setup: { name: names[0], steered: scenarios.length === 0 } };
  }

  /** @param {Saved} saved */
  async #play(saved) {
    if (!await this.backend.open(saved)) return false;
    if (!saved.setup.steered) this.backend.playback.play();
    return true;
  }

  /** Compiles the code, and asks the checker from the start. */
  async #check() {
    if (!await this.code.run(offered => this.backend.open(startOf(this.#runAmong(offered))))) return;
    this.backend.notice.tell(); // Earlier steps that this code cannot take do not matter to the checker.
    if (this.code.runsWhatIsShown) await this.#checker.askAndShow({});
  }

  /** @param {string} type The class of a role. */
  async #showSourceOf(type) {
    const { code } = this;
    await code.show(true);
    if (!code.sources.tryToShow(type)) put(code.status, `${type} is shared by several algorithms, so it is not among these files.`);
  }

  #openSettings() {
    import("./settings.js").then(({ openSettings }) => openSettings(this.backend), error => this.backend.notice.tell(error));
  }

  /** @param {import("../run/backend.js").Frame} frame */
  #show({ about, play }) {
    const isSteered = play?.saved.setup.steered;
    const ending = play?.ending ?? (!isSteered && play?.nextDue === undefined && !play?.nextCommand ? IDLE : "");
    const next = ending ? suggestionAfter(play?.saved.setup.name ?? "") : undefined;
    say(this.#ending, ending);
    update(this.#suggestion, next, () => next && make("a", { href: next.href }, next.text));
    if (!about) return;
    // A lesson's nodes have the roles of a real cluster, for which there are no variants and no checker.
    this.#checker.hidden = Boolean(play?.saved.setup.cluster);
    for (const part of [this.#variants, this.#variants.names, this.#settings]) part.hidden = this.#checker.hidden;
    this.view.about.title = about.paper;
    put(this.view.about, about.givesUp ? [make("b", { class: "bad" }, "Wrong on purpose. It ignores this rule: "), about.givesUp] : about.summary);
    put(this.#how, about.hasRoles && (isSteered ? HOW_TO_STEER : HOW_TO_WATCH));
  }

  /** @param {HTMLElement[]} controls Goes on from the moment that is shown, with the reader as the network. These wait meanwhile. */
  async #takeOver(controls) {
    this.backend.pause();
    this.backend.notice.tell();
    for (const control of controls) control.inert = true;
    put(this.#checker.answer, "Taking over: the checker follows the run so far…");
    await this.backend.tryTo({ do: "take-over" }, SECONDS_TO_TAKE_OVER);
    put(this.#checker.answer);
    for (const control of controls) control.inert = false;
  }
}
