// What a command prints, as elements.
import { make } from "../base/dom.js";
import { number, shorten } from "../base/words.js";

/** @typedef {import("./backend.js").Cell} Cell */

const MAX_TEXT = 2000;

/** @param {Cell} cell */
export const textOf = cell => typeof cell === "string" ? cell : cell.text;

/** @type {(tag: "span" | "p" | "code" | "td", cell: Cell) => HTMLElement} */
function cellOf(tag, cell) {
  const text = textOf(cell);
  return make(tag, { class: typeof cell === "object" && cell.tone },
    shorten(text, MAX_TEXT), text.length > MAX_TEXT && ` (${number(text.length)} characters in all)`);
}

/** @param {import("./backend.js").Output} output */
export function elementsOf({ line, table, data, error }) {
  if (line !== undefined) return [make("p", {}, [line].flat().map(cell => cellOf("span", cell)))];
  if (error) return [cellOf("p", { text: `✗ ${error}`, tone: "bad" })];
  if (data) return [cellOf("code", JSON.stringify(data))];
  if (!table) return [];
  return [make("div", { "class": "wide", "tabindex": 0, "role": "group", "aria-label": "Table" }, make("table", {},
    table.title && make("caption", {}, table.title),
    make("tr", {}, table.columns.map(column => make("th", {}, column.name))),
    table.rows.map(row => make("tr", {}, row.map(cell => cellOf("td", cell))))))];
}
