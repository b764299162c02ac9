// The file that a lesson's level shows beside its stage. It marks the line that the step names, or else the handler that has just run.
import { make, put, say, update } from "../base/dom.js";
import { messageOf } from "../base/words.js";
import { LessonEditor } from "./lesson-editor.js";
import { loadJson } from "./site.js";

/** @typedef {import("../run/lesson-view.js").Lesson} Lesson */

const KEYWORDS = "and|async|await|bool|break|case|catch|class|const|else|false|for|foreach|if|in|init|int|internal|is|long|namespace|new|not|"
  + "null|object|or|override|private|protected|public|readonly|record|return|sealed|static|string|switch|this|throw|true|try|using|var|void|"
  + "when|while|with";
const TOKEN = new RegExp(String.raw`(//.*|^#:.*)|("(?:\\.|[^"\\])*")|\b(${KEYWORDS})\b`);
/** The class of each part that a split at TOKEN gives, in turn. */
const CLASSES = ["", "remark", "text", "keyword"];

/** @param {string} line */
const coloured = line => line.split(TOKEN).map((part, place) => {
  const kind = CLASSES[place % CLASSES.length];
  return part && kind ? make("span", { class: kind }, part) : part;
});

/** @param {string} line A line that is too long continues under its own beginning. */
function rowOf(line) {
  const row = make("li", {}, coloured(line.trimStart()));
  row.style.setProperty("--indent", `${(line.length - line.trimStart().length) / 2}ch`);
  return row;
}

/** @type {(words: string, lines: string[]) => number} From 1; 0 for none. A line of code with whole words wins over any other. */
function numberOf(words, lines) {
  const whole = new RegExp(words.replace(/[^\w ]/g, "\\$&").replace(/^\w/, "\\b$&").replace(/\w$/, "$&\\b"));
  return lines.findIndex(line => whole.test(line.split("//")[0])) + 1 || lines.findIndex(line => line.includes(words)) + 1;
}

export class LessonCode {
  element = make("section", { "class": "panel lesson-code", "aria-label": "Code", "data-part": "code", "hidden": "" });
  #title = make("h2");
  #lines = make("ol", { class: "scroll", tabindex: 0 });
  /** @type {Lesson | undefined} */
  #lesson;
  #editor;
  #backend;
  #files;

  /**
   * @param {import("../run/shots.js").ShotBackend} backend
   * @param {Record<string, string> | undefined} files The lesson's own programs. Without them, it shows the files of the bank.
   * @param {import("./lesson-editor.js").Move} move
   * @param {import("./lesson-attempt.js").KeptAttempt} attempt
   */
  constructor(backend, files, move, attempt) {
    this.#backend = backend;
    this.#files = files;
    this.#editor = new LessonEditor(move, attempt);
    put(this.element, this.#title, this.#lines, this.#editor.element);
    backend.frames.add(() => this.#draw());
  }

  /** @param {Lesson} lesson */
  async show(lesson) {
    this.#lesson = lesson;
    this.element.hidden = !lesson.code || lesson.phase === "finished";
    if (this.element.hidden) return;
    try {
      this.#files ??= Object.fromEntries(
        Object.entries(await loadJson("sources/bank.program.json")).map(([path, text]) => [path.replace("App/", ""), text]));
      this.#draw();
    } catch (error) {
      say(this.#title, messageOf(error));
    }
  }

  /** @param {string} line The move that a hint has marked. */
  suggest(line) {
    this.#editor.suggest(line);
  }

  /** Another attempt has begun, which has its own text. */
  forget() {
    this.#editor.show(undefined);
  }

  close() {
    this.#editor.close();
  }

  #draw() {
    const { code, goal, phase, number } = this.#lesson ?? {};
    if (!code || !this.#files) return;
    const [file, ...words] = code.split(" ");
    const { saved, lines: ran = [] } = this.#backend.frame?.play ?? {};
    /** @type {{file?: string, text?: string}} */
    const edited = Reflect.get(saved?.setup ?? {}, "edited") ?? {};
    const text = (edited.file === file ? edited.text : this.#files[file]) ?? `// There is no file called ${file}.`;
    const lines = text.trimEnd().split("\n");
    const named = words.length > 0 ? numberOf(words.join(" "), lines) : 0;
    const marked = named || ran.find(line => line.file.split(/[/\\]/).pop() === file)?.number || 0;
    const isEditable = phase === "goal" && Boolean(goal?.allowed.includes("program edit"));
    say(this.#title, file);
    this.#lines.hidden = isEditable;
    this.#editor.show(isEditable ? { step: number ?? 0, file, text, marked } : undefined);
    update(this.#lines, text, () => {
      this.#lines.scrollTop = 0;
      return lines.map(rowOf);
    });
    if (!marked && this.#lines.scrollTop === 0) this.#scrollTo(lines.findIndex(line => /\bclass /.test(line)), 0);
    this.#mark(marked);
  }

  /** @param {number} number From 1; 0 for none. */
  #mark(number) {
    const list = this.#lines;
    const row = /** @type {HTMLElement | undefined} */ (list.children[number - 1]);
    if (row?.ariaCurrent && list.scrollTop > 0) return; // The reader may have scrolled elsewhere.
    list.querySelector("[aria-current]")?.removeAttribute("aria-current");
    if (!row) return;
    row.ariaCurrent = "true";
    this.#scrollTo(number - 1, 1 / 3);
  }

  /** @type {(place: number, share: number) => void} The share is how far down the pane that line ends up. */
  #scrollTo(place, share) {
    const list = this.#lines;
    requestAnimationFrame(() => {
      const row = /** @type {HTMLElement | undefined} */ (list.children[place]);
      list.scrollTo({ top: (row?.offsetTop ?? 0) - share * list.clientHeight });
    });
  }
}
