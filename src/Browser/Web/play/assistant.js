// The compiler's worker, and what it does while the reader types. It has one thread, and nothing can interrupt a request. So this file
// sends one small request at a time, and decides after each answer whether the next is still wanted. Run goes before completion and hover,
// and those go before the checks. When typing pauses, the checks look for errors, then for warnings, and then compile ahead for Run.
import { messageOf } from "../base/words.js";
import { Engine } from "./engine.js";
import { arePaths, isSource, MAX_LETTERS, PATH_RULE } from "./work.js";

/** @typedef {import("./work.js").Work} Work */
/** @typedef {import("./types.js").Mistake} Mistake */
/** @typedef {import("./types.js").Program} Program */
/** @typedef {{assembly?: string, mistakes: Mistake[], programs?: Program[]}} Compilation */
/** @typedef {{kind: Work["codeKind"], files: Record<string, string>, originals: Record<string, string>}} Text One version of a work. */

const SECONDS_TO_ANSWER = 240;
const MILLIS_BEFORE_CHECK = 350;
/** Compiling keeps the worker from completing for the longest, so it waits for a longer pause. */
const MILLIS_BEFORE_COMPILE = 900;
/** The run that has just been compiled gets the processor first. */
const MILLIS_AFTER_RUN = 3000;

/** @param {number} millis */
const pause = millis => new Promise(resolve => setTimeout(resolve, Math.max(0, millis)));

/** @param {Mistake} mistake */
const isError = mistake => !mistake.isWarning;

/** @param {Mistake} mistake */
const isOfAnalyzers = mistake => Boolean(mistake.id?.startsWith("AK"));

/** @type {(work: Work, files?: Record<string, string>) => Text} */
function textOf({ codeKind: kind, edits, originals, unlisted, files: edited }, files = edited) {
  if (Object.values(edits).join("").length > MAX_LETTERS) throw new Error("The page compiles at most 500,000 letters of your own.");
  if (!arePaths(Object.keys(files))) throw new Error(PATH_RULE);
  const changed = kind === "classic" ? Object.keys(edits).filter(path => isSource(path) && Object.hasOwn(files, path)) : [];
  return {
    kind,
    files: Object.fromEntries(Object.entries({ ...unlisted, ...files }).filter(([path]) => kind === "program" || isSource(path))),
    originals: Object.fromEntries(changed.map(path => [path, originals[path] ?? ""])),
  };
}

export class Assistant {
  /** @type {Mistake[]} */
  #mistakes = [];
  /** @type {Work | undefined} */
  #work;
  /** Counts the edits, runs and works. A check that was begun under another number is dropped. */
  #turn = 0;
  #editedAt = 0;
  #timer = 0;
  /** @type {Set<string>} The files that have been checked since they were last edited. */
  #checked = new Set();
  /** @type {Promise<unknown> | undefined} Ends when the worker has answered all that it was sent. */
  #busy;
  /** @type {Promise<void> | undefined} */
  #warming;
  /** @type {{key: string, answer: Promise<Compilation>} | undefined} */
  #compiled;
  /** It never runs the reader's code, so it stays warm whatever that does. */
  #engine;
  #panel;

  /**
   * @param {string[]} libraries The packs that the code refers to, beside .NET.
   * @param {{shownPath: () => string, showMistakes: (mistakes: Mistake[]) => void, showPrograms: (programs: Program[]) => void}} panel
   */
  constructor(libraries, panel) {
    this.#engine = new Engine(["whole", "compiler", ...libraries], () => []);
    this.#panel = panel;
  }

  /** Whether the compiler has been asked for, so that a question downloads nothing more. */
  get isStarted() {
    return Boolean(this.#warming ?? this.#compiled);
  }

  /** Of the packs that few programs need, those whose libraries some code has named. */
  get addedPacks() {
    return ["extras", "web", "tests"].filter(pack => this.#engine.packs.has(pack));
  }

  /** @param {Work} work */
  setWork(work) {
    this.#work = work;
    this.#mistakes = [];
    this.#checked.clear();
    this.#dropChecks();
  }

  /** Starts the worker and takes it through its first compilation, which is several times slower than later ones. */
  warmUp() {
    this.#warming ??= this.#compileFirst().catch(() => {
      this.#warming = undefined; // The next check or Run meets the same error, and shows it.
    });
    return this.#warming;
  }

  changed() {
    const files = this.#work?.files ?? {};
    this.#editedAt = performance.now();
    this.#checked.delete(this.#panel.shownPath());
    if (this.#mistakes.some(({ file }) => !Object.hasOwn(files, file))) this.#replace(({ file }) => !Object.hasOwn(files, file), []);
    this.warmUp();
    this.#checkIn(MILLIS_BEFORE_CHECK);
  }

  /** @type {(work: Work) => Promise<string | undefined>} For Run. It gives the assembly, and shows the mistakes. */
  async compile(work) {
    const turn = this.#dropChecks();
    const compilation = await this.#compile(textOf(work));
    const { assembly } = compilation;
    if (turn !== this.#turn) return assembly;
    this.#showCompiled(compilation);
    if (assembly && work.isChanged && !this.#checked.has(this.#panel.shownPath())) this.#checkIn(MILLIS_AFTER_RUN);
    return assembly;
  }

  /** @type {import("./editor-help.js").Ask} */
  async ask(question, isWanted) {
    const work = this.#work;
    if (!work) return;
    const text = textOf(work);
    await this.warmUp();
    return await this.#sendWhenIdle({ ...text, ...question }, () => work === this.#work && isWanted());
  }

  #dropChecks() {
    clearTimeout(this.#timer);
    return ++this.#turn;
  }

  /** @param {number} millis */
  #checkIn(millis) {
    const turn = this.#dropChecks();
    const isCurrent = () => turn === this.#turn;
    /** @param {unknown} error */
    const show = error => this.#replace(isError, [{ file: "", line: 1, column: 1, endLine: 1, endColumn: 1, text: messageOf(error) }]);
    this.#timer = setTimeout(() => this.#check(isCurrent).catch(error => isCurrent() && show(error)), millis);
  }

  /** Text that is being typed seldom compiles, and an error would end the compilation before its slow half. The originals stand in for it. */
  async #compileFirst() {
    await this.#send({ do: "use" });
    const work = this.#work;
    // A classic can have thousands of lines, and its first errors would wait for all of them.
    if (!work || this.#compiled || work.folder.kind === "classic") return;
    const text = textOf(work, this.#editedAt > 0 && work.hasOriginals ? work.originals : work.files);
    await this.#compile(text).catch(() => {}); // A second attempt would fare no better.
  }

  /** @param {() => boolean} isCurrent */
  async #check(isCurrent) {
    await this.#warming;
    const work = this.#work;
    if (!work || !isCurrent()) return;
    const text = textOf(work);
    const shown = this.#panel.shownPath();
    if (await this.#checkFile(text, shown, isCurrent)) {
      await pause(this.#editedAt + MILLIS_BEFORE_COMPILE - performance.now());
      while (this.#busy) await this.#busy;
      if (!isCurrent()) return;
      const compilation = await this.#compile(text);
      if (!isCurrent()) return;
      this.#showCompiled(compilation);
      if (!compilation.assembly) return;
    }
    const unchecked = Object.keys(work.edits).filter(path => !this.#checked.has(path));
    for (const path of new Set([...this.#mistakes.map(({ file }) => file), ...unchecked])) {
      if (path !== shown && isCurrent()) await this.#checkFile(text, path, isCurrent);
    }
  }

  /** @type {(text: Text, file: string, isCurrent: () => boolean) => Promise<boolean>} Whether it is worth compiling. */
  async #checkFile(text, file, isCurrent) {
    if (!isSource(file) || !Object.hasOwn(text.files, file)) return true;
    await pause(0); // A question that waits for the worker goes first.
    const { mistakes = [], mayLackLibrary } = await this.#sendWhenIdle({ ...text, do: "diagnose", file }, isCurrent) ?? {};
    if (!isCurrent()) return false;
    this.#replace(old => old.file === file && !isOfAnalyzers(old) && Boolean(old.id ?? isError(old)), mistakes);
    if (text.kind === "program") {
      await pause(0);
      const analyzed = await this.#sendWhenIdle({ ...text, do: "analyze", file }, isCurrent);
      if (!isCurrent()) return false;
      this.#replace(old => old.file === file && isOfAnalyzers(old), analyzed.mistakes ?? []);
    }
    this.#checked.add(file);
    return !mistakes.some(isError) || (mayLackLibrary && text.kind === "program");
  }

  /** @param {Compilation} compilation It finds the errors of all files, and no warnings but the lab's own. */
  #showCompiled({ mistakes, programs = [] }) {
    this.#panel.showPrograms(programs);
    this.#replace(old => isError(old) || !old.id, mistakes);
  }

  /** @type {(isOutdated: (mistake: Mistake) => boolean, found: Mistake[]) => void} */
  #replace(isOutdated, found) {
    this.#mistakes = [...this.#mistakes.filter(old => !isOutdated(old)), ...found];
    this.#panel.showMistakes(this.#mistakes);
  }

  /** @param {Text} text If it is the one that was compiled last, or is being compiled, the worker is not asked again. */
  #compile(text) {
    const key = JSON.stringify(text);
    if (this.#compiled?.key === key) return this.#compiled.answer;
    const answer = this.#send({ ...text, do: "compile" });
    this.#compiled = { key, answer };
    answer.catch(() => {
      if (this.#compiled?.answer === answer) this.#compiled = undefined;
    });
    return answer;
  }

  /** @type {(request: import("./engine.js").Request, isWanted: () => boolean) => ReturnType<Engine["ask"]>} */
  async #sendWhenIdle(request, isWanted) {
    while (this.#busy) await this.#busy;
    return isWanted() ? await this.#send(request) : undefined;
  }

  /** @param {import("./engine.js").Request} request */
  #send(request) {
    const answer = this.#engine.ask(request, { seconds: SECONDS_TO_ANSWER });
    const busy = answer.catch(() => {}).then(() => {
      if (this.#busy === busy) this.#busy = undefined;
    });
    this.#busy = busy;
    return answer;
  }
}
