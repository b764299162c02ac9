// The stage of a lesson that runs a small program: only its actors, and its held messages, which the reader delivers or loses.
import { ProgramStage } from "../akka/program-stage.js";
import { closingButton, openMenu } from "../base/dialogs.js";
import { make, onEvent } from "../base/dom.js";

/** @type {Record<string, string>} By the command of the palette `message`. */
const FATES = { release: "Deliver it", drop: "Lose it" };

/** @param {import("../run/frames.js").MessageMove} move */
const commandOf = move => move.line.split(" ")[1];

/** @param {import("../run/backend.js").Frame | undefined} frame */
export const isOfLessonProgram = frame => Reflect.get(frame?.play?.saved.setup ?? {}, "lesson") === "program";

/**
 * A request runs from the left to the right. Actors of one class share a column, and Akka's helpers stand nearest to the network.
 * @param {import("../run/frames.js").ShownActor[]} actors
 */
function columnsOf(actors) {
  /** @type {(actor: typeof actors[0]) => number} */
  const rankOf = ({ kind, node }) => Number(kind === "journal" || (kind === "library" && node !== "n1"));
  const ordered = [...actors].sort((one, other) => one.node.localeCompare(other.node) || rankOf(other) - rankOf(one));
  /** @type {Map<string, typeof actors>} */
  const columns = new Map();
  for (const actor of ordered) {
    const key = `${actor.node} ${actor.fields?.map(field => field.name).join() || actor.id}`;
    columns.set(key, [...columns.get(key) ?? [], actor]);
  }
  return [...columns.values()];
}

export class LessonProgram {
  element = make("div", { class: "lesson-program", hidden: "" });
  #stage = new ProgramStage();
  /** @type {string[]} What the goal allows, while it is the reader's turn. */
  #allowed = [];
  #backend;

  /** @param {import("../run/shots.js").ShotBackend} backend */
  constructor(backend) {
    this.#backend = backend;
    this.element.append(this.#stage);
    onEvent(this.element, "message", (flight, pill) => this.#chooseFate(flight.id, pill));
    backend.frames.add(frame => this.#draw(frame));
  }

  /** @param {import("../run/lesson-view.js").Lesson} lesson */
  show({ phase, goal }) {
    this.#allowed = phase === "goal" ? goal?.allowed ?? [] : [];
  }

  /** @param {import("../run/backend.js").Frame} frame */
  #draw(frame) {
    const { nodes = [], actors: { actors = [], hops = [] } = {} } = frame.akka ?? {};
    this.element.hidden = !isOfLessonProgram(frame);
    if (!this.element.hidden) this.#stage.show({ nodes, sides: [nodes.map(node => node.name)], actors, hops, columns: columnsOf(actors) });
  }

  /** @type {(id: number, pill: Element) => void} Where messages cannot be lost, a click delivers one at once. */
  #chooseFate(id, pill) {
    const hop = this.#backend.frame?.akka?.actors?.hops.find(known => known.id === id);
    if (hop?.standing !== "held" || !this.#allowed.some(command => command.startsWith("message"))) return;
    const moves = hop.moves.filter(move => this.#allowed.includes(`message ${commandOf(move)}`));
    const isFirst = hop.moves.some(move => commandOf(move) === "release");
    if (isFirst && moves.length === 1) return void this.#backend.move?.(moves[0].line);
    openMenu(pill, hop.label, "", !isFirst && make("p", {}, "It cannot overtake an earlier message between the same two actors."),
      make("div", { class: "fates" }, moves.map(move =>
        closingButton(FATES[commandOf(move)], () => this.#backend.move?.(move.line), { "data-line": move.line }))));
  }
}
