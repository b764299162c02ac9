// The back end of a run whose time the page owns: an engine in this tab, or the simulated machine of lab play.
import { Listeners } from "../base/listeners.js";
import { Backend } from "./backend.js";
import { Playback } from "./playback.js";

/** @typedef {import("./backend.js").Frame} Frame */

export const SECONDS_TO_MOVE = 10;

export class PlayedBackend extends Backend {
  playback = new Playback(this);
  /** @type {Frame["about"]} */
  about;
  /** @type {Listeners<boolean>} */
  busy = new Listeners();
  /** @type {Map<string, () => void>} The lines of the console that the page takes itself. */
  commandsOfPage = new Map([["time pause", () => this.pause()]]);

  /** @param {import("./page.js").PageNotice} notice Where the reader is told what went wrong. */
  constructor(notice) {
    super();
    this.notice = notice;
  }

  /** @type {import("../play/engine-backend.js").EngineBackend["ask"]} Asks about the run as it is shown. A refusal is thrown. */
  ask() {
    throw new Error("This run answers no requests.");
  }

  /** @type {(move: import("./backend.js").Move, seconds?: number) => Promise<void>} A refusal is thrown. */
  async move(move, seconds = SECONDS_TO_MOVE) {
    this.show(await this.ask(move, seconds));
  }

  /** @param {Frame} frame */
  show(frame) {
    this.about = frame.about ?? this.about;
    this.palettes = this.about?.palettes ?? [];
    this.firstCommand = this.palettes[0]?.commands[0]?.example ?? "";
    this.playback.show(frame);
  }

  /** @param {unknown} error Why a move has failed. */
  report(error) {
    this.notice.tell(error);
  }

  pause() {
    if (this.playback.isPlaying) this.playback.pause();
  }

  /** @param {Promise<unknown>} answer */
  async playUntil(answer) {
    let isOver = false;
    const stopWatching = this.frames.add(({ play }) => {
      if (!play?.waiting.length || play.offers) return;
      stopWatching();
      this.playback.hurry(frame => isOver || !frame.play?.waiting.length);
    });
    await answer;
    isOver = true;
    stopWatching();
  }

  /** @type {Backend["tryTo"]} */
  async tryTo(move, seconds) {
    try {
      await this.move(move, seconds);
      return true;
    } catch (error) {
      this.report(error);
      return false;
    }
  }

  /** @type {Backend["execute"]} */
  async *execute({ line }, signal) {
    const ofPage = this.commandsOfPage.get(line.trim().replace(/^pbm\s+/, "").replace(/\s+/g, " "));
    if (ofPage) {
      ofPage();
      yield { exit: 0 };
      return;
    }
    await this.playback.standStillFor(this.move({ do: "command", line, time: this.playback.now }));
    let reply = this.frame?.reply;
    while (reply) {
      yield* reply.outputs;
      if (!reply.id) return;
      await this.#endOf(reply.id, signal);
      reply = await this.ask({ do: "reply", id: reply.id }, SECONDS_TO_MOVE);
    }
  }

  /** @type {(id: string, signal?: AbortSignal) => Promise<void>} Resolves at the first frame in which a command no longer waits. */
  #endOf(id, signal) {
    return new Promise((resolve, reject) => {
      const stopWatching = this.frames.add(watch);
      /** @param {Frame} frame */
      function watch({ about, play }) {
        if (play?.waiting.includes(id)) return;
        stopWatching();
        if (about) reject(new Error("Another run was opened before the answer came."));
        else resolve();
      }
      signal?.addEventListener("abort", () => reject(new Error("Stopped waiting. The operation may still take effect.")));
      if (this.frame) watch(this.frame);
    });
  }
}
