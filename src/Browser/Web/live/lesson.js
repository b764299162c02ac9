// <lab-lesson> shows the lesson that the lab holds, and sends the commands of the palette "lesson", as the prompt does.
import { offer, openSheet } from "../base/dialogs.js";
import { button, make, put } from "../base/dom.js";
import { readText } from "../base/text.js";
import { messageOf } from "../base/words.js";
import { LessonStage } from "../run/lesson-stage.js";
import { spotlight } from "../run/spotlight.js";
import { showLesson } from "./lesson-panel.js";

/**
 * @typedef {{name: string, title: string, whyNot: string | null}} Offer
 * @typedef {{version: number, lesson?: import("../run/lesson-view.js").Lesson, lessons: Offer[]}} State
 * @typedef {Record<string, string>} Values
 */

const OPEN_POLL_MS = 500;
const CLOSED_POLL_MS = 2000;
const MAX_FILE_BYTES = 64 * 1024;

export class LabLesson extends HTMLElement {
  opener = button("Lessons", () => this.#openList(), { "aria-keyshortcuts": "e", "hidden": "" });
  /** @type {State | undefined} */
  #state;
  /** @type {AbortController | undefined} */
  #running;
  /** For the steps that run in the checker. It is shown instead of the nodes. */
  #stage = new LessonStage(number => this.#shotAt(number));
  #asksHint = false;
  #lab;

  /** @param {import("./lab-backend.js").LabBackend} lab */
  constructor(lab) {
    super();
    this.#lab = lab;
    this.className = "lesson panel";
    this.hidden = true;
    this.#stage.backend.move = move => this.#send("move", { move });
  }

  /** The prompt and other pages move the lesson too, and so does a command of the step that the student gives by hand. */
  async connectedCallback() {
    while (this.isConnected) {
      if (this.#lab.isConnected && this.#lab.commands.find("lesson", "start") && !document.hidden) await this.#refresh();
      await new Promise(resume => setTimeout(resume, this.#state && !this.#state.lesson ? CLOSED_POLL_MS : OPEN_POLL_MS));
    }
  }

  /** @type {(command: string, values: Values, signal?: AbortSignal) => Promise<{data?: State, error?: string}>} The last of each. */
  async #call(command, values, signal) {
    const result = {};
    try {
      for await (const output of this.#lab.execute({ palette: "lesson", command, arguments: values }, signal)) Object.assign(result, output);
      return result;
    } catch (error) {
      return signal?.aborted ? {} : { error: messageOf(error) };
    }
  }

  /** @param {number} number */
  async #shotAt(number) {
    const { data, error } = await this.#call("shot", { number: `${number}` });
    if (!data) throw new Error(error);
    return /** @type {import("../run/shots.js").Shot} */ (/** @type {unknown} */ (data));
  }

  /** @type {(before: State["lesson"], lesson: State["lesson"]) => void} */
  #showStage(before, lesson) {
    const shown = lesson?.phase === "finished" ? undefined : lesson;
    if (!shown?.shots) this.#stage.view.remove();
    else if (!this.#stage.view.isConnected) this.parentElement?.after(this.#stage.view);
    spotlight(shown?.look ?? []);
    if (!shown || JSON.stringify([before?.title, before?.shots]) === JSON.stringify([shown.title, shown.shots])) return;
    this.#stage.backend.forget();
    const isMove = before?.number === shown.number && before.goal && shown.goal?.moves === before.goal.moves + 1;
    this.#stage.show(shown, shown.phase === "goal" && !isMove ? undefined : { from: isMove ? before.shots?.to : undefined })
      .then(() => this.#stage.goal.show(shown.goal ? { ...shown, goal: { ...shown.goal, buttons: [] } } : undefined))
      .catch(error => this.querySelector("[role=alert]")?.replaceChildren(messageOf(error)));
  }

  async #refresh() {
    const { data } = await this.#call("state", this.#state ? { known: `${this.#state.version}` } : {});
    if (!data || data.version === this.#state?.version) return;
    this.#showStage(this.#state?.lesson, data.lesson);
    this.#state = data;
    this.opener.hidden = false;
    this.hidden = !data.lesson;
    const interrupt = this.#running && (() => this.#running?.abort());
    if (data.lesson) showLesson(this, data.lesson, (command, values) => this.#send(command, values), this.#asksHint, interrupt);
  }

  /** @type {(command: string, values?: Values) => Promise<string | undefined>} Resolves to its refusal. */
  async #send(command, values = {}) {
    const own = new AbortController();
    this.#asksHint = command === "hint";
    if (command === "next" || command === "move") this.#running ??= own;
    const done = this.#call(command, values, own.signal);
    this.#refresh();
    const { error } = await done;
    if (this.#running === own) this.#running = undefined;
    await this.#refresh();
    if (error && error !== this.#state?.lesson?.note) this.querySelector("[role=alert]")?.replaceChildren(error);
    return error;
  }

  #openList() {
    const refusal = make("p", { class: "bad", role: "alert" });
    /** @type {(command: string, values: Values) => Promise<void>} */
    const start = async (command, values) => {
      const error = await this.#send(command, values);
      if (error) put(refusal, error);
      else refusal.closest("dialog")?.close();
    };
    const picker = make("input", { type: "file" });
    picker.addEventListener("change", async () => {
      const file = picker.files?.[0];
      if (file && file.size > MAX_FILE_BYTES) put(refusal, `A lesson has at most ${MAX_FILE_BYTES / 1024} KiB.`);
      else if (file) await readText(file).then(text => start("load", { file: text }), error => put(refusal, messageOf(error)));
      picker.value = "";
    });
    openSheet("Lessons", refusal, make("label", { class: "head" }, "A lesson of your own:", picker),
      this.#state?.lessons.map(({ name, title, whyNot }) => offer(title, make("span", { class: "hint" }, whyNot),
        button("Start", () => start("start", { name }), { "aria-label": `Start ${name}`, "disabled": Boolean(whyNot) }))));
  }
}

customElements.define("lab-lesson", LabLesson);
