// The rows that an algorithm makes of its state, grouped by name so that nodes can be compared.
import { $, groupClass, make, say, update } from "./dom.js";
import { showFigures } from "./figure.js";
import { lab, lifeOf } from "./lab.js";
import { tree } from "./tree.js";

const COLUMNS = 16;

export function showState() {
  showFigures($("idea"), lab.scenario?.figures ?? [], "State");
  const parts = (lab.scenario?.parts ?? []).map(({ node, rows, trouble }) => ({ node, rows, trouble, life: lifeOf(node) }));
  say($("summary"), lab.scenario?.summary ?? "No scenario is running. Start one under Scenarios.");
  const setting = lab.scenario?.traits?.setting;
  update($("setting"), setting, () => setting && make("b", { class: setting.tone }, setting.text));
  say($("legend"), lab.scenario?.legend ?? "");
  update($("rows"), parts, () => [
    [...new Set(parts.flatMap(part => part.rows.map(row => row.name)))].map(name => group(name, parts)),
    parts.filter(part => part.trouble).map(part => make("p", { class: "bad" },
      lab.frame.isProgram ? `⚠ ${part.trouble}` : `⚠ A role on ${part.node} failed: ${part.trouble}`))]);
}

function group(name, parts) {
  const all = parts.map(({ node, life, rows }) => ({ node, life, cells: [], ...rows.find(row => row.name === name) }));
  const shouldAgree = all.some(row => row.shouldAgree), rows = all.filter(row => shouldAgree || row.name);
  if (rows.some(row => row.cells.some(cell => cell.place))) return tree(name, rows);
  if (rows.every(row => row.first !== undefined)) return sequence(name, rows);

  const running = rows.filter(row => row.life === "running");
  const differs = cell => shouldAgree && !running.every(row => row.cells.some(other => other.text === cell.text));
  const isApart = running.some(row => row.cells.some(differs));
  const isBrief = rows.every(row => row.cells.length <= 1 && !row.note && (row.cells[0]?.text.length ?? 0) <= 6) && !shouldAgree;
  return make("div", { class: isBrief ? "group brief" : "group" },
    make("h3", {}, name, shouldAgree && rows.some(row => row.cells.length) && make("span", { class: isApart ? "warn" : "good" }, isApart ? " ≠ differ" : " = agree")),
    rows.map(row => line(row, row.cells.length ? row.cells.map(cell => box(cell, cell.detail, differs(cell))) : make("span", { class: "dim" }, "none"))));
}

function sequence(name, rows) {
  const lastOf = row => row.first + row.cells.length - 1;
  const from = Math.max(Math.min(...rows.map(row => row.first)), Math.max(...rows.map(lastOf)) - COLUMNS + 1);
  const indexes = Array.from({ length: COLUMNS }, (_, i) => from + i), every = from + COLUMNS < 100 ? 1 : 5;
  const cellsOf = row => row.cells.length && lastOf(row) < from
    ? make("span", { class: "behind cell pending dim" }, `\u00a0← ends at ${lastOf(row)}`)
    : indexes.map(index => [index, row.cells[index - row.first]]).map(([index, cell]) => cell ? box(cell, `${index}: ${cell.detail}`) : make("span"));
  return make("div", { class: "group sequence" },
    make("h3", {}, name), make("div", { class: "cells hint" }, indexes.map(index => make("span", {}, index % every ? "" : index))), make("span"),
    rows.map(row => line(row, cellsOf(row))));
}

function line(row, cells) {
  const isStale = row.life !== "running";
  return [make("b", {}, row.node), make("div", { class: isStale ? "cells stale" : "cells" }, cells),
    make("span", { class: isStale ? "note dim" : "note" }, isStale ? `${row.life}, as last seen` : row.note)];
}

const box = (cell, title, differs) => make("span", {
  class: ["cell", cell.group !== undefined && groupClass(cell.group), cell.isPending && "pending", differs && "differs"].filter(Boolean).join(" "), title,
}, cell.text);
