// The rows that an algorithm makes of its state, grouped by name so that nodes can be compared.
import { make } from "../base/dom.js";
import { inkOf } from "../stage/inks.js";

/** @typedef {Partial<import("./backend.js").Row> & Pick<import("./backend.js").Row, "cells"> & {node: string, life: string}} NodeRow */
/** @typedef {NodeRow["cells"][number]} Cell */

const COLUMNS = 12;
const MAX_BRIEF = 6;

/** @param {Cell} cell */
export const looksOf = cell => `${cell.group === undefined ? "" : inkOf(cell.group)}${cell.isPending ? " pending" : ""}`;

/** @type {(cell: Cell, title?: string, differs?: boolean) => Element} */
const boxOf = (cell, title, differs) => make("span", { class: `cell ${looksOf(cell)}${differs ? " differs" : ""}`, title }, cell.text);

/** @type {(row: NodeRow, cells: unknown) => unknown} */
function lineOf({ node, life, note }, cells) {
  const isStale = life !== "running";
  return [make("b", {}, node), make("div", { class: isStale ? "cells stale" : "cells" }, cells),
    make("span", { class: isStale ? "note dim" : "note" }, isStale ? `${life}, as last seen` : note)];
}

/** @type {(name: string, rows: NodeRow[]) => Element} Numbered cells, such as a log's, under each other. */
export function sequenceOf(name, rows) {
  /** @param {NodeRow} row */
  const lastOf = ({ first = 0, cells }) => first + cells.length - 1;
  const from = Math.max(Math.min(...rows.map(({ first = 0 }) => first)), Math.max(...rows.map(lastOf)) - COLUMNS + 1);
  const indexes = Array.from({ length: COLUMNS }, (_, i) => from + i);
  const every = from + COLUMNS < 100 ? 1 : 5;

  /** @param {NodeRow} row */
  function cellsOf(row) {
    if (row.cells.length > 0 && lastOf(row) < from) return make("span", { class: "behind cell pending dim" }, `← ends at ${lastOf(row)}`);
    return indexes.map(index => {
      const cell = row.cells[index - (row.first ?? 0)];
      return cell ? boxOf(cell, `${index}: ${cell.detail}`) : make("span");
    });
  }

  const ruler = make("div", { class: "cells hint" }, indexes.map(index => make("span", {}, index % every === 0 && index)));
  return make("div", { class: "group sequence" }, make("h3", {}, name), ruler, make("span"), rows.map(row => lineOf(row, cellsOf(row))));
}

/** @type {(name: string, rows: NodeRow[]) => Element} */
export function groupOf(name, rows) {
  const shouldAgree = rows.some(row => row.shouldAgree);
  const running = rows.filter(row => row.life === "running");
  /** @param {Cell} cell */
  const differs = cell => shouldAgree && !running.every(row => row.cells.some(other => other.text === cell.text));
  const [tone, agreement] = running.some(row => row.cells.some(differs)) ? ["warn", " ≠ differ"] : ["good", " = agree"];
  const isBrief = !shouldAgree && rows.every(({ cells, note }) => cells.length <= 1 && !note && (cells[0]?.text.length ?? 0) <= MAX_BRIEF);
  return make("div", { class: isBrief ? "group brief" : "group" },
    make("h3", {}, name, shouldAgree && rows.some(row => row.cells.length > 0) && make("span", { class: tone }, agreement)),
    rows.map(row => lineOf(row,
      row.cells.length > 0 ? row.cells.map(cell => boxOf(cell, cell.detail, differs(cell))) : make("span", { class: "dim" }, "none"))));
}
