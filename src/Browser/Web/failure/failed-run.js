// The recording of an application's failure. It lingers at each line of the trace, and hurries through the time between them.
import { shorten } from "../base/words.js";
import { Recording } from "../run/recording.js";

/**
 * @typedef {import("../run/frames.js").Frame} Frame
 * @typedef {{actors: import("../run/frames.js").ShownActor[], hops: import("../run/frames.js").ShownHop[], acting?: number}} Scene
 * @typedef {{at: number, text: string, isMishap: boolean, isMarked: boolean, scene?: Scene, sources: {file: number, line: number}[]}} Row
 * @typedef {{frame: Frame, row: number, isOfRow: boolean}} Moment With the last line so far, or -1.
 */

const MICROS_AT_ROW = 1_600_000;
const MICROS_BETWEEN = 150_000;

/** @type {(frames: Frame[], rows: Row[]) => Moment[]} Lines from the start of the nodes get the first frame. */
function momentsOf(frames, rows) {
  /** @type {Moment[]} */
  const moments = [];
  let row = -1;
  for (const frame of frames) {
    const before = row;
    const until = frame === frames.at(-1) ? Infinity : frame.now;
    while (rows[row + 1]?.at <= until) moments.push({ frame, row: ++row, isOfRow: true });
    if (row === before) moments.push({ frame, row, isOfRow: false });
  }
  return moments;
}

/** @type {(moments: Moment[], rows: Row[]) => Frame[]} Their time is the reader's, while the cluster's part keeps that of the run. */
function framesOf(moments, rows) {
  const events = moments.flatMap(({ row, isOfRow }, at) =>
    isOfRow && !rows[row].scene?.acting ? [{ at, kind: "fault", text: shorten(rows[row].text.trim(), 30) }] : []);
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
  #moments;

  /**
   * @param {Frame[]} frames
   * @param {Row[]} rows
   */
  constructor(frames, rows) {
    const moments = momentsOf(frames, rows);
    super(framesOf(moments, rows));
    this.#moments = moments;
    this.rows = rows;
  }

  get moment() {
    return this.#moments[this.frame?.play?.at ?? 0];
  }

  /** @param {number} at */
  nameOf(at) {
    return timeOf(at);
  }

  /** @param {number} row */
  showRow(row) {
    this.pause();
    return super.tryTo({ do: "go", to: this.#moments.findIndex(moment => moment.row === row) });
  }

  /** @param {import("../run/backend.js").Move} move A step goes from one line of the trace to the next. */
  tryTo(move) {
    const { row, isOfRow } = this.moment;
    if (move.do === "step") return this.showRow(row + 1);
    if (move.do === "back") return this.showRow(isOfRow ? row - 1 : row);
    return super.tryTo(move);
  }
}
