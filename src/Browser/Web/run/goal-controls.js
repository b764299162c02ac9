// How a reader makes moves towards a lesson's goal: with its buttons, and on the stage itself. Each move is a command.
import { closingButton, openMenu } from "../base/dialogs.js";
import { button, make, put } from "../base/dom.js";
import { headlineOf } from "./caption.js";
import { pointAt } from "./spotlight.js";
import { outcomeOf } from "./steps.js";
import { chooseWay, waysOf } from "./ways.js";

/**
 * @typedef {import("./frames.js").OfferFrame} Offer
 * @typedef {import("./lesson-view.js").Lesson} Lesson
 */

export const WAIT = "wait";
const MODEL_MOVE = "model move ";
/** @type {Record<string, string>} */
const FATES = { drop: "Lose it", duplicate: "Deliver it twice" };

/** @param {string} move */
const lineOf = move => `${MODEL_MOVE}'${move.replaceAll("'", `'"'"'`)}'`;

/** @param {string} line Of `model move`, with its move quoted as for a shell. */
const moveOf = line => line.slice(MODEL_MOVE.length).replace(/^'(.*)'$/s, "$1").replaceAll(`'"'"'`, "'");

/** @type {(name: string, value: string | number) => string} */
const having = (name, value) => `[data-${name}="${CSS.escape(String(value))}"]`;

/** @param {import("./backend.js").Flight} flight Two copies of a message have the same offers. */
const contentsOf = ({ message }) => `${message.key.from} ${message.to} ${message.text}`;

export class GoalControls {
  element = make("div", { class: "buttons goal-moves" });
  /** @type {Lesson | undefined} While it is the reader's turn. */
  #lesson;
  #backend;

  /**
   * @param {import("./view.js").RunView} view
   * @param {import("./shots.js").ShotBackend} backend
   */
  constructor(view, backend) {
    this.#backend = backend;
    /** @type {Record<string, (detail: any, target: Element) => void>} */
    const handlers = {
      "message": (flight, pill) => this.#chooseFate(flight, pill),
      "message-menu": (flight, pill) => this.#chooseFate(flight, pill),
      "actor": (address, card) => this.#chooseAt(address, card),
      "take": (move, prompt) => chooseWay(waysOf(this.#offers, move), prompt, chosen => backend.move?.(lineOf(chosen))),
    };
    // In the checker a click is one of its offers. On nodes, the stage's own menus give the commands.
    for (const [type, handle] of Object.entries(handlers)) {
      view.addEventListener(type, event => {
        if (!this.#lesson && type.startsWith("message")) event.stopPropagation(); // Its menu would offer nothing.
        if (!this.#lesson?.isStepped) return;
        event.stopPropagation();
        handle(/** @type {CustomEvent} */ (event).detail, /** @type {Element} */ (event.target));
      }, { capture: true });
    }
  }

  get #offers() {
    return this.#backend.frame?.play?.offers ?? [];
  }

  /** @param {Lesson} [lesson] Without one, or outside its reader's turn, nothing is offered. */
  show(lesson) {
    const goal = lesson?.phase === "goal" ? lesson.goal : undefined;
    const isModel = this.#backend.frame?.nodes.length === 0;
    this.#lesson = goal ? lesson : undefined;
    this.element.classList.toggle("open", Boolean(goal));
    /** @type {(label: string, line: string) => Element} */
    const named = (label, line) => button(label, () => this.#backend.move?.(line), { "data-line": line });
    put(this.element, goal && [
      goal.buttons.map(({ label, line }) => named(label, line)),
      this.#offers.filter(offer => isModel || this.#isOffStage(offer))
        .map(({ move, turn }) => button(headlineOf(turn), () => this.#backend.move?.(lineOf(move)), { "data-move": move })),
      !lesson?.isStepped && named("Let time pass", WAIT),
    ]);
    pointAt([]);
  }

  /** @param {string} line Marks what makes this move: a button, or a part of the stage and then an entry of its menu. */
  point(line) {
    const offer = line.startsWith(MODEL_MOVE) && this.#offers.find(({ move }) => move === moveOf(line));
    const [palette, command, subject] = line.split(" ");
    const direct = offer ? having("move", offer.move) : having("line", line);
    let menu = "";
    if (offer) menu = offer.flight === undefined ? this.#actorOf(offer) : having("flight", offer.flight);
    else if (palette === "message") menu = `.flight:not(.lost, .unsent)[aria-label*="${CSS.escape(subject)}"]`;
    else if (subject) menu = having("node", subject);
    const entry = palette === "message" ? `dialog [data-line^="message ${command}"]` : "";
    pointAt([direct, entry, document.querySelector(direct) ? "" : menu].filter(Boolean));
  }

  /** @param {Offer} offer Whether it is a plain step for which the stage has neither a message nor a button, such as a restart. */
  #isOffStage({ kind, flight, prompt, about }) {
    return kind === "step" && flight === undefined && !prompt && this.#offers.filter(other => other.about === about).length === 1;
  }

  /** @param {Offer} offer */
  #actorOf({ turn: { role } }) {
    return role.includes("/") && document.querySelector(having("actor", role)) ? having("actor", role) : `.node${having("node", role.split("/")[0])}`;
  }

  /** @type {(offer: Offer, label: unknown) => Element} */
  #entry({ move }, label) {
    return closingButton(label, () => this.#backend.move?.(lineOf(move)), { "data-move": move });
  }

  /** @type {(flight: import("./backend.js").Flight, pill: Element) => void} A message with only one fate meets it at once. */
  #chooseFate(flight, pill) {
    const twins = this.#backend.scenario?.time?.flights.filter(other => contentsOf(other) === contentsOf(flight)).map(({ id }) => id);
    const offers = this.#offers.filter(offer => offer.flight !== undefined && twins?.includes(offer.flight));
    const hasWays = offers.filter(({ kind }) => !FATES[kind]).length > 1;
    const { label, name, key, to } = flight.message;
    if (offers.length === 1 && offers[0].kind === "step") return void this.#backend.move?.(lineOf(offers[0].move));
    openMenu(pill, label ?? name, ` from ${key.from} to ${to}`, offers.length === 0 && make("p", {}, "It has to wait for now."),
      make("div", { class: "fates" }, offers.map(offer => this.#entry(offer, FATES[offer.kind] ?? (hasWays ? this.#wayOf(offer) : "Deliver it")))));
  }

  /** @type {(address: string, card: Element) => void} */
  #chooseAt(address, card) {
    const [node] = address.split("/");
    const offers = this.#offers.filter(({ flight, turn }) => flight === undefined && turn.role.split("/")[0] === node);
    const isOneOfSeveral = (/** @type {Offer} */ offer) => offers.some(other => other !== offer && other.about === offer.about);
    openMenu(card, node, "", offers.length === 0 && make("p", {}, "There is nothing to do here for now."), make("div", { class: "fates" },
      offers.map(offer => this.#entry(offer, isOneOfSeveral(offer) ? this.#wayOf(offer) : headlineOf(offer.turn)))));
  }

  /** @param {Offer} offer One of several ways in which a step can go. */
  #wayOf({ turn }) {
    return [headlineOf(turn), outcomeOf(turn)];
  }
}
