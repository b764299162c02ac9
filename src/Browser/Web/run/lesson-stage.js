// The view of a run as a lesson uses it: the stage, one sentence under it, and a slider over the pictures of the step.
import { button, make, put, say, update } from "../base/dom.js";
import { seconds } from "../base/words.js";
import { viewWithAkka } from "./akka-view.js";
import { ShotBackend } from "./shots.js";
import { figureIn } from "./spotlight.js";
import { outcomeOf } from "./steps.js";

/** @typedef {import("./shots.js").Shot} Shot */
/** @typedef {{title?: string, isStepped: boolean}} FigureWish */

/** @param {Shot} shot */
function captionOf({ note, frame: { akka, scenarios } }) {
  const turn = scenarios[0]?.time?.steps.at(-1)?.turn;
  const event = akka?.events[0];
  if (note !== undefined) return make("b", {}, note);
  if (event) return [make("span", { class: "dim" }, `At ${seconds(event.at)}: `), event.text];
  return turn && [turn.what, outcomeOf(turn)];
}

/** @param {import("./backend.js").Time["steps"]} steps Of a model without messages: a column for each process, and a row for each step. */
function interleavingOf(steps) {
  const turns = steps.map(step => step.turn).filter(turn => turn.role);
  const processes = [...new Set(turns.map(turn => turn.role))].sort();
  return make("table", {}, turns.map(turn => make("tr", {},
    processes.map(process => make("td", {}, process === turn.role && [turn.what, outcomeOf(turn)])))));
}

export class LessonStage {
  #source = make("span", { class: "hint" });
  #caption = make("p", { "class": "caption", "data-part": "caption" });
  #interleaving = make("div", { class: "interleaving scroll", tabindex: 0 });
  #slider = make("input", { "type": "range", "aria-label": "The picture that is shown" });
  #clock = make("span", { class: "hint clock" });
  #again = button("Play again", () => this.backend.play(this.#range));
  controls = make("div", { class: "head replay" }, this.#source, this.#again, this.#slider, this.#clock);
  #range = { from: 0, to: 0 };
  /** @type {FigureWish | undefined} That of a step whose first frame has yet to come. */
  #figure;

  /** @param {(number: number) => Promise<Shot>} fetch */
  constructor(fetch) {
    this.backend = new ShotBackend(fetch);
    this.view = viewWithAkka(this.backend);
    const { side, centre, verdict, state } = this.view;
    this.view.classList.add("tour", "blank");
    this.view.cluster.showFields(true); // Lessons speak of them.
    verdict.dataset.part = "verdict";
    put(side);
    this.controls.append(state.opener);
    centre.append(this.#interleaving, this.#caption, verdict, this.controls);
    state.want(false);
    this.#slider.addEventListener("input", () => this.backend.show(this.#slider.valueAsNumber));
    this.backend.frames.add(() => this.#show());
  }

  /**
   * Resolves once the step's last picture is shown, or the reader has chosen another.
   * @param {Pick<import("./lesson-view.js").Lesson, "shots" | "look" | "isStepped">} step
   * @param {boolean} plays Whether the pictures before the last are shown too.
   * @param {number} [delay] Milliseconds before they begin to move.
   */
  async show({ shots, look, isStepped }, plays, delay) {
    this.backend.pause();
    if (!shots) {
      this.view.classList.add("blank");
      return;
    }
    this.#range = shots;
    this.#figure = { title: figureIn(look), isStepped };
    Object.assign(this.#slider, { min: shots.from, max: shots.to, disabled: shots.from === shots.to });
    this.#again.disabled = this.#slider.disabled;
    await (plays ? this.backend.play(shots, delay) : this.backend.show(shots.to));
  }

  #show() {
    const { shot, at, scenario } = this.backend;
    if (!shot) return;
    this.view.classList.remove("blank");
    this.view.verdict.hidden = !scenario?.verdicts?.some(verdict => verdict.standing !== "idle");
    this.#slider.valueAsNumber = at;
    say(this.#source, shot.source);
    say(this.#clock, shot.frame.play?.saved.setup.steered ? "" : shot.frame.play?.name);
    update(this.#caption, [at, shot.frame.play?.saved], () => captionOf(shot));
    this.#interleaving.hidden = shot.frame.nodes.length > 0;
    put(this.#interleaving, !this.#interleaving.hidden && interleavingOf(scenario?.time?.steps ?? []));
    this.#interleaving.querySelector("tr:last-child")?.scrollIntoView({ block: "nearest" });
    if (this.#figure) this.#chooseFigure(this.#figure);
    this.#figure = undefined;
  }

  /**
   * An algorithm that does not lay out its stage shows its idea in a figure. Steps that derive that idea get it only if they ask.
   * @param {FigureWish} wish
   */
  #chooseFigure({ title, isStepped }) {
    const { figures, stage } = this.backend.scenario ?? {};
    this.view.state.figures.wanted = title ?? "";
    this.view.state.want(title !== undefined || (!isStepped && Boolean(figures?.length) && (!stage || stage.layout === "Automatic")));
  }
}
