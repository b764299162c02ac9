// <run-player> is one run in the browser, with its engine, its checker and its code. A page can have several.
import { button, isWide, make, onEvent, put, say, update } from "../base/dom.js";
import { promptOf } from "../run/console.js";
import { moreMenu } from "../run/more.js";
import { helpButton, PageNotice } from "../run/page.js";
import { RunTransport } from "../run/transport.js";
import { RunView } from "../run/view.js";
import { branchesOf } from "./branches.js";
import { RunChecker } from "./checker.js";
import { RunCode } from "./code.js";
import { noticeOfLink } from "./code-panel.js";
import { ConsolePanel } from "./console-panel.js";
import { Stopped } from "./engine.js";
import { EngineBackend } from "./engine-backend.js";
import { algorithmOf, isFirstRun } from "./site.js";
import { allTopics, suggestionAfter } from "./topics.js";
import { Valency } from "./valency.js";
import { RunVariants } from "./variants.js";
import { Work } from "./work.js";

/**
 * @typedef {{codeKey?: string, resumes?: boolean, left?: import("./types.js").Saved[], showsFigure?: boolean}} Visit
 *   `codeKey` names the link, if it carries code. It `resumes` what this entry of the history showed before, with the runs `left` there.
 */

const SECONDS_TO_TAKE_OVER = 120;
const IDLE = "Nothing more will happen by itself.";
const HOW_TO_STEER = "Nothing happens until you choose it. Click a message to deliver it, or right-click it for more.";
const HOW_TO_WATCH = "Click an actor or a message. Drag a line between nodes to partition them.";
const HELP = [
  "Watch: the simulator runs the algorithm. Each shape is an actor, its colour is its value, and the arc around it is its next timer. "
    + "A crown marks a leader, horns a traitor, and a cross a node that is down. Click an actor for all of its state.",
  "Be the network: you choose each step, among all that the model checker would try. Settings allows more faults.",
  "In both, drag the slider back and do something else. That begins a branch, and the old one stays.",
];

/** @param {string} name Of a scenario or model. */
function folderOf(name) {
  const algorithm = algorithmOf(name);
  return algorithm ? { kind: "classic", name: algorithm.name } : { kind: "model", name };
}

export class RunPlayer extends HTMLElement {
  /** A page may move these two out of the player. */
  bar = make("div", { class: "bar" });
  notice = new PageNotice();
  backend = new EngineBackend(this.notice);
  #view = new RunView(this.backend);
  #variants = new RunVariants(this.backend);
  #checker = new RunChecker(this.backend);
  #code = new RunCode(this.backend, this.#checker);
  /** A page may move this too. */
  codeOpener = this.#code.opener;
  #valency = new Valency(this.backend, this.#view.state);
  #settings = button("Settings", () =>
    import("./settings.js").then(({ openSettings }) => openSettings(this.backend), error => this.notice.tell(error)), { "aria-keyshortcuts": "s" });
  #spec = button("Save as spec", () =>
    import("./spec.js").then(({ openSpecOfRoles }) => openSpecOfRoles(this.backend, this.#code), error => this.notice.tell(error)));
  #runTools = make("div", { class: "stack" });
  #console = new ConsolePanel(this.#view.side, this.backend, () => Boolean(this.backend.frame?.play?.offers));
  #suggestion = make("span");
  #how = make("p", { class: "hint" });
  #ending = make("span", { class: "ending" });
  #visits = 0;

  constructor() {
    super();
    const { backend } = this;
    const { state, verdict, side, centre, extras, cluster, console, diagramOpener } = this.#view;
    const transport = new RunTransport(backend);
    const share = button("Share", () => import("./share.js")
      .then(({ openShare }) => openShare(backend, this.#code, Boolean(state.hidden)), error => this.notice.tell(error)), { "aria-keyshortcuts": "l" });
    state.opener.ariaKeyShortcuts = "f";
    put(this.#runTools, this.#variants.names, this.#settings, make("label", {}, "Speed ", transport.speed), cluster.grouping, cluster.fieldsOpener,
      state.opener, diagramOpener, this.#spec);
    put(this.bar, make("div", { class: "buttons" }, this.#code.opener, moreMenu(share, this.#runTools, helpButton(...HELP))));
    side.prepend(this.#checker);
    verdict.append(this.#code.whose);
    console.head.append(promptOf(backend));
    cluster.actions.append(this.#variants, this.#console.opener);
    this.#view.arrangeCalmly(transport, make("p", { class: "hint onward" }, this.#ending, " ", this.#suggestion), this.#how);
    centre.append(branchesOf(backend));
    extras.append(this.#code);
    this.append(this.bar, this.notice, this.#view);

    backend.frames.add(frame => this.#show(frame));
    backend.busy.add(isBusy => { this.ariaBusy = String(isBusy); });
    this.#code.opener.addEventListener("click", () => this.#code.hidden || state.want(false)); // The editor needs the whole height.
    onEvent(this, "source", type => {
      state.want(false);
      this.#code.showSourceOf(type);
    });
    onEvent(this.#checker, "take-over", () => this.#takeOver());
    onEvent(this.#checker, "valency", () => {
      state.figures.wanted = "";
      this.#valency.turnOn();
    });
  }

  /** Leaves the open run. It comes before each open. */
  reset() {
    this.#visits++;
    this.backend.close();
    this.notice.tell();
    this.#checker.stop();
    this.#valency.turnOff();
    this.#variants.left = [];
  }

  get leftRuns() {
    return this.#variants.left;
  }

  /** The code of the open page. */
  get work() {
    return this.#code.work;
  }

  /** Gets the engine ready for the lab's own algorithms. It comes between reset and open. */
  warmUp() {
    this.backend.useCode(undefined).catch(error => error instanceof Stopped || this.notice.tell(error));
  }

  /** @type {(link: import("./types.js").Link, visit?: Visit) => Promise<boolean>} Resolves to whether there is something to see. */
  async open({ saved, folder = folderOf(saved?.setup.name ?? ""), edits, shows, showsCode, valency }, { codeKey, resumes, left = [], showsFigure } = {}) {
    const visit = this.#visits;
    const work = new Work(folder, codeKey, edits);
    const needsCompiler = Boolean(edits) || folder.kind === "own" || folder.kind === "exercise";
    const editsCode = needsCompiler || Boolean(showsCode || (resumes && work.isChanged));
    this.#code.setWork(work, saved);
    this.#variants.left = left;
    this.#view.state.figures.wanted = shows?.[0] ?? "";
    if (showsFigure) this.#view.state.wantIfIllustrated();
    else this.#view.state.want(showsFigure ?? (editsCode ? false : undefined));
    this.#setPhase(needsCompiler ? "editing" : "loading");
    const isFromTextbook = folder.kind === "model" && !allTopics().some(topic => topic.opens === folder.name);
    const codeShown = this.#code.show(editsCode || (isFromTextbook && isWide.matches));
    if (needsCompiler) await codeShown;
    if (visit !== this.#visits) return false;
    if (needsCompiler) {
      if (edits) this.notice.tell(noticeOfLink(work));
      else if (!work.isChanged && folder.kind === "own") await this.#code.run();
      return true;
    }
    if (!saved || !await this.backend.open(saved)) return false;
    if (!saved.setup.steered && (!saved.branches || isFirstRun(saved))) this.backend.playback.play();
    if (valency && saved.setup.steered) this.#valency.turnOn();
    return true;
  }

  /** @param {"loading" | "editing" | "running"} phase Before a run is open, only the code can be shown. */
  #setPhase(phase) {
    this.className = phase;
    for (const part of [this.#runTools, this.#view.centre]) part.hidden = phase !== "running";
    this.#console.isAvailable = phase === "running";
  }

  /** @param {import("../run/backend.js").Frame} frame */
  #show({ about, play }) {
    const isSteered = play?.saved.setup.steered;
    const ending = play?.ending ?? (!isSteered && play?.nextDue === undefined && !play?.nextCommand ? IDLE : "");
    const next = ending ? suggestionAfter(play?.saved.setup.name ?? "") : undefined;
    say(this.#ending, ending);
    update(this.#suggestion, next, () => next && make("a", { href: next.href }, next.text));
    if (!about) return;
    this.#setPhase("running");
    this.#view.console.clear();
    this.#describe();
    put(this.#how, about.hasRoles && (isSteered ? HOW_TO_STEER : HOW_TO_WATCH));
  }

  /** Says what runs. */
  #describe() {
    const { about, saved } = this.backend;
    if (!about) return;
    // A lesson's nodes have the roles of a real cluster, for which there are no variants and no checker.
    this.#checker.hidden = Boolean(saved?.setup.cluster);
    for (const part of [this.#variants, this.#variants.names, this.#settings]) part.hidden = this.#checker.hidden;
    this.#spec.hidden = !about.hasRoles;
    this.#view.about.title = about.paper;
    put(this.#view.about, about.givesUp ? [make("b", { class: "bad" }, "Wrong on purpose. It ignores this rule: "), about.givesUp] : about.summary);
  }

  /** Goes on from the moment that is shown, with the reader as the network. Watch leads back to the run as it was. */
  async #takeOver() {
    const controls = [this.#view.side, this.#view.centre, this.bar];
    this.backend.pause();
    this.notice.tell();
    for (const control of controls) control.inert = true;
    put(this.#checker.answer, "Taking over: the checker follows the run so far…");
    await this.backend.tryTo({ do: "take-over" }, SECONDS_TO_TAKE_OVER);
    put(this.#checker.answer);
    for (const control of controls) control.inert = false;
  }
}

customElements.define("run-player", RunPlayer);
