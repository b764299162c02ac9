// A lesson as levels: one thought or goal above the stage.
import { openSheet } from "../base/dialogs.js";
import { button, make, put } from "../base/dom.js";
import { messageOf } from "../base/words.js";
import { WAIT } from "../run/goal-controls.js";
import { LessonStage } from "../run/lesson-stage.js";
import { moreMenu } from "../run/more.js";
import { spotlight } from "../run/spotlight.js";
import { Stopped } from "./engine.js";
import { isBare, KeptAttempt } from "./lesson-attempt.js";
import { LessonCode } from "./lesson-code.js";
import { LessonEvidence } from "./lesson-evidence.js";
import { footOf } from "./lesson-foot.js";
import { isOfLessonProgram, LessonProgram } from "./lesson-program.js";
import { LessonRun } from "./lesson-run.js";
import { explanationOf, screenOf, writerFor } from "./lesson-screen.js";
import { addressOf } from "./links.js";
import { takeAlong } from "./take-along.js";

/** @typedef {import("../run/lesson-view.js").Lesson} Lesson */
/** @typedef {import("./lesson-foot.js").Activity} Activity */
/** @typedef {import("./lesson-attempt.js").Attempt} Attempt */

/** A step that runs by itself first leaves this much time to read. */
const READING_MS_PER_LETTER = 25;

function toggleProjector() {
  const isOn = document.body.classList.toggle("projected");
  // A frame may forbid the full screen. The larger type works without it.
  (isOn ? document.documentElement.requestFullscreen() : document.exitFullscreen()).catch(() => {});
}

document.addEventListener("fullscreenchange", () => {
  if (!document.fullscreenElement) document.body.classList.remove("projected");
});

export class Tour {
  element = make("section", { "class": "lesson level", "aria-label": "Lesson" });
  #words = make("div", { "class": "screen", "aria-live": "polite" });
  #status = make("p", { role: "alert" });
  #foot = make("div", { class: "steer" });
  #evidence = new LessonEvidence();
  #explorer = button("Explore from here", () => this.#explore());
  /** @type {Lesson | undefined} An earlier step, if the reader has gone back. */
  #earlier;
  /** A step that only shows something has two screens. Whether the second is shown. */
  #isExplained = false;
  #hasHinted = false;
  /** Counts the reader's actions. One that has been overtaken draws nothing more. */
  #actions = 0;
  /** @type {{line: string, isDone: Promise<boolean>} | undefined} The reader's move, until the stage has shown it. */
  #moving;
  /** @type {import("./lesson-foot.js").Steering} */
  #steering = {
    back: () => this.#act(() => this.#back()),
    next: () => this.#act(() => this.#next()),
    enter: () => this.#act(() => this.#enter()),
    run: () => this.#act(() => this.#runStep()),
    skipFilm: () => this.#act(() => this.#stage.show(this.#lesson)),
    openLevels: () => this.place.openLevels(this.#lesson, step => this.#act(() => this.#startAt({ step, actions: [] }))),
    undo: () => this.#undo(),
    hint: () => this.#hint(),
    stop: () => this.#run.stop(),
  };
  #attempt;
  #code;
  #more;
  #program;
  #run;
  #stage;

  /**
   * @param {import("./lesson-run.js").LessonFile} file
   * @param {import("./lesson-place.js").Place} place
   */
  constructor(file, place) {
    this.place = place;
    this.#attempt = new KeptAttempt(place.address, file.first.title);
    this.#run = new LessonRun(file);
    this.#run.onProgress = text => this.#tell(this.#run.isStarting ? undefined : text);
    this.#stage = new LessonStage(number => this.#run.shotAt(number));
    this.#stage.backend.move = line => this.#move(line);
    const { view, again, source } = this.#stage;
    this.#stage.goal.element.before(this.#evidence.element);
    this.#code = new LessonCode(this.#stage.backend, file.source.files, (line, code) => this.#move(line, code), this.#attempt);
    view.extras.append(this.#code.element);
    this.#program = new LessonProgram(this.#stage.backend);
    view.centre.prepend(this.#program.element);
    this.#more = moreMenu(again, view.state.opener, this.#evidence.opener, this.#explorer,
      button("Start over", () => this.begin(1)), button("Share", () => this.#share(), { "aria-keyshortcuts": "l" }),
      button("Projector", toggleProjector, { "aria-keyshortcuts": "f" }), source);
    put(this.element, this.#words, this.#status, view, this.#foot);
    // The second half of a double click on "Next" would give away the next question.
    this.#foot.addEventListener("click", event => {
      if (event.detail > 1 && ["predict", "goal"].includes(this.#lesson.phase) && event.target === this.#forward) event.stopPropagation();
    }, { capture: true });
  }

  get isFinished() {
    return this.#lesson.phase === "finished";
  }

  /** Whether the reader is at the end, or is playing another step than the one that the front page goes on with. */
  get isAwayFromPlace() {
    return this.isFinished || this.#attempt.now.step !== this.place.lastStep();
  }

  get #lesson() {
    return this.#earlier ?? this.#run.latest;
  }

  get #forward() {
    return /** @type {HTMLElement | null} */ (this.#foot.querySelector(".forward"));
  }

  /** @param {number} level From 1. */
  begin(level) {
    return this.#open({ step: this.#run.latest.levels[level - 1]?.first ?? this.place.lastStep(), actions: [] });
  }

  /** @param {boolean} isAtPlace Whether it goes on at the reader's place, even if this tab had another step open. */
  resume(isAtPlace) {
    return this.#open(this.#attempt.toResume(this.place.lastStep(), isAtPlace));
  }

  /** @param {Attempt} attempt The first step of a lesson of the course is shown before the engine has started. */
  #open(attempt) {
    const isUntouched = attempt.step === 1 && this.#actions === 0 && !this.#run.isOwn && isBare(attempt);
    if (isUntouched) this.#attempt.begin({ step: 1, actions: [] });
    return this.#act(() => isUntouched ? this.#enter() : this.#startAt(attempt));
  }

  close() {
    this.#stage.backend.pause();
    this.#run.stop();
    this.#code.close();
  }

  highlight(lesson = this.#lesson) {
    if (this.element.isConnected) spotlight(lesson.phase === "finished" ? [] : lesson.look);
  }

  /** @type {(text: unknown, kind?: string) => void} */
  #tell(text, kind = "hint") {
    this.#status.className = kind;
    put(this.#status, text);
  }

  /** @type {(work: () => Promise<unknown>) => Promise<boolean>} Resolves to whether it has worked, and was not overtaken. */
  async #act(work) {
    const action = ++this.#actions;
    let trouble = "";
    try {
      await work();
    } catch (error) {
      if (!(error instanceof Stopped)) trouble = messageOf(error);
    }
    if (action !== this.#actions) return false;
    this.#draw(this.#lesson);
    const { note, followsSolution, goal, phase } = this.#lesson;
    const isAtStart = !goal?.moves && ["goal", "predict"].includes(phase);
    if (trouble || note) this.#tell(trouble || note, "bad");
    else if (phase === "goal" && goal?.deadEnd) this.#tellDeadEnd(goal.deadEnd);
    else this.#tell(followsSolution && isAtStart && "The lesson goes on from its own moves, which differ from yours.");
    return !trouble;
  }

  /** @param {Attempt} attempt Its actions are taken again, as far as they are still possible. */
  async #startAt(attempt) {
    this.#draw(this.#lesson, "waiting");
    this.#stage.backend.pause();
    this.#attempt.begin(attempt);
    const refusal = await this.#run.startAt(attempt.step, isBare(attempt) ? [] : attempt.actions);
    this.#stage.backend.forget();
    this.#earlier = undefined;
    this.#code.forget();
    this.#attempt.now.step = this.#lesson.number;
    this.#keep();
    await this.#enter();
    if (refusal) throw new Error(`Your moves are shown only as far as they still go. ${refusal}`);
  }

  /** Shows a step. One that asks no question runs at once, up to its goal if it has one. */
  async #enter() {
    const action = this.#actions;
    const { phase, goal, say, shots } = this.#lesson;
    this.#isExplained = false;
    this.#hasHinted = false;
    this.#stage.backend.palettes = [];
    this.#draw(this.#lesson, "waiting");
    if (!goal || phase !== "ready" || shots?.to === 0) await this.#stage.show(this.#lesson);
    if (action !== this.#actions) return;
    if (phase === "ready" && !goal) return this.#runStep(undefined, say.length * READING_MS_PER_LETTER);
    if (phase === "goal") return this.#offerCommands(this.#lesson);
    if (phase !== "ready") return;
    await this.#run.run();
    this.#keep();
    await this.#stage.show(this.#lesson);
    await this.#offerCommands(this.#lesson);
  }

  /** @param {Lesson} lesson */
  async #offerCommands({ goal, isStepped }) {
    const allowed = isStepped ? [] : goal?.allowed ?? [];
    const { backend } = this.#stage;
    const palettes = allowed.length > 0 ? await this.#run.palettes() : [];
    backend.palettes = palettes.map(({ name, commands }) =>
      ({ name, commands: commands.filter(command => allowed.includes(name) || allowed.includes(`${name} ${command.name}`)) }));
    if (allowed.length > 0) await this.#stage.show(this.#lesson);
  }

  /** @param {number} [answer] The explanation waits until the stage has shown what happens. */
  async #runStep(answer, delay = 0) {
    const before = { ...this.#lesson, answer: answer ?? null };
    this.#draw(before, "waiting");
    await this.#run.run(answer);
    this.#keep();
    this.#draw(before, "playing");
    // The solution of a goal begins where the reader's moves were taken back.
    const from = before.goal && before.shots ? before.shots.to + Math.sign(before.goal.moves) : undefined;
    await this.#stage.show(this.#lesson, { delay, from: from && Math.min(from, this.#lesson.shots?.to ?? 0) });
  }

  /** @type {import("./lesson-editor.js").Move} */
  async #move(line, code) {
    // A quick reader's next move waits for this one. The second half of a double click is not a move.
    while (this.#moving) {
      if (this.#moving.line === line || !await this.#moving.isDone) return;
    }
    const before = this.#lesson;
    if (this.element.dataset.phase !== "goal") return;
    this.#attempt.now.isOwnWork ||= !this.#status.classList.contains("marked");
    const isDone = this.#act(async () => {
      this.#draw(before, "waiting");
      await this.#run.ask({ command: "move", line, code });
      this.#keep();
      this.#draw(before, "playing");
      if (this.#lesson.phase !== "goal") this.#stage.backend.palettes = [];
      await this.#stage.show(this.#lesson, { from: before.shots?.to, isBrisk: true });
    });
    this.#moving = { line, isDone };
    const hasMoved = await isDone;
    this.#moving = undefined;
    if (hasMoved && this.#lesson.phase === "goal" && before.isStepped) await this.#ponder();
  }

  /** The reader can go on meanwhile. Resolves to the goal, unless another action has come between. */
  async #ponder() {
    const action = this.#actions;
    await this.#run.ask({ command: "ponder" }).catch(() => {});
    if (action !== this.#actions) return undefined;
    const { goal } = this.#lesson;
    if (goal?.deadEnd) this.#tellDeadEnd(goal.deadEnd);
    return goal;
  }

  /** @param {string} sentence */
  #tellDeadEnd(sentence) {
    this.#tell(`${sentence} Undo a move.`, "dead-end");
  }

  /** The first hint is in words. Later ones mark a move. */
  async #hint() {
    const hint = this.#lesson.goal?.hint;
    const write = writerFor(this.#stage.backend);
    if (hint && !this.#hasHinted) {
      this.#hasHinted = true;
      return this.#tell([write(hint), make("span", { class: "dim" }, " Press Hint again to see a move.")], "hinted");
    }
    const goal = await this.#ponder();
    if (!goal || goal.deadEnd) return;
    if (!goal.next) return this.#tell("No way from here is known. Undo a move, or try on.", "hinted");
    this.#code.suggest(goal.next);
    this.#stage.goal.point(goal.next);
    this.#tell(goal.next === WAIT ? "Let some time pass." : "Click what is marked.", "hinted marked");
  }

  async #undo() {
    const isUndone = await this.#act(async () => {
      this.#draw(this.#lesson, "waiting");
      await this.#run.ask({ command: "undo" });
      this.#keep();
      await this.#stage.show(this.#lesson);
    });
    if (isUndone && this.#lesson.isStepped) await this.#ponder();
  }

  async #next() {
    const { number, goal, question, why } = this.#lesson;
    if (why && !goal && !question && !this.#isExplained) {
      this.#isExplained = true;
      return;
    }
    if (this.#earlier) {
      this.#earlier = this.#run.earlier.get(number + 1);
    } else {
      this.#draw(this.#lesson, "waiting");
      await this.#run.advance();
      if (!this.isFinished) this.#attempt.begin({ step: this.#lesson.number, actions: [] });
      this.#keep();
    }
    await this.#enter();
  }

  async #back() {
    const { number, phase } = this.#lesson;
    const wanted = phase === "finished" ? number : number - 1;
    if (this.#isExplained) {
      this.#isExplained = false;
    } else if (this.#run.earlier.has(wanted)) {
      this.#earlier = this.#run.earlier.get(wanted);
      await this.#enter();
    } else {
      await this.#startAt({ step: wanted, actions: [] });
    }
  }

  #keep() {
    const { latest, actions } = this.#run;
    this.#attempt.act(actions, ["seen", "finished"].includes(latest.phase));
    this.place.keep(latest, Boolean(this.#attempt.now.isOwnWork));
  }

  async #share() {
    const address = `${location.href.split(/[?#]/)[0]}${this.place.linkTo(this.#lesson)}`;
    openSheet("Share this level", make("p", {}, "The link opens it at its beginning. Pictures show this moment."),
      await takeAlong(address, { title: this.#lesson.title, part: this.element }));
  }

  /** Opens the moment that is shown as a run of its own, which leads back here. */
  async #explore() {
    const { backend, view } = this.#stage;
    backend.pause();
    const address = await addressOf({ saved: backend.frame?.play?.saved, hidesFigure: Boolean(view.state.hidden) });
    history.pushState({ lesson: { address: this.place.address } }, "", address);
    dispatchEvent(new HashChangeEvent("hashchange"));
  }

  /** @type {(lesson: Lesson, activity?: Activity) => void} */
  #draw(lesson, activity) {
    const { phase, goal, question, shots } = lesson;
    const hadFocus = this.element.contains(document.activeElement);
    const write = writerFor(this.#stage.backend);
    const isExplained = phase === "seen" && Boolean(goal || question || this.#isExplained);
    const predict = !activity && phase === "predict" ? (/** @type {number} */ choice) => this.#act(() => this.#runStep(choice)) : undefined;
    if (phase === "finished") put(this.#words, this.place.endOf(lesson));
    else put(this.#words, isExplained ? explanationOf(lesson, write) : screenOf(lesson, write, predict));
    this.#tell(activity === "waiting" && this.#run.isStarting && "Starting .NET in your browser…");
    put(this.#foot, footOf(lesson, { activity, isExplained: this.#isExplained, label: this.place.labelOf(lesson) }, this.#steering, this.#more));
    Object.assign(this.element.dataset, { phase: activity ?? phase, step: lesson.number });
    this.#explorer.disabled = !shots || !this.#stage.backend.frame?.play || isOfLessonProgram(this.#stage.backend.frame);
    // While the engine starts, the first picture has its buttons already, dimmed.
    const isAboutToPose = activity === "waiting" && phase === "ready" && goal && this.#run.isStarting;
    this.#stage.goal.show(activity && !goal ? undefined : { ...lesson, phase: isAboutToPose ? "goal" : phase });
    this.#evidence.show(lesson);
    this.#code.show(lesson);
    this.#program.show(lesson);
    this.highlight(lesson);
    if (hadFocus && !this.element.contains(document.activeElement)) this.#foot.querySelector("button")?.focus({ preventScroll: true });
    if (hadFocus && phase === "seen") this.#forward?.focus({ preventScroll: true });
  }
}
