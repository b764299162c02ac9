// The back end of a lesson's stage. It plays the pictures of one step, and lets the messages travel between them.
import { calm } from "../base/dom.js";
import { seconds } from "../base/words.js";
import { WAITING } from "../stage/messages.js";
import { Backend } from "./backend.js";

/**
 * @typedef {{source: string, frame: import("./backend.js").Frame, note?: string, hasLostMessage: boolean}} Shot
 * @typedef {{from: number, to: number}} Range
 * @typedef {import("./backend.js").Flight} Flight
 */

/** A step takes about this long, within the limits for one picture. */
const STEP_MS = 12_000;
const MIN_SHOT_MS = 350;
const MAX_SHOT_MS = 1500;

/** @param {Shot | undefined} shot */
const flightsOf = shot => shot?.frame.scenarios[0]?.time?.flights ?? [];

/** @param {Flight} flight */
const keyOf = ({ message }) => `${message.key.from} ${message.to} ${message.text}`;

/** @type {(flight: Flight, shot: Shot | undefined) => boolean} */
const isIn = (flight, shot) => flightsOf(shot).some(other => keyOf(other) === keyOf(flight));

/** @type {(earlier: Shot, later: Shot) => boolean} Whether the moves of the later shot begin with those of the earlier one. */
function leadsTo(earlier, later) {
  const [one, other] = [earlier, later].map(shot => shot.frame.play?.saved);
  return JSON.stringify(one?.setup) === JSON.stringify(other?.setup)
    && (one?.branches?.[0] ?? []).every((move, place) => move === other?.branches?.[0][place]);
}

export class ShotBackend extends Backend {
  /** @type {Shot | undefined} */
  shot;
  at = 0;
  /** @type {((line: string) => Promise<unknown>) | undefined} Makes a move, while the reader has a goal. */
  move;
  /** @type {(shot: Shot) => Shot} Leaves out and renames what the lesson wants. */
  dress = shot => shot;
  #plays = 0;
  /** @type {Map<number, Promise<Shot>>} */
  #known = new Map();
  #fetch;

  /** @param {(number: number) => Promise<Shot>} fetch */
  constructor(fetch) {
    super();
    this.#fetch = fetch;
  }

  /** For when the numbers get a new meaning. */
  forget() {
    this.pause();
    this.#known.clear();
  }

  pause() {
    this.#plays++;
  }

  /** @param {number} at */
  nameOf(at) {
    return this.frame?.akka ? seconds(at) : super.nameOf(at);
  }

  /** @param {import("./backend.js").Call} call The lesson shows its output. */
  async* execute({ line }) {
    await this.move?.(line);
    yield { exit: 0 };
  }

  inspect() {
    return Promise.reject(new Error("To see its whole state, choose “Explore from here” in the playground."));
  }

  /** @param {number} number */
  async show(number) {
    this.pause();
    const play = this.#plays;
    const shot = await this.#load(number);
    if (play === this.#plays) this.#draw(number, shot);
  }

  /**
   * Resolves at the end of the range, or when the reader takes over.
   * @param {Range} range
   * @param {{delay?: number, isBrisk?: boolean}} [pace] The reader's own move is shown briskly, since the next one waits.
   */
  async play({ from, to }, { delay = 0, isBrisk = false } = {}) {
    const play = ++this.#plays;
    const startsAt = performance.now() + delay;
    const half = Math.max(MIN_SHOT_MS, Math.min(MAX_SHOT_MS, STEP_MS / (to - from))) / (isBrisk ? 4 : 2);
    const goesOn = async (millis = half) => {
      await new Promise(resume => setTimeout(resume, millis));
      return play === this.#plays;
    };
    /** @type {Shot | undefined} */
    let first;
    let isSettingUp = true; // A step may begin by building the state that its question has shown.
    for (let number = from; number < to && !calm.matches; number++) {
      const [shot, next] = await Promise.all([this.#load(number), this.#load(number + 1)]);
      if (play !== this.#plays) return;
      if (number + 2 <= to) this.#load(number + 2).catch(() => {});
      if (number === from) first = shot;
      isSettingUp &&= first !== undefined && leadsTo(next, first);
      const isAnotherMessage = Boolean(next.frame.akka?.actors) && next.note !== shot.note; // One moment of a cluster has many.
      if (isSettingUp || (leadsTo(shot, next) && leadsTo(next, shot) && !isAnotherMessage)) continue;
      if (!await goesOn(startsAt - performance.now())) return;
      this.#draw(number, shot, half, flight => !isIn(flight, next) && (next.hasLostMessage ? "lost" : "arrives"));
      if (!await goesOn()) return;
      this.#draw(number + 1, next, half, flight => !isIn(flight, shot) && "leaves");
      if (!await goesOn()) return;
    }
    await this.show(to);
  }

  /** @param {number} number */
  #load(number) {
    const shot = this.#known.get(number) ?? this.#fetch(number);
    this.#known.set(number, shot);
    shot.catch(() => this.#known.delete(number));
    return shot;
  }

  /**
   * The stage's clock moves on by one microsecond, so that the timers stand still.
   * @param {number} number
   * @param {Shot} taken
   * @param {number} [millis] How long its messages move.
   * @param {(flight: Flight) => "leaves" | "arrives" | "lost" | false} [fateOf]
   */
  #draw(number, taken, millis, fateOf) {
    const shot = this.dress(taken);
    const { frame } = shot;
    const { now } = frame;
    const flights = flightsOf(shot).map(flight => {
      switch (fateOf?.(flight)) {
        case "leaves": return { ...flight, left: now, due: now + 1 / WAITING };
        case "arrives": return { ...flight, left: now - WAITING / (1 - WAITING), due: now + 1 };
        case "lost": return { ...flight, due: undefined, message: { ...flight.message, lostTo: "the network" } };
        default: return { ...flight, due: undefined };
      }
    });
    const timers = frame.play?.saved.setup.steered ? [] : frame.scenarios[0]?.time?.timers ?? [];
    this.at = number;
    this.shot = shot;
    this.publish(frame, frame.scenarios[0], { now, flights, timers, slow: millis && millis * 1000, horizon: millis });
  }
}
