// The view of a run as a lesson uses it: the stage, the moves towards a goal, and one sentence under them.
import { button, make, put, say, update } from "../base/dom.js";
import { seconds } from "../base/words.js";
import { viewWithAkka } from "./akka-view.js";
import { RunCaption } from "./caption.js";
import { GoalControls } from "./goal-controls.js";
import { dressingFor } from "./lesson-dressing.js";
import { ShotBackend } from "./shots.js";
import { figureIn } from "./spotlight.js";
import { outcomeOf } from "./steps.js";

/** @typedef {import("./shots.js").Shot} Shot */
/** @typedef {{title?: string, isStepped: boolean}} FigureWish */

/** @param {Shot} shot Gives nothing where the usual caption of a run is right. */
function noteOf({ note, frame: { akka } }) {
  const event = akka?.events[0];
  if (note !== undefined) return note;
  if (akka && !akka.actors) return event ? [make("span", { class: "dim" }, `At ${seconds(event.at)}: `), event.text] : "";
}

/** @param {import("./backend.js").Time["steps"]} steps Of a model without messages: a column for each process, and a row for each step. */
function interleavingOf(steps) {
  const turns = steps.map(step => step.turn).filter(turn => turn.role);
  const processes = [...new Set(turns.map(turn => turn.role))].sort();
  return make("table", {}, turns.map(turn => make("tr", {},
    processes.map(process => make("td", {}, process === turn.role && [turn.what, outcomeOf(turn)])))));
}

export class LessonStage {
  /** It says what kind of run the stage shows. */
  source = make("span", { class: "hint" });
  again = button("Play again", () => this.backend.play(this.#range));
  #note = make("p");
  #told = make("div");
  #interleaving = make("div", { class: "interleaving scroll", tabindex: 0 });
  #range = { from: 0, to: 0 };
  #showsFields = false;
  /** @type {string[]} A goal says in its own words what has broken. */
  #verdictsShown = [];
  /** @type {FigureWish | undefined} That of a step whose first frame has yet to come. */
  #figure;

  /** @param {(number: number) => Promise<Shot>} fetch */
  constructor(fetch) {
    this.backend = new ShotBackend(fetch);
    this.view = viewWithAkka(this.backend);
    this.goal = new GoalControls(this.view, this.backend);
    const { side, centre, verdict, state } = this.view;
    this.view.classList.add("tour", "blank");
    verdict.dataset.part = "verdict";
    side.hidden = true;
    put(side);
    put(this.#told, new RunCaption(this.backend, true));
    centre.append(this.#interleaving, make("div", { "class": "caption", "data-part": "caption" }, this.#note, this.#told), verdict, this.goal.element);
    state.want(false);
    this.backend.frames.add(() => this.#show());
  }

  /**
   * Resolves once the last picture is shown, or the reader has chosen another.
   * @param {Pick<import("./lesson-view.js").Lesson, "shots" | "look" | "isStepped" | "showsFields" | "goal" | "hidden" | "names">} step
   * @param {{from?: number, delay?: number, isBrisk?: boolean}} [film] With it, the pictures before the last are shown too.
   */
  async show({ shots, look, isStepped, showsFields, goal, hidden, names }, film) {
    this.backend.pause();
    if (!shots) {
      this.view.classList.add("blank");
      return;
    }
    this.#range = { from: film?.from ?? shots.from, to: shots.to };
    this.#figure = { title: figureIn(look), isStepped };
    this.#showsFields = showsFields;
    this.backend.dress = dressingFor({ hidden, names, look });
    this.#verdictsShown = look.includes("verdict") ? ["holds", "broken", "undecided"] : goal ? [] : ["broken"];
    this.again.disabled = !film || this.#range.from === shots.to;
    await (film ? this.backend.play(this.#range, film) : this.backend.show(shots.to));
  }

  #show() {
    const { shot, at, scenario } = this.backend;
    if (!shot) return;
    const note = noteOf(shot);
    this.view.classList.remove("blank");
    this.view.verdict.hidden = !scenario?.verdicts?.some(({ verdict }) => this.#verdictsShown.includes(verdict));
    say(this.source, shot.source);
    update(this.#note, [at, shot.frame.play?.saved], () => note);
    this.#told.hidden = note !== undefined;
    this.view.classList.toggle("figure-only", !shot.frame.play);
    this.#interleaving.hidden = shot.frame.nodes.length > 0 || !shot.frame.play;
    put(this.#interleaving, !this.#interleaving.hidden && interleavingOf(scenario?.time?.steps ?? []));
    this.#interleaving.querySelector("tr:last-child")?.scrollIntoView({ block: "nearest" });
    if (this.#figure) {
      this.view.cluster.showFields(this.#showsFields || Boolean(shot.frame.akka));
      this.#chooseFigure(this.#figure);
    }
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
