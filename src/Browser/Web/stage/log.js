// An actor's log as a row of cells. All logs show the same indexes, so that one sees where they part.
import { make } from "../base/dom.js";
import { inkOf } from "./inks.js";

/**
 * @typedef {import("./view.js").Actor} Actor
 * @typedef {import("./view.js").Row} Row
 * @typedef {{indexes: number[], parting?: number, hasLabels: boolean}} LogWindow
 *   The indexes that all logs show, the first at which they conflict, and whether the cells have room for what they hold.
 */

const MAX_ENTRIES = 8;
const MIN_ENTRIES_WITH_LABELS = 3;
/** In pixels: a cell with a label, and what the actors and their messages need beside the logs. On a narrow stage they get a share. */
const LABELLED_CELL = 72;
const BESIDE_LOGS = 560;
const MAX_SHARE_BESIDE = 0.68;

/** @type {(log: Row, index: number) => import("./view.js").Cell | undefined} */
const entryOf = (log, index) => log.cells[index - (log.first ?? 1)];

/** @type {(shape: string, width: number) => number} The pixels that a log may take. In rows it has a line of its own. */
function roomFor(shape, width) {
  if (shape === "columns") return width - Math.min(BESIDE_LOGS, MAX_SHARE_BESIDE * width);
  return shape === "rows" ? width - LABELLED_CELL / 2 : 0;
}

/**
 * @param {Actor[]} actors
 * @param {string} shape How the actors are arranged.
 * @param {number} width Of the stage.
 * @returns {LogWindow} The newest entries, after the place where the logs part if that is older.
 */
export function logWindowOf(actors, shape, width) {
  const logs = actors.flatMap(actor => actor.log ?? []);
  const ends = logs.map(log => (log.first ?? 1) + log.cells.length - 1);
  const known = [...new Set(logs.flatMap(log => log.cells.map((_, i) => (log.first ?? 1) + i)))].sort((a, b) => a - b);
  const parting = known.find(index => new Set(logs.flatMap(log => entryOf(log, index)?.text || [])).size > 1);
  const room = Math.min(MAX_ENTRIES, Math.floor(roomFor(shape, width) / LABELLED_CELL));
  const hasLabels = logs.some(log => log.cells.every(cell => cell.label)) && room >= MIN_ENTRIES_WITH_LABELS;
  const length = hasLabels ? room : MAX_ENTRIES;
  const from = Math.max(1, Math.max(...ends) - length + 1);
  const newest = Array.from({ length }, (_, i) => from + i);
  const common = Math.max(1, Math.min(...ends, (parting ?? Infinity) - 1));
  return { indexes: common < from ? [common, common + 1, ...newest.slice(2)] : newest, parting, hasLabels };
}

/** @type {(entry: import("./view.js").Cell, hasLabels: boolean) => unknown} */
function textOf({ text, label }, hasLabels) {
  const [first, second] = (hasLabels && label ? label : text).split("\n");
  return [make("b", {}, first), second && make("small", {}, second)];
}

/**
 * @param {Row} log
 * @param {LogWindow} window
 */
export const logOf = (log, { indexes, parting, hasLabels }) =>
  make("span", { "class": hasLabels ? "log labelled" : "log", "data-part": "log" }, indexes.map((index, place) => {
    const entry = entryOf(log, index);
    const skips = index > indexes[place - 1] + 1;
    const kinds = [entry ? inkOf(entry.group ?? 0) : "absent", entry?.isPending && "pending", index === parting && "parting", skips && "skips"];
    const title = `entry ${index}${entry?.detail ? `: ${entry.detail}` : ""}`;
    return make("span", { "class": kinds.filter(Boolean).join(" "), "data-index": index, title },
      entry ? textOf(entry, hasLabels) : index < (log.first ?? 1) && "…");
  }));
