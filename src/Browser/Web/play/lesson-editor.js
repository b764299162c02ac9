// The editor of a goal that is reached by changing a program. Run compiles the reader's text, and makes that a move.
import { button, make, put } from "../base/dom.js";
import { messageOf } from "../base/words.js";
import { createEditor } from "./editor.js";
import { Engine, Stopped } from "./engine.js";

/**
 * @typedef {(line: string, code?: {text: string, assembly: string}) => Promise<unknown>} Move
 * @typedef {{step: number, file: string, text: string, marked: number}} Task The text is the one that runs.
 */

const SECONDS_TO_COMPILE = 240;

export class LessonEditor {
  element = make("div", { class: "editing", hidden: "" });
  #place = make("div", { class: "editor" });
  #status = make("p", { role: "status" });
  #suggestion = make("span");
  #runner = button("Run", () => this.#run(), { class: "primary", title: "Ctrl+Enter" });
  #compiler = new Engine(["whole", "compiler", "exhibits", "akka-modules"], () => []);
  /** @type {ReturnType<typeof createEditor> | undefined} */
  #editor;
  /** @type {Task | undefined} */
  #task;
  #isWarm = false;
  #attempt;
  #move;

  /**
   * @param {Move} move
   * @param {import("./lesson-attempt.js").KeptAttempt} attempt It keeps what the reader types.
   */
  constructor(move, attempt) {
    this.#attempt = attempt;
    this.#move = move;
    put(this.element, this.#place, this.#status, make("div", { class: "buttons" }, this.#runner, this.#suggestion));
    this.#place.addEventListener("focusin", () => this.#warmUp());
  }

  /** @param {Task} [task] What the reader has typed stays, until another step or another text runs. */
  async show(task) {
    const before = this.#task;
    this.#task = task;
    this.element.hidden = !task;
    if (!task || (task.step === before?.step && task.text === before.text)) return;
    if (before?.step === task.step && this.#attempt.now.typed !== task.text) this.#attempt.clearText();
    put(this.#status);
    put(this.#suggestion);
    try {
      this.#editor ??= createEditor(this.#place, { onChange: text => this.#type(text), onRun: () => this.#run() });
      const editor = await this.#editor;
      if (task.text !== this.#task?.text) return;
      editor.forget();
      editor.show(task.file, this.#attempt.now.typed ?? task.text, false);
      requestAnimationFrame(() => requestAnimationFrame(() => editor.mark(task.marked ? [task.marked] : [])));
    } catch (error) {
      this.#editor = undefined;
      this.#complain(messageOf(error));
    }
  }

  /** @param {string} line If it is an edit, a button makes it. */
  suggest(line) {
    const [, wrong, right] = line.match(/^program edit "(.*)" "(.*)"$/) ?? [];
    const label = ["Replace ", make("code", {}, wrong), " with ", make("code", {}, right)];
    put(this.#suggestion, wrong && button(label, () => this.#move(line), { "data-line": line }));
  }

  close() {
    this.#compiler.stop();
  }

  /** @param {string} text */
  #type(text) {
    this.#attempt.type(text, this.#attempt.now.typed ?? this.#task?.text ?? "");
  }

  /** The first compilation is several times slower than later ones, so it runs while the reader types. */
  #warmUp() {
    if (this.#task && !this.#isWarm) this.#compile(this.#task.file, this.#task.text).catch(() => {});
    this.#isWarm = true;
  }

  /** @type {(file: string, text: string) => Promise<{assembly?: string, mistakes: import("./types.js").Mistake[]}>} */
  #compile(file, text) {
    return this.#compiler.ask({ do: "compile", kind: "program", files: { [file]: text }, originals: {} }, { seconds: SECONDS_TO_COMPILE });
  }

  /** @param {string} sentence */
  #complain(sentence) {
    put(this.#status, make("span", { class: "bad" }, sentence));
  }

  async #run() {
    const task = this.#task;
    if (!task || this.#runner.disabled) return;
    const text = this.#attempt.now.typed ?? task.text;
    this.#runner.disabled = true;
    put(this.#status, "Compiling… The first time takes the longest.");
    try {
      const { assembly, mistakes } = await this.#compile(task.file, text);
      if (task.step !== this.#task?.step) return;
      (await this.#editor)?.underline(mistakes);
      if (!assembly) return this.#complain(`Line ${mistakes[0].line}: ${mistakes[0].text}`);
      put(this.#status);
      await this.#move("program run", { text, assembly });
      if (task.step === this.#task?.step) put(this.#status, "Your version has run, and has not reached the goal.");
    } catch (error) {
      if (!(error instanceof Stopped)) this.#complain(messageOf(error));
    } finally {
      this.#runner.disabled = false;
    }
  }
}
