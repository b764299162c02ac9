// What the reader has done at the open step of a lesson or a puzzle. A step is deterministic, so its actions can be taken again.
import { counted } from "../base/words.js";
import { Draft, editBetween, versionsOf } from "./kept-work.js";
import { parseStored } from "./storage.js";

/**
 * @typedef {Pick<import("../run/requests.js").Lesson, "command" | "letter" | "line" | "code">} Action
 * @typedef {object} Attempt This is stored data.
 * @property {number} step
 * @property {Action[]} actions
 * @property {string} [typed] The text in the goal's editor, which may not have run.
 * @property {boolean} [isOwnWork] Whether the reader has chosen a move that no hint had marked.
 * @property {boolean} [isOver] Whether the step has come true.
 */

/** @type {(content: string | undefined) => Attempt | undefined} */
export function attemptIn(content) {
  const attempt = parseStored(content);
  return Number.isInteger(attempt?.step) && Array.isArray(attempt.actions) ? attempt : undefined;
}

/** @param {Attempt} attempt Whether it has nothing but the run that a step begins with by itself. */
export const isBare = ({ actions, typed }) => typed === undefined && actions.length <= 1 && actions[0]?.letter === undefined;

export class KeptAttempt {
  /** @type {Attempt} */
  now = { step: 1, actions: [] };
  #draft;

  /** @param {string} address @param {string} title */
  constructor(address, title) {
    this.#draft = new Draft({ kind: "lesson", name: address, address, title });
  }

  /**
   * What this tab had open, or else what any tab has left unfinished at the reader's place.
   * @param {number} place
   * @param {boolean} isAtPlace Whether it must be an open step there.
   * @returns {Attempt}
   */
  toResume(place, isAtPlace) {
    const noted = attemptIn(this.#draft.content);
    if (noted && (!isAtPlace || (noted.step === place && noted.actions.at(-1)?.command !== "advance"))) return noted;
    const last = attemptIn(versionsOf(this.#draft.subject)[0]?.content);
    return last?.step === place && !last.isOver ? last : { step: place, actions: [] };
  }

  /** @param {Attempt} attempt The one before stays as a version. */
  begin(attempt) {
    this.now = attempt;
    this.#draft.note(JSON.stringify(attempt));
    this.#draft.leave();
  }

  /** @type {(actions: Action[], isOver: boolean) => void} "Show me" takes the reader's moves back, so the version ends before it. */
  act(actions, isOver) {
    this.now = { ...this.now, actions: [...actions], isOver };
    if (["move", "undo"].includes(actions.at(-1)?.command ?? "")) this.#keep();
    else this.#draft.note(JSON.stringify(this.now));
  }

  /** @type {(typed: string, before: string) => void} */
  type(typed, before) {
    const { removed, line } = editBetween(before, typed);
    this.now = { ...this.now, typed };
    this.#keep(`: ${line}`, removed);
  }

  /** The lesson has put another text into the editor. */
  clearText() {
    if (this.now.typed !== undefined) this.begin({ ...this.now, typed: undefined });
  }

  #keep(more = "", removed = "") {
    /** @param {string} wanted */
    const countOf = wanted => this.now.actions.filter(({ command }) => command === wanted).length;
    const moves = counted(countOf("move") - countOf("undo"), "move");
    this.#draft.keep(JSON.stringify(this.now), `Step ${this.now.step}, ${moves}${more}`, removed);
  }
}
