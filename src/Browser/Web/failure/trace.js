// The lines of a failure's trace, and the source of the one that is shown.
import { button, make, update } from "../base/dom.js";
import { timeOf } from "./failed-run.js";

/**
 * @typedef {import("./failed-run.js").FailedRun} FailedRun
 * @typedef {{name: string, lines: {number: number, text: string}[]}} SourceFile
 */

const LINES_AROUND = 6;

/** @type {(list: HTMLElement, item?: HTMLElement | null) => void} Unlike scrollIntoView, this leaves the report around it in place. */
function centre(list, item) {
  list.scrollTop = item ? item.offsetTop - (list.clientHeight - item.offsetHeight) / 2 : 0;
}

/** @param {FailedRun} run */
export function traceOf(run) {
  const lines = run.rows.map(({ at, text, isMishap, isMarked }, row) => button(
    [make("span", {}, timeOf(at)), make("span", {}, text, isMarked && make("b", {}, " (no return)"))],
    () => run.showRow(row), { class: (isMishap || isMarked) && "mishap" }));
  const list = make("div", { class: "trace scroll" }, lines);
  let shown = -1;
  run.frames.add(() => {
    if (shown === run.moment.row) return;
    shown = run.moment.row;
    for (const [row, line] of lines.entries()) line.ariaCurrent = String(row === shown);
    centre(list, lines[shown]);
  });
  return make("section", { "class": "panel", "aria-label": "Trace" }, list);
}

/** @type {(file: SourceFile, line: number, isCaller: boolean) => unknown} */
function excerptOf({ name, lines }, line, isCaller) {
  const near = lines.filter(({ number }) => Math.abs(number - line) <= LINES_AROUND);
  const indent = Math.min(...near.map(({ text }) => text.search(/\S/)).filter(column => column >= 0));
  return make("div", {}, make("h3", {}, isCaller && "Called from ", `${name}:${line}`), make("pre", {}, near.map(({ number, text }) =>
    make(number === line ? "mark" : "span", {}, `${String(number).padStart(4)}  ${text.slice(indent)}`))));
}

/** @type {(run: FailedRun, files: SourceFile[]) => HTMLElement} */
export function sourceOf(run, files) {
  const text = make("div", { "class": "source scroll", "tabindex": 0, "data-empty": "This step has no line of your source to show." });
  run.frames.add(() => {
    const row = run.rows[run.moment.row];
    const sources = row && (!run.step || run.step.line.at === row.at) ? row.sources : [];
    update(text, sources, () => sources.map(({ file, line }, depth) => files[file] && excerptOf(files[file], line, depth > 0)));
    centre(text, text.querySelector("mark"));
  });
  return make("section", { "class": "panel", "aria-label": "Source" }, text);
}
