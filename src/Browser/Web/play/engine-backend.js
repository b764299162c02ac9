// The back end of a run in the browser: the simulator if it is watched, and the checker if it is steered.
import { Listeners } from "../base/listeners.js";
import { PlayedBackend, SECONDS_TO_MOVE } from "../run/played-backend.js";
import { Engine, Lost, Stopped } from "./engine.js";
import { hasAllOf } from "./saved-runs.js";
import { index, load, openingOf } from "./site.js";

/** @typedef {import("../run/backend.js").Frame} Frame */
/** @typedef {import("../run/backend.js").Move} Move */
/** @typedef {import("./engine.js").Request} Request */

const SECONDS_TO_OPEN = 30;
const SECONDS_TO_DRAW = 120;
/** A long run is taken again step by step, and the lab's own code does not loop. */
const SECONDS_TO_REPLAY = 180;

export class EngineBackend extends PlayedBackend {
  /** @type {import("./types.js").Compiled | undefined} The reader's code, if that is what runs. */
  compiled;
  /** @type {Listeners<Lost>} Told when the worker has crashed, or has taken too long. */
  losses = new Listeners();
  /** @type {Engine} */
  engine = new Engine([], next => {
    if (next.do === "use") return [];
    return this.saved && next.do !== "open" ? [this.whichCode, { do: "open", saved: this.saved }] : [this.whichCode];
  });
  #opens = 0;
  #waiting = 0;
  #wantsFigures = true;
  #lacksFigures = false;
  /** @type {Frame[] | undefined} The recorded frames that are still to show. While there is such a list, the engine may be behind the page. */
  #recorded;
  /** How many steps the recorded run had when it was opened. The engine has taken those. */
  #openedLength = 0;
  /** Whether the engine has been asked to open the recorded run. */
  #isEngineOpen = false;
  /** @type {{asked: import("./types.js").Saved, shown: import("./types.js").Saved} | undefined} A run that was opened only in part. */
  #cutShort;

  /** The open run, as links keep it. */
  get saved() {
    return this.frame?.play?.saved;
  }

  /** The same with the steps that the running code could not take, until the reader takes others. Other code may take them again. */
  get whole() {
    const { saved } = this;
    return saved && this.#cutShort && hasAllOf(this.#cutShort.shown, saved) ? this.#cutShort.asked : saved;
  }

  /** The moves that lead to the moment that is shown, in a run that the reader steers. */
  get moves() {
    const play = this.frame?.play;
    return play?.saved.branches?.[play.branch].slice(0, play.at) ?? [];
  }

  /** @returns {Request} The one that tells an engine which algorithms are meant. */
  get whichCode() {
    return { do: "use", holders: index.holders, ...this.compiled };
  }

  /** Whether the engine takes each step of a recorded opening as it is shown. If not, it catches up when it is needed. */
  get followsRecording() {
    return false;
  }

  /** @param {Engine} engine It must have the recap of the one before, which is stopped. */
  replaceEngine(engine) {
    this.engine.stop();
    this.engine = engine;
  }

  /** Nothing is open until the next call of open. */
  close() {
    this.pause();
    this.#opens++;
    this.frame = undefined;
    if (this.#waiting) this.engine.stop();
  }

  /**
   * Changes whose code runs, and closes the run.
   * @param {import("./types.js").Compiled | undefined} compiled
   * @returns {Promise<{scenarios: string[], models: string[]}>} What the reader's own program or solution has.
   */
  useCode(compiled) {
    this.close();
    this.compiled = compiled;
    return this.engine.ask(this.whichCode, { seconds: SECONDS_TO_OPEN });
  }

  /**
   * @param {import("./types.js").Saved} saved
   * @returns {Promise<boolean>} Whether it opened. If not, the reader has been told why, and the run before stays open.
   */
  async open(saved) {
    const opened = ++this.#opens;
    const [first, ...rest] = this.compiled ? [] : await openingOf(saved).catch(() => []);
    if (opened !== this.#opens) return false;
    if (!first) return await this.tryTo({ do: "open", saved }, this.compiled ? SECONDS_TO_OPEN : SECONDS_TO_REPLAY);
    this.#recorded = rest;
    this.#openedLength = first.play?.length ?? 0;
    this.#lacksFigures = false;
    this.#show(first);
    this.#isEngineOpen = this.followsRecording;
    // If the engine cannot start, the first request that needs it says so.
    (this.followsRecording ? this.engine.ask({ do: "open", saved }, { seconds: SECONDS_TO_REPLAY }) : this.#openBehind(saved, rest)).catch(() => {});
    return true;
  }

  /**
   * Once the engine has started and has opened the run, it makes the frames. A request that comes before that opens the run itself.
   * @param {import("./types.js").Saved} saved
   * @param {Frame[]} recorded
   */
  async #openBehind(saved, recorded) {
    const opened = this.#opens;
    await this.engine.ask(this.whichCode, { seconds: SECONDS_TO_REPLAY });
    if (opened !== this.#opens || this.#recorded !== recorded) return;
    this.#isEngineOpen = true;
    await this.engine.ask({ do: "open", saved }, { seconds: SECONDS_TO_REPLAY });
    recorded.splice(0);
  }

  /** @type {(request: Request, shown: NonNullable<Frame["play"]>) => Move} Brings the engine to the recorded frame that is shown. */
  #catchUp(request, { at, saved }) {
    if (this.#isEngineOpen && at <= this.#openedLength) return { do: "go", to: at, figures: false };
    if (this.#isEngineOpen || request.do !== "command" || saved.setup.steered) return { do: "open", saved };
    // A command leaves the rest of the opening behind, so the engine need not take those steps first.
    const now = this.frame?.now ?? 0;
    const earlier = saved.branches?.[0].filter(move => Number.parseInt(move.slice(1), 10) <= now) ?? [];
    return { do: "open", saved: { setup: saved.setup, branches: [[...earlier, `@${now}`]] } };
  }

  /**
   * Asks the engine about the run as it is shown.
   * @type {(request: Request, seconds: number, onProgress?: (text: string) => void) => ReturnType<Engine["ask"]>}
   */
  ask(request, seconds, onProgress) {
    const shown = this.#recorded && !this.followsRecording && request.do !== "open" && this.frame?.play;
    this.#recorded = undefined;
    if (shown) this.engine.ask(this.#catchUp(request, shown), { seconds: SECONDS_TO_REPLAY }).catch(() => {});
    return this.engine.ask(request, { seconds, onProgress });
  }

  /** @param {boolean} isWanted */
  wantFigures(isWanted) {
    this.#wantsFigures = isWanted;
    if (isWanted && this.#lacksFigures && this.frame && !this.frame.about) this.tryTo({ do: "stay" });
  }

  /** @param {unknown} error */
  report(error) {
    if (error instanceof Stopped) return;
    this.notice.tell(error instanceof Lost ? `${error.message} Your code and your steps are kept.` : error);
    if (error instanceof Lost) this.losses.tell(error);
  }

  /** @param {string} actor */
  inspect(actor) {
    this.pause();
    return this.ask({ do: "inspect", actor }, SECONDS_TO_OPEN);
  }

  async diagram() {
    this.pause();
    return (await this.ask({ do: "draw" }, SECONDS_TO_DRAW)).text;
  }

  async diagramPage() {
    return (await load("diagram.html")).text();
  }

  /** @param {Move} move A refusal is thrown. */
  async move(move, seconds = SECONDS_TO_MOVE) {
    const known = move.do === "next" && this.#recorded?.shift();
    if (known && this.followsRecording) this.engine.ask({ do: "next" }, { seconds: SECONDS_TO_REPLAY }).catch(() => {});
    if (known) return this.#show(known);
    const opened = this.#opens;
    this.#lacksFigures = !this.#wantsFigures;
    this.#waiting++;
    this.busy.tell(true);
    const frame = await this.ask({ ...move, figures: this.#wantsFigures }, seconds).finally(() => this.busy.tell(--this.#waiting > 0));
    if (opened !== this.#opens) throw new Stopped("Another run is open.");
    this.#show(frame, move.do === "open" ? move.saved : undefined);
  }

  /** @type {(frame: Frame, asked?: import("./types.js").Saved) => void} The first frame of a run comes with what was asked for. */
  #show(frame, asked) {
    const shown = frame.play?.saved;
    if (frame.about) this.#cutShort = frame.trouble && asked && shown ? { asked: { ...asked, setup: shown.setup }, shown } : undefined;
    if (frame.trouble) this.notice.tell(asked ? `${frame.trouble} The other steps are kept.` : frame.trouble);
    this.show(frame);
  }
}
