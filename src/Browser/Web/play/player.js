// <run-player> is one run in the browser, with its code and its link. Its subject is an algorithm or a program of Akka.NET.
import { button, onEvent } from "../base/dom.js";
import { Player } from "../run/player.js";

/**
 * @typedef {import("./types.js").Link} Link
 *
 * @typedef {object} Visit How the reader has come to a link.
 * @property {AbortSignal} left Tells that another address has been opened.
 * @property {string} [codeKey] Names the link, if it carries code.
 * @property {boolean} [resumes] Whether this entry of the history has shown the run before.
 * @property {import("./types.js").Saved[]} [leftRuns] The other runs that the reader had there.
 * @property {boolean} [isTrusted] Whether its settings are the reader's own, or the lab's.
 * @property {boolean} [showsFigure]
 * @property {boolean} [showsSettings]
 *
 * @typedef {object} Opening How a link opens.
 * @property {import("./work.js").Work} work
 * @property {boolean} needsCompiler
 * @property {boolean} showsCode
 * @property {boolean} [compilesAtOnce] Whether code that needs the compiler runs before the reader presses Run.
 * @property {string} [readFirst] Why nothing may run until the reader presses Run, if not for the code of the link.
 * @property {string[]} [remarks] What the reader is told while the code compiles.
 * @property {() => Promise<boolean>} run Opens the run with code that needs no compiler.
 *
 * @typedef {object} Subject
 * @property {string} name
 * @property {import("./engine-backend.js").EngineBackend} backend
 * @property {import("../run/view.js").RunView} view
 * @property {import("./code-panel.js").CodePanel} code
 * @property {import("../run/player.js").Controls} controls
 * @property {(player: RunPlayer) => void} arrange Puts its own parts into the view.
 * @property {() => void} reset
 * @property {(link: Link, visit: Visit) => Promise<Opening | undefined>} prepare Undefined if there is nothing to open.
 * @property {() => boolean} needsColumn Whether the run cannot do without the column of words.
 * @property {() => import("./share.js").SharedRun | undefined} toShare
 * @property {() => import("./spec.js").SpecSource} toSpec
 */

/** @param {import("./work.js").Work} work Gives what the reader is told when the code of a link opens. */
const noticeOfLink = work => work.differsFromLink
  ? "This link carries code, which you have changed. Reset brings back the sender's. It runs only when you press Run."
  : "This link carries code. Read it: it runs only when you press Run.";

export class RunPlayer extends Player {
  /** @param {Subject} subject */
  constructor(subject) {
    super(subject, button("Share", () => this.#share(), { "aria-keyshortcuts": "l" }));
    const { backend, view, code } = subject;
    this.subject = subject;
    this.backend = backend;
    this.code = code;
    view.extras.append(code);
    subject.arrange(this);
    view.verdict.append(code.whose);
    view.cluster.actions.append(this.consoleOpener);
    onEvent(code, "no-run", () => this.setPhase("editing")); // The stage and the verdict are of other code.
  }

  saveSpec() {
    this.#use(import("./spec.js"), ({ openSpec }) => openSpec(this.backend, this.subject.toSpec()));
  }

  /** Leaves the open run. It comes before each open. */
  reset() {
    this.backend.close();
    this.code.work = undefined;
    this.subject.reset();
  }

  /** @type {(link: Link, visit: Visit) => Promise<boolean>} Resolves to whether there is something to see. */
  async open(link, visit) {
    const { code, backend: { notice } } = this;
    const opening = await this.subject.prepare(link, visit);
    if (!opening || visit.left.aborted) return false;
    const { work, needsCompiler, readFirst, remarks = [] } = opening;
    code.setWork(work);
    this.setPhase(needsCompiler || readFirst ? "editing" : "loading");
    const codeShown = code.show(opening.showsCode);
    if (work.isOutdated) return true;
    if (link.edits || readFirst) {
      notice.tell(link.edits ? noticeOfLink(work) : readFirst);
      return true;
    }
    // The reader may press Run while .NET starts. That stops this opening, and the reader's run takes its place.
    if (!needsCompiler) return await opening.run() || code.hasBegunRun;
    const { sentence } = notice;
    await codeShown;
    if (!opening.compilesAtOnce || visit.left.aborted) return true;
    const running = code.run();
    notice.tell([...remarks, sentence].join(" ").trim());
    await running;
    return true;
  }

  #share() {
    const run = this.subject.toShare();
    if (run) this.#use(import("./share.js"), ({ openShare }) => openShare(this.backend, this.code, run));
  }

  /** @type {<Module>(loading: Promise<Module>, use: (module: Module) => unknown) => void} For what a first run does not need. */
  #use(loading, use) {
    loading.then(use, error => this.backend.notice.tell(error));
  }
}

customElements.define("run-player", RunPlayer);
