// Plays a run whose time the page owns. Quiet stretches pass quickly, and a message's way slowly.

/** A millisecond of the run takes this many of the reader's, but no wait takes more than MAX_WAIT_MS. */
const SLOW_MOTION = 700;
const MAX_WAIT_MS = 1100;
/** After this many steps that changed nothing, such as a round of heartbeats, time passes so much faster until one does. */
const ROUTINE_STEPS = 4;
const ROUTINE_SPEED = 5;
/** Akka.Cluster plays in real time. Its moments are half a second apart, and a hurry shows only every few. */
const AKKA_MOMENTS_IN_A_HURRY = 10;
const HURRY_SPEED = 100;
const STEERED_STEP_MS = 1000;
/** The stage moves on by itself for half a second after each tick. */
const TICK_MS = 300;

export class Playback {
  isPlaying = false;
  #stopsAtEnd = false;
  #speed = 1;
  #timer = 0;
  /** @type {((frame: import("./backend.js").Frame) => boolean) | undefined} Ends the hurry. */
  #hasArrived;
  #wasPlaying = false;
  /** @type {{now: number, slow?: number}} */
  #clock = { now: 0 };
  #clockSetAt = 0;
  #backend;

  /** @param {import("./backend.js").Backend} backend */
  constructor(backend) {
    this.#backend = backend;
  }

  /** The time of the run that the stage shows, in microseconds. */
  get now() {
    const { now, slow } = this.#clock;
    const passed = slow ? (performance.now() - this.#clockSetAt) * 1000 / slow : 0;
    return Math.floor(Math.min(now + passed, (this.#backend.frame?.play?.nextDue ?? Infinity) - 1));
  }

  /** Whether it plays a run in which nothing is due. That goes on as soon as the reader does something. */
  get isWaiting() {
    const play = this.#backend.frame?.play;
    return this.isPlaying && !play?.saved.setup.steered && play?.nextDue === undefined;
  }

  /** @param {number} factor */
  set speed(factor) {
    this.#speed = factor;
    this.#schedule();
  }

  /** @param {boolean} [onlyThisBranch] Whether it stops at the end of the branch, instead of going on from there. */
  play(onlyThisBranch = false) {
    this.isPlaying = true;
    this.#stopsAtEnd = onlyThisBranch;
    this.#schedule();
  }

  /** @param {(frame: import("./backend.js").Frame) => boolean} hasArrived Until then it plays as fast as it can, and then as before. */
  hurry(hasArrived) {
    if (!this.#hasArrived) this.#wasPlaying = this.isPlaying;
    this.#hasArrived = hasArrived;
    this.play();
  }

  pause() {
    this.isPlaying = false;
    this.#hasArrived = undefined;
    this.#schedule();
  }

  /** @param {Promise<unknown>} answer The stage stands still until it comes, which leaves the processor to an engine that is starting. */
  async standStillFor(answer) {
    clearTimeout(this.#timer);
    this.#clock = { now: Math.max(this.#clock.now, this.now) };
    this.#backend.ticks.tell(this.#clock);
    await answer.finally(() => this.#schedule());
  }

  /** @param {import("./backend.js").Frame} frame Publishes it, and goes on from there. */
  show(frame) {
    this.#clock = { now: frame.now };
    this.#backend.publish(frame);
    if (this.#hasArrived?.(frame)) {
      this.#hasArrived = undefined;
      this.isPlaying = this.#wasPlaying;
    }
    this.#schedule();
  }

  get #pace() {
    return this.#hasArrived ? HURRY_SPEED : this.#speed;
  }

  #schedule() {
    const { frame, scenario, ticks } = this.#backend;
    clearTimeout(this.#timer);
    if (!frame?.play) return;
    const { at, length, ending, nextDue, saved } = frame.play;
    if (at === length && (this.#stopsAtEnd || ending)) this.isPlaying = false;
    this.#clock = { now: Math.max(this.#clock.now, this.now) };
    this.#clockSetAt = performance.now();
    if (this.isPlaying && saved.setup.steered) {
      this.#timer = setTimeout(() => this.#next(), STEERED_STEP_MS / this.#speed);
    } else if (this.isPlaying && nextDue !== undefined) {
      const last = scenario?.time?.steps.slice(-ROUTINE_STEPS) ?? [];
      const isRoutine = last.length > 0 && last.every(({ turn }) => !turn.why && !turn.isAsked);
      const gap = Math.max(1, nextDue - frame.now);
      const slow = frame.akka ? 1 : Math.min(SLOW_MOTION, MAX_WAIT_MS * 1000 / gap);
      this.#clock.slow = slow / this.#pace / (isRoutine ? ROUTINE_SPEED : 1);
      const left = (nextDue - this.#clock.now) * this.#clock.slow / 1000;
      this.#timer = left > TICK_MS ? setTimeout(() => this.#schedule(), TICK_MS) : setTimeout(() => this.#next(), left);
    }
    ticks.tell(this.#clock);
  }

  async #next() {
    const before = this.#backend.frame?.play;
    const count = this.#backend.frame?.akka && this.#pace >= HURRY_SPEED ? AKKA_MOMENTS_IN_A_HURRY : undefined;
    const hasMoved = await this.#backend.tryTo({ do: "next", count });
    const after = this.#backend.frame?.play;
    if (after?.saved.setup.name === before?.saved.setup.name && (!hasMoved || after?.at === before?.at)) this.pause();
  }
}
