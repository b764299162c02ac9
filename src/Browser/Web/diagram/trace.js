// The data of a diagram, and what follows from it: lanes, causes, and the event to show first.
import { byEvent, DECISION, LOST, NO_EFFECT } from "./data.js";

// How an event relates to the chosen one.
export const CONCURRENT = 0;
export const PAST = 1;
export const FUTURE = 2;
export const CHOSEN = 3;

export class Trace {
  #lies;
  #allLanes;

  /** @param {import("./data.js").DiagramData} data */
  constructor(data) {
    const { events, messages } = data;
    this.data = data;
    this.events = events;
    this.messages = messages;
    this.count = events.at.length;
    this.countsSteps = data.source === "checker";
    this.brokenAt = data.violation?.event ?? -1;
    this.kinds = new Set(data.kinds.filter((_, kind) => events.kind.includes(kind)));
    this.lanesOfNode = data.nodes.map((_, node) => data.lanes.flatMap(([owner], lane) => owner === node ? [lane] : []));
    this.illustration = data.illustration ?? { moments: [], labels: [], plumbing: [], traitors: [], lies: [] };
    this.notes = byEvent(data.notes);
    this.highlights = byEvent(data.highlights);
    // Messages without effect, which their receivers ignore, are only listed in the panel.
    this.inFlight = [...messages.to.keys()].filter(message => messages.to[message] < 0 && messages.lost[message] !== NO_EFFECT);
    this.lostCount = messages.lost.filter(fate => fate === LOST).length;
    this.#lies = new Set(this.illustration.lies);
    this.#allLanes = [...data.lanes.keys()];
  }

  /** @param {number} index */
  text(index) {
    return index < 0 ? "" : this.data.texts[index];
  }

  /** @param {number} event */
  kindOf(event) {
    return this.data.kinds[this.events.kind[event]];
  }

  /** @param {number} event What the network does to a message stands on no lane. */
  isInNetwork(event) {
    const kind = this.kindOf(event);
    return kind === "drop" || kind === "duplicate";
  }

  /** @param {number} lane */
  nodeOf(lane) {
    return lane >= 0 ? this.data.lanes[lane][0] : -2 - lane;
  }

  /** @param {number} lane */
  laneName(lane) {
    return lane < 0 ? "outside" : `${this.data.nodes[this.nodeOf(lane)]}/${this.data.lanes[lane][1]}`;
  }

  /** @param {number} event */
  lanesOf(event) {
    const lane = this.events.lane[event];
    return lane >= 0 ? [lane] : this.lanesOfNode[this.nodeOf(lane)] ?? [];
  }

  /** @param {number} message */
  isLie(message) {
    return this.#lies.size > 0 && this.#lies.has(`${this.messages.from[message]} ${this.laneName(this.messages.lane[message])}`);
  }

  /** @param {number} event */
  sentBy(event) {
    const { from } = this.messages;
    const sent = [];
    for (let message = from.indexOf(event); message >= 0; message = from.indexOf(event, message + 1)) sent.push(message);
    return sent;
  }

  /**
   * The violation, or else the last highlight; of a snapshot, where it began. What never comes true has no single event at which it is
   * false: then where the part that repeats begins, or the end.
   */
  get mainEvent() {
    const { violation, loopsTo, highlights } = this.data;
    if (this.brokenAt >= 0) return this.brokenAt;
    if (loopsTo >= 0) return loopsTo;
    if (violation) return this.count - 1;
    const [last = -1, lastKind, lastText] = highlights.at(-1) ?? [];
    if (lastKind === DECISION && this.illustration.moments.length > 0) return last;
    return highlights.find(([, kind, text]) => kind === lastKind && text === lastText)?.[0] ?? -1;
  }

  /**
   * An event that the diagram folds into another (a sending, a note) gives the one before it.
   * @param {number} number For a simulated run, as lab replay counts; otherwise from 1.
   */
  eventNumbered(number) {
    if (this.data.source !== "simulator") return Number.isInteger(number) && number >= 1 && number <= this.count ? number - 1 : -1;
    const { index } = this.events;
    let found = -1;
    for (let event = 0; event < this.count; event++) {
      if (index[event] <= number && (found < 0 || index[event] > index[found])) found = event;
    }
    return found;
  }

  /**
   * Happened-before (Lamport 1978): the order on a lane, and from each sending to its receipt.
   * @param {number} chosen
   */
  relationsTo(chosen) {
    const { cause } = this.events;
    const relations = new Uint8Array(this.count);
    const reached = new Uint8Array(this.data.lanes.length);
    relations[chosen] = PAST;
    for (let event = chosen; event >= 0; event--) {
      if (!this.#reaches(reached, event, relations[event] === PAST)) continue;
      relations[event] = PAST;
      if (cause[event] >= 0) relations[cause[event]] = PAST;
    }
    reached.fill(0);
    for (let event = chosen; event < this.count; event++) {
      const isCaused = event === chosen || (cause[event] >= 0 && relations[cause[event]] === FUTURE);
      if (this.#reaches(reached, event, isCaused)) relations[event] = FUTURE;
    }
    relations[chosen] = CHOSEN;
    return relations;
  }

  /**
   * Whether a search reaches an event, by a message or along a lane. If so, it has reached all of the event's lanes.
   * @param {Uint8Array} reached By lane.
   * @param {number} event
   * @param {boolean} isByMessage
   */
  #reaches(reached, event, isByMessage) {
    if (this.isInNetwork(event)) return isByMessage;
    const lanes = this.kindOf(event) === "step" ? this.#allLanes : this.lanesOf(event);
    if (!isByMessage && !lanes.some(lane => reached[lane])) return false;
    for (const lane of lanes) reached[lane] = 1;
    return true;
  }
}
