// The messages of a cluster at full speed. They are real ones, but sampled, and slowed down until the eye can follow.
import { calm } from "../base/dom.js";
import { number } from "../base/words.js";

const FLIGHT_MS = 900;
const MAX_SPAN_MS = 1500;
const FORGET_MS = 4000;
const SAMPLES_A_SECOND = 10;

export class Traffic {
  /** @type {import("../stage/messages.js").Flight[]} */
  #flights = [];
  /** @type {{at: number, millis: number, sent: number}[]} */
  #periods = [];
  #count = 0;

  /** The rate of the last few seconds; empty if nothing was sent. */
  get sentence() {
    const sent = this.#periods.reduce((sum, period) => sum + period.sent, 0);
    const millis = this.#periods.reduce((sum, period) => sum + period.millis, 0);
    return sent ? `${number(sent * 1000 / millis)} messages/s between nodes. A sample is drawn, slowed down.` : "";
  }

  /**
   * @param {import("../run/frames.js").PartFrame[]} senders
   * @param {number} millis How long the period was that their messages are from.
   * @returns {import("../stage/stage.js").Motion}
   */
  add(senders, millis) {
    const now = performance.now();
    const span = Math.min(millis, MAX_SPAN_MS);
    const sent = senders.reduce((sum, sender) => sum + sender.sent, 0);
    if (millis) this.#periods = [...this.#periods.filter(period => now - period.at < FORGET_MS), { at: now, millis, sent }];
    this.#flights = this.#flights.filter(flight => !calm.matches && flight.left > (now - FLIGHT_MS) * 1000);

    // The same share of every node's messages, or a leader would seem to get more answers than it sends questions.
    const share = Math.min(1, SAMPLES_A_SECOND * span / 1000 / sent);
    for (const { node, sent: own, messages } of senders) {
      for (const sample of messages.filter(({ isLie }) => isLie || Math.random() < share * own / messages.length)) {
        const { name, isLie, isLost, age, to, fromRole, toRole } = sample;
        const left = (calm.matches ? now - age % FLIGHT_MS : now + span - age) * 1000;
        const message = { key: { from: `${node}/${fromRole}` }, to: `${to}/${toRole}`, name, isLie, lostTo: isLost ? "a fault" : "" };
        this.#flights.push({ id: this.#count++, left, due: left + FLIGHT_MS * 1000, isSample: true, message });
      }
    }
    return { now: now * 1000, slow: 1, horizon: this.#flights.length ? span + FLIGHT_MS : 0, flights: this.#flights, timers: [] };
  }
}
