// The source beside the picture: it marks the lines that just ran, and compiles, runs, checks and grades the reader's version.
import { button, make, openSheet, put, say } from "../live/dom.js";
import { part } from "../live/held.js";
import { askAndShow, checker, forgetAnswer, setToWork } from "./checker.js";
import { createEditor } from "./editor.js";
import { Engine, Stopped } from "./engine.js";
import { onFrame, open, player, session, useCode } from "./session.js";
import { index, tell } from "./site.js";
import { pause, play } from "./transport.js";

/** @typedef {import("./work.js").Work} Work */
/** @typedef {import("./types.js").Mistake} Mistake */

const SECONDS_TO_COMPILE = 240;
const MAX_LETTERS = 500_000;

/** It never runs the reader's code, so it stays warm whatever that does. */
const compiler = new Engine(["whole", "compiler"], () => []);
const chooser = /** @type {HTMLSelectElement} */ (part("file"));
/** @type {ReturnType<typeof createEditor> | undefined} */
let loadingEditor;
/** @type {Awaited<ReturnType<typeof createEditor>> | undefined} */
let editor;
/** @type {Work | undefined} */
let work;
/** @type {import("./types.js").Saved | undefined} The run that the reader's code will take, when it next runs. */
let nextRun;
/** @type {Record<string, string>} The changed files that the engine runs. Only files like those can be marked. */
let running = {};
/** @type {Mistake[]} */
let mistakes = [];
let followsRun = true;

/** @param {string} path */
const isSource = path => path.endsWith(".cs");

/** @param {unknown[]} parts */
const status = (...parts) => put(part("code-status"), parts);

export const isCodeShown = () => !part("code").hidden;

export const runsWhatIsShown = () => JSON.stringify(running) === JSON.stringify(work?.edits ?? {});

/** The steps of a link belong to the code that runs. If nothing does, it gets the text in the editor. */
export function codeToShare() {
  if (!work || (session.frame && !session.compiled)) return {};
  const edits = session.frame ? running : work.edits;
  return { folder: work.folder, edits: Object.keys(edits).length > 0 ? edits : undefined };
}

/** A verdict must not pass for one on a text that has not run. */
function showWhoseRun() {
  const whose = Object.keys(running).length > 0 ? "an earlier version of your code" : "the lab's version";
  say(part("whose"), runsWhatIsShown() ? "" : `This run and its verdict are of ${whose}. Your changes run when you press Run, under Code.`);
}

/**
 * @param {Work} next
 * @param {import("./types.js").Saved} [saved]
 */
export function setWork(next, saved) {
  [work, nextRun, running, mistakes, followsRun] = [next, saved, {}, [], true];
  editor?.forget();
  put(chooser);
  put(part("results"));
  status();
  for (const id of ["run-code", "check-code", "reset-code"]) part(id).hidden = next.folder.kind === "model";
  part("grade-code").hidden = next.folder.kind !== "exercise";
}

/** @param {boolean} isShown */
export async function showCode(isShown) {
  part("code").hidden = !isShown;
  part("open-code").setAttribute("aria-current", String(isShown));
  const shown = work;
  if (!isShown || !shown) return;
  try {
    loadingEditor ??= createEditor(part("editor"), { onChange, onRun: () => runCode() });
    [editor] = await Promise.all([loadingEditor, shown.load()]);
  } catch (error) {
    loadingEditor = editor ? loadingEditor : undefined;
    return tell(error);
  }
  if (shown !== work || chooser.length > 0) return;
  const paths = Object.keys(shown.files);
  const role = index.algorithms.find(one => one.name === shown.folder.name)?.role;
  put(chooser, paths.map(path => make("option", { value: path }, path.slice(path.indexOf("/") + 1))));
  showFile(Object.keys(shown.edits)[0] ?? paths.find(path => path.endsWith(`/${role}.cs`)) ?? paths.find(isSource) ?? paths[0]);
  if (shown.isChanged) status("This code has changes. They run when you press Run.");
  else if (shown.folder.kind === "exercise") status("The task is in README.md, in the list of files. Grade judges your solution.");
  else markLines();
}

/** @param {string} type The class of a role. */
export async function showSourceOf(type) {
  await showCode(true);
  const declaration = new RegExp(`class ${type.replace(/\W/g, "")}[(<]`);
  const files = Object.entries(work?.files ?? {});
  const [path] = files.find(([name]) => name.endsWith(`/${type}.cs`)) ?? files.find(([, text]) => declaration.test(text)) ?? [];
  if (!path) return status(`${type} is shared by several algorithms, so it is not among these files.`);
  followsRun = false;
  showFile(path);
}

/** @param {string} path */
function showFile(path) {
  if (!work) return;
  chooser.value = path;
  editor?.show(path, work.files[path], work.folder.kind === "model" || !isSource(path));
  editor?.underline(mistakes.filter(mistake => mistake.file === path));
}

/** @param {string} text */
function onChange(text) {
  followsRun = false;
  work?.change(chooser.value, text);
  editor?.mark([]);
  forgetAnswer();
  if (mistakes.length === 0) put(part("results"));
  showWhoseRun();
  status("Changed. Press Run or Ctrl+Enter to try it.");
  compiler.ask({ do: "use" }).catch(tell);
}

function markLines() {
  if (!editor || !work || !isCodeShown() || chooser.length === 0) return;
  const { edits, originals } = work;
  const lines = (session.frame?.play.lines ?? []).filter(({ file }) => file in originals && edits[file] === running[file]);
  /** @param {string} path */
  const linesOf = path => lines.filter(line => line.file === path).map(line => line.number);
  const [busiest] = lines.map(line => line.file).sort((one, other) => linesOf(other).length - linesOf(one).length);
  if (followsRun && busiest && busiest !== chooser.value && !editor.isInUse()) showFile(busiest);
  editor.mark(linesOf(chooser.value));
}

/** @param {Mistake} mistake */
function goTo({ file, line, column }) {
  if (!work?.files[file]) return;
  showFile(file);
  editor?.goTo(line, column);
}

/**
 * @param {Work} source
 * @returns {Promise<import("./types.js").Compiled | undefined>} Nothing if it has mistakes, which are shown.
 */
async function compile(source) {
  const { folder: { kind, name }, files: all, edits } = source;
  const files = Object.fromEntries(Object.entries(all).filter(([path]) => isSource(path)));
  if (Object.values(edits).join("").length > MAX_LETTERS) throw new Error("The page compiles at most 500,000 letters of your own.");
  status("Compiling… The first time takes the longest.");
  const originals = Object.fromEntries(Object.keys(edits).filter(path => path in files).map(path => [path, source.originals[path] ?? ""]));
  const answer = await compiler.ask({ do: "compile", kind, files, originals }, { seconds: SECONDS_TO_COMPILE });
  if (source !== work) return;
  mistakes = answer.mistakes;
  showFile(chooser.value);
  put(part("results"), mistakes.map(mistake => make("li", {},
    button(`${mistake.file.split("/").pop()}:${mistake.line}`, () => goTo(mistake)), " ", make("span", { class: "bad" }, mistake.text))));
  status(answer.assembly ? "" : make("b", { class: "bad" }, "It does not compile."));
  return answer.assembly && { kind, assembly: answer.assembly, task: kind === "exercise" ? name : undefined };
}

/**
 * Compiles the code, and takes the steps of the open run again with it.
 * @param {boolean} [checks] Whether the checker is then asked, from the start.
 * @returns {Promise<boolean>} Whether it runs.
 */
export async function runCode(checks = false) {
  const source = work;
  if (!source || source.folder.kind === "model") return false;
  const edits = { ...source.edits };
  const isOriginal = source.folder.kind === "classic" && !source.isChanged;
  nextRun = session.frame?.play.saved ?? nextRun;
  pause();
  tell();
  try {
    const compiled = isOriginal ? undefined : await compile(source);
    if (source !== work || (!compiled && !isOriginal)) return false;
    if (compiled?.task) player.packs.add("exhibits");
    const { scenarios, models } = await useCode(compiled);
    const names = [...scenarios, ...models];
    const keeps = nextRun && (source.folder.kind === "classic" || names.includes(nextRun.setup.name));
    const saved = keeps && nextRun ? nextRun : { setup: { name: names[0], steered: scenarios.length === 0 } };
    running = edits;
    if (compiled) session.puzzle = undefined;
    if (!await open(checks ? { setup: { ...saved.setup, steered: true, file: undefined, origin: undefined } } : saved)) return false;
    if (!runsWhatIsShown()) {
      status("It was changed while it compiled. Press Run again.");
      return false;
    }
    status(isOriginal ? "The lab's own version runs." : "Your version runs.");
    if (checks) await askAndShow({});
    else if (!saved.setup.steered) play();
    return true;
  } catch (error) {
    if (!(error instanceof Stopped)) status(make("b", { class: "bad" }, /** @type {Error} */ (error).message));
    return false;
  }
}

/** Each part requires the first, or a solution that does nothing would pass for safe. */
async function grade() {
  if (!await runCode()) return;
  pause();
  try {
    for (let number = 0; ; number++) {
      status(`Grading part ${number + 1}… `, button("Stop", () => checker.stop()));
      /** @type {{name?: string, summary: string, holds?: boolean, sentence: string, story: string[]}} */
      const { name, summary, holds, sentence, story } = await setToWork({ do: "grade", part: number });
      if (!name) return status("The last part runs on real processes: lab grade does that.");
      const [sign, tone] = holds === undefined ? ["?", "warn"] : holds ? ["✓", "good"] : ["✗", "bad"];
      part("results").append(make("li", {}, make("b", { class: tone }, `${sign} ${name}`), ` (${summary}) ${sentence}`,
        story.length > 0 && make("details", {}, make("summary", {}, "The steps"), make("pre", {}, story.join("\n")))));
      if (number === 0 && !holds) return status("The other parts are graded when this one holds.");
    }
  } catch (error) {
    if (runsWhatIsShown()) status(make("b", { class: "warn" }, `${/** @type {Error} */ (error).message} The remaining parts are undecided.`));
  }
}

function confirmReset() {
  const sheet = /** @type {HTMLDialogElement} */ (part("sheet"));
  async function reset() {
    sheet.close();
    if (!work) return;
    work.reset();
    setWork(work, nextRun);
    await showCode(true);
    await runCode();
  }
  openSheet("Discard your changes?", make("p", {}, "All files of this algorithm become the lab's again. This cannot be undone."),
    make("div", { class: "buttons" }, button("Keep them", () => sheet.close()), button("Discard them", reset, { class: "bad" })));
}

onFrame(markLines);
onFrame(showWhoseRun);
chooser.addEventListener("change", () => {
  followsRun = false;
  showFile(chooser.value);
  markLines();
});
part("run-code").addEventListener("click", () => runCode());
part("check-code").addEventListener("click", () => runCode(true));
part("grade-code").addEventListener("click", grade);
part("reset-code").addEventListener("click", confirmReset);
