// The recording of an application's failure. It lingers at each line of the trace, and hurries through the time between them.
import { shorten } from "../base/words.js";
import { Recording } from "../run/recording.js";
import { ReportRecord } from "./report-record.js";

/**
 * @typedef {import("../run/frames.js").Frame} Frame
 * @typedef {import("./report-record.js").Scene} Scene
 * @typedef {import("./report-record.js").Step} Step
 * @typedef {{at: number, text: string, isMishap: boolean, isMarked: boolean, isAction: boolean, scene: Scene,
 *   sources: {file: number, line: number}[]}} Row
 * @typedef {{frame: Frame, scene: Scene, row: number, isOfRow: boolean}} Moment With the last line so far, or -1.
 * @typedef {{frames: Frame[], scenes: Scene[], rows: Row[], messages: import("./report-record.js").Messages, opensOnActors: boolean}} Failure
 *   It has a scene for each frame.
 */

const MICROS_AT_ROW = 1_600_000;
const MICROS_BETWEEN = 150_000;

/** @type {(failure: Failure) => Moment[]} Lines from the start of the nodes get the first frame. */
function momentsOf({ frames, scenes, rows }) {
  /** @type {Moment[]} */
  const moments = [];
  let row = -1;
  for (const [place, frame] of frames.entries()) {
    const before = row;
    const until = frame === frames.at(-1) ? Infinity : frame.now;
    while (rows[row + 1]?.at <= until) moments.push({ frame, row: ++row, scene: rows[row].scene, isOfRow: true });
    if (row === before) moments.push({ frame, row, scene: scenes[place], isOfRow: false });
  }
  return moments;
}

/** @type {(moments: Moment[], rows: Row[]) => Frame[]} Their time is the reader's, while the cluster's part keeps that of the run. */
function framesOf(moments, rows) {
  const events = moments.flatMap(({ row, isOfRow }, at) =>
    isOfRow && !rows[row].isAction ? [{ at, kind: "fault", text: shorten(rows[row].text.trim(), 30) }] : []);
  const length = moments.length - 1;
  let nextDue = 0;
  return moments.map(({ frame, isOfRow }, at) => {
    const now = nextDue;
    nextDue += isOfRow ? MICROS_AT_ROW : MICROS_BETWEEN;
    const play = { at, length, name: timeOf(frame.now), nextDue, ending: at === length ? "The end" : undefined, saved: { setup: {} } };
    return /** @type {Frame} */ ({ ...frame, now, events, play });
  });
}

/** @param {number} micros */
export const timeOf = micros => `${(micros / 1e6).toFixed(2)} s`;

export class FailedRun extends Recording {
  canChangeLook = true;
  hasAkkasMessages = false;
  /** @type {Step | undefined} A step that the reader has gone to. It is shown in place of the moment before it, until the next move. */
  step;
  #moments;
  #record;
  /** @type {number | undefined} The stage turns from the cluster to the actors at this line. Undefined once the reader has chosen. */
  #firstRowOfActors;

  /** @param {Failure} failure */
  constructor(failure) {
    const { frames, rows, messages, opensOnActors } = failure;
    const moments = momentsOf(failure);
    super(framesOf(moments, rows));
    this.#moments = moments;
    this.#record = new ReportRecord(messages);
    this.rows = rows;
    this.hasCluster = Boolean(frames[0].akka?.nodes.some(node => node.view));
    if (opensOnActors) this.#firstRowOfActors = this.hasCluster ? rows.findIndex(row => row.isAction) : -1;
  }

  get moment() {
    return this.#moments[this.frame?.play?.at ?? 0];
  }

  /** @param {Frame} frame It gets the actors that the reader wants to see. */
  publish(frame) {
    const { row, scene } = this.#moments[frame.play?.at ?? 0];
    if (this.#firstRowOfActors !== undefined) this.actorsLook = row >= this.#firstRowOfActors ? {} : undefined;
    const actors = this.actorsLook && this.#record.frameOf(this.step?.scene ?? scene, this.actorsLook);
    const play = frame.play && this.step ? { ...frame.play, name: timeOf(this.step.line.at) } : frame.play;
    super.publish({ ...frame, play, akka: frame.akka && { ...frame.akka, actors } });
  }

  /** @param {import("../run/backend.js").ActorsLook | undefined} look */
  lookAtActors(look) {
    this.#firstRowOfActors = undefined;
    this.pause();
    return super.lookAtActors(look);
  }

  /** @type {(words: string, kind: string) => Promise<import("../run/frames.js").RecordLine[]>} */
  async searchRecord(words, kind) {
    return this.#record.search(words, kind);
  }

  /** @param {number} at */
  nameOf(at) {
    return timeOf(at);
  }

  /** @type {(row: number) => Promise<boolean>} */
  showRow(row) {
    this.pause();
    return this.tryTo({ do: "go", to: this.#moments.findIndex(moment => moment.row === row) });
  }

  /** @type {(move: import("../run/backend.js").Move) => Promise<boolean>} A step goes from one line of the trace to the next. */
  tryTo(move) {
    const { row, isOfRow, scene } = this.moment;
    const record = this.#record;
    switch (move.do) {
      case "step": return this.showRow(row + 1);
      case "back": return this.showRow(isOfRow && !this.step ? row - 1 : row);
      case "stay": return super.tryTo({ do: "go", to: this.frame?.play?.at ?? 0 });
      case "go-to-step": return this.#showStep(record.stepAt(Number(move.step)));
      case "go-in-trail": return this.#showStep(record.stepAt(record.trailOf(this.actorsLook?.follows)?.steps[Number(move.step)].place));
      case "next-message": return this.#showStep(record.haltAfter(this.step?.scene ?? scene));
      case "previous-message": return this.#showStep(record.haltBefore(this.step?.scene ?? scene));
      default:
        this.step = undefined;
        return super.tryTo(move);
    }
  }

  /** @param {Step | undefined} step */
  async #showStep(step) {
    if (!step) return false;
    this.step = step;
    this.#firstRowOfActors = undefined;
    const times = this.#moments.map(({ frame, row, isOfRow }) => isOfRow ? this.rows[row].at : frame.now);
    return super.tryTo({ do: "go", to: Math.max(0, times.filter(at => at <= step.line.at).length - 1) });
  }
}
