// A lesson as a tour: one thought beside the stage. It stays open while the reader explores, until another lesson is opened.
import { button, make, put } from "../base/dom.js";
import { messageOf } from "../base/words.js";
import { LessonStage } from "../run/lesson-stage.js";
import { prose, thoughtOf } from "../run/lesson-view.js";
import { spotlight } from "../run/spotlight.js";
import { Stopped } from "./engine.js";
import { LessonEvidence } from "./lesson-evidence.js";
import { LessonRun } from "./lesson-run.js";
import { addressOf } from "./links.js";
import { waysOnFrom } from "./onward.js";
import { keepProgress, readProgress } from "./progress.js";
import { index, loadJson } from "./site.js";

/** @typedef {import("../run/lesson-view.js").Lesson} Lesson */

/** A step that runs by itself first leaves this much time to read. */
const READING_MS_PER_LETTER = 25;

class Tour {
  #panel = make("section", { "class": "lesson panel", "aria-label": "Lesson" });
  #status = make("p", { role: "alert", class: "hint" });
  #evidence = new LessonEvidence();
  /** The index of the state that is shown. */
  #place = 0;
  /** Counts the reader's actions. One that has been overtaken draws nothing more. */
  #actions = 0;
  #file;
  #run;
  #stage;

  /** @param {import("./lesson-run.js").LessonFile} file */
  constructor(file) {
    this.name = file.first.name;
    this.#file = file;
    this.#run = new LessonRun(file);
    this.#stage = new LessonStage(number => this.#run.shotAt(number));
    this.element = this.#stage.view;
    this.element.side.append(this.#panel);
    this.#stage.controls.before(this.#evidence.element);
    this.#stage.controls.append(this.#evidence.opener);
    // The second half of a double click on "Next" would give away the next question.
    this.#panel.addEventListener("click", event => {
      if (event.detail > 1 && this.#lesson.phase === "predict") event.stopPropagation();
    }, { capture: true });
  }

  get #lesson() {
    return this.#run.states[this.#place];
  }

  /** Runs again the steps that the reader took on an earlier visit. */
  begin() {
    const answers = readProgress().lessons[this.name]?.answers ?? [];
    const run = this.#run;
    return this.#act(async () => {
      for (const [place, answer] of answers.slice(0, run.latest.steps).entries()) {
        this.#draw(run.latest, "waiting");
        put(this.#status, `Returning to where you were: step ${place + 1} of ${answers.length}…`);
        await run.run(answer);
        if (run.latest.number < run.latest.steps) await run.advance();
        this.#place = run.states.length - 1;
      }
      await this.#enter(run.states.length - 1);
    });
  }

  close() {
    this.#stage.backend.pause();
    this.#run.stop();
  }

  highlight(lesson = this.#lesson) {
    if (this.element.isConnected) spotlight(lesson.phase === "finished" ? [] : lesson.look);
  }

  /** @param {() => Promise<unknown>} work */
  async #act(work) {
    const action = ++this.#actions;
    let trouble = "";
    try {
      await work();
    } catch (error) {
      if (!(error instanceof Stopped)) trouble = messageOf(error);
    }
    if (action !== this.#actions) return;
    this.#draw(this.#lesson);
    put(this.#status, trouble || this.#lesson.note);
  }

  /** @param {number} place A step that asks nothing of the reader runs at once. */
  async #enter(place) {
    this.#place = place;
    const action = this.#actions;
    const { phase, challenge, say } = this.#lesson;
    this.#draw(this.#lesson, "waiting");
    await this.#stage.show(this.#lesson, false);
    if (action !== this.#actions) return;
    if (phase === "ready" && !challenge) await this.#runStep(null, say.length * READING_MS_PER_LETTER);
  }

  /** @param {number | null} answer The explanation waits until the stage has shown what happens. */
  async #runStep(answer = null, delay = 0) {
    /** @type {Lesson} */
    const running = { ...this.#lesson, phase: "running", answer };
    this.#draw(running, "waiting");
    this.#run.onProgress = text => put(this.#status, text);
    await this.#run.run(answer);
    if (answer !== null) this.#keep();
    this.#draw(running, "playing");
    await this.#stage.show(this.#lesson, true, delay);
  }

  async #next() {
    if (this.#lesson === this.#run.latest) {
      this.#draw(this.#lesson, "waiting");
      await this.#run.advance();
      this.#keep();
    }
    await this.#enter(this.#place + 1);
  }

  #startOver() {
    this.close();
    this.#stage.backend.forget();
    this.#run = new LessonRun(this.#file);
    this.#keep(true);
    return this.#enter(0);
  }

  /** The answers to later steps stay, since the reader may have interrupted the return to them. */
  #keep(startsOver = false) {
    const hasEnded = this.#run.latest.phase === "finished";
    const given = this.#run.states.filter(({ phase }) => phase === "seen" || phase === "missed").map(state => state.answer ?? null);
    keepProgress(progress => {
      const kept = progress.lessons[this.name];
      const answers = hasEnded || startsOver ? [] : [...given, ...kept?.answers?.slice(given.length) ?? []];
      progress.lessons[this.name] = { answers, isFinished: hasEnded || kept?.isFinished };
      progress.lastLesson = this.name;
    });
  }

  /** @param {string | null} [goal] Opens the moment that is shown as a run of its own, which leads back here. */
  async #explore(goal) {
    const { backend, view } = this.#stage;
    const lesson = { name: this.name, goal: goal ?? undefined };
    backend.pause();
    history.pushState({ lesson }, "", await addressOf({ saved: backend.frame?.play?.saved, hidesFigure: Boolean(view.state.hidden) }));
    dispatchEvent(new HashChangeEvent("hashchange"));
  }

  /** @type {(lesson: Lesson, activity?: "waiting" | "playing") => void} */
  #draw(lesson, activity) {
    const { title, number, steps, phase, challenge } = lesson;
    const hadFocus = this.#panel.contains(document.activeElement);
    const kinds = this.#stage.backend.scenario?.traits?.messages;
    const isOpen = !activity && (phase === "predict" || phase === "ready");
    const body = make("div", { class: "scroll", tabindex: 0 }, phase === "finished" ? this.#ending(lesson) : [
      thoughtOf(activity ? { ...lesson, phase: "running" } : lesson, choice => this.#act(() => this.#runStep(choice)), kinds),
      isOpen && challenge && make("p", { class: "challenge" }, prose(challenge, kinds), " ", button("Try it yourself", () => this.#explore(challenge))),
    ]);
    put(this.#status, activity === "waiting" && this.#run.isStarting && "Starting .NET in your browser…");
    put(this.#panel,
      make("div", { class: "head" }, make("h2", {}, title), make("span", { class: "hint" }, `Step ${number} of ${steps}`),
        button("Start over", () => this.#act(() => this.#startOver()), { class: "hint" })),
      make("progress", { "max": steps, "value": number, "aria-label": "Progress" }), body, this.#status,
      make("div", { class: "head" }, this.#buttons(lesson, activity)));
    this.#panel.dataset.phase = activity ?? phase;
    this.#evidence.show(lesson);
    this.highlight(lesson);
    if (phase === "seen") body.scrollTop = body.scrollHeight;
    if (hadFocus) /** @type {HTMLElement} */ (this.#panel.querySelector(".primary") ?? body).focus({ preventScroll: true });
  }

  /** @param {Lesson} lesson */
  #ending({ summary, next }) {
    return [
      make("h3", {}, "The end"), make("p", {}, summary),
      waysOnFrom(this.name, next),
      make("p", {}, "To take this lesson on your own machine: ", make("code", {}, `lab learn ${this.name}`)),
    ];
  }

  /** @type {(lesson: Lesson, activity?: "waiting" | "playing") => unknown} */
  #buttons({ phase, shots }, activity) {
    /** @type {(label: string, work: () => Promise<unknown>, kind?: string) => Element} */
    const forward = (label, work, kind = "primary") => button(label, () => this.#act(work), { "class": kind, "aria-keyshortcuts": "ArrowRight" });
    const isBusy = activity === "waiting";
    const ways = {
      waiting: () => make("button", { disabled: "" }, "Running…"),
      running: () => undefined,
      playing: () => forward("Skip to the result", () => this.#stage.show(this.#lesson, false), ""),
      predict: () => forward("Just show me", () => this.#runStep(), ""),
      ready: () => forward("Show me", () => this.#runStep()),
      missed: () => forward("Skip this step", () => this.#next()),
      seen: () => forward("Next", () => this.#next()),
      finished: () => make("a", { href: "#" }, "All lessons"),
    };
    return [
      button("Back", () => this.#act(() => this.#enter(this.#place - 1)), { "disabled": isBusy || this.#place === 0, "aria-keyshortcuts": "ArrowLeft" }),
      ways[activity ?? phase](),
      isBusy
        ? button("Stop waiting", () => this.#run.stop(), { class: "explore" })
        : button("Explore from here", () => this.#explore(), { class: "explore", disabled: !shots }),
    ];
  }
}

/** @type {Tour | undefined} */
let tour;

/**
 * @param {Element} room
 * @param {string} typed The lesson's name, in any case.
 * @param {AbortSignal} left Aborted when the reader goes elsewhere.
 */
export async function openLesson(room, typed, left) {
  const name = typed.toLowerCase();
  if (!index.lessons.some(known => known.name === name)) throw new Error(`The playground has no lesson called “${name.slice(0, 60)}”.`);
  /** @type {import("./lesson-run.js").LessonFile} */
  const file = await loadJson(`lessons/${name}.json`);
  if (left.aborted) return;
  if (tour?.name !== name) {
    tour?.close();
    tour = new Tour(file);
    tour.begin();
  }
  const { element } = tour;
  left.addEventListener("abort", () => {
    element.remove();
    spotlight([]);
  });
  document.title = `${file.first.title} · ActorLab playground`;
  room.append(element);
  tour.highlight();
}
