// One node of an Akka cluster. All on its card is what that node believes. A click on its name raises the event "member".
import { button, make, update } from "../base/dom.js";
import { counted, shorten } from "../base/words.js";
import { discIn, discOf, doubtsIn, doubtsOf } from "./glance.js";
import { membershipIn, membershipOf } from "./membership.js";
import { heldValue, mailboxOf, piece } from "./parts.js";
import { RegionBox, singletonsOf } from "./residents.js";
import { selfIn, toneOf } from "./words.js";

/** @typedef {import("../run/frames.js").AkkaNode} AkkaNode */

/** @param {AkkaNode} node */
export function standingOf({ life, view, isStandalone }) {
  if (life === "down") return { text: "not running", tone: "dim" };
  if (isStandalone && life === "running") return { text: life, tone: "good" };
  if (life !== "running" || !view) return { text: life, tone: life === "running" ? "dim" : "warn" };
  const status = selfIn(view)?.status ?? (view.hasEnded ? "shutting down" : "not a member");
  return { text: status, tone: toneOf(status) };
}

/** @param {import("../run/frames.js").NodeSnapshot} view */
const actorsOf = ({ restarts, deadLetters, mailboxes: [fullest] }) => [
  restarts > 0 && piece("restarts", "", counted(restarts, "restart")),
  deadLetters > 0 && piece("dead-letters", "", counted(deadLetters, "dead letter")),
  fullest?.queued > 1 && piece("backlog", "", mailboxOf(fullest.queued), `${fullest.queued} wait for ${shorten(fullest.path.replace(/.*\//, ""), 24)}`),
];

export class NodeCard {
  #head = button("", () => {}, { class: "name" });
  #doubts = make("div", { class: "doubts" });
  #membership = make("div", { class: "part membership" });
  #singletons = make("div", { class: "part singletons" });
  #regions = make("div", { class: "part" });
  #values = make("div", { class: "part" });
  #actors = make("p", { class: "dim actors" });
  /** @type {Map<string, RegionBox>} */
  #boxes = new Map();

  /** @param {string} name */
  constructor(name) {
    const residents = make("div", { class: "residents" }, this.#singletons, this.#regions, this.#values, this.#actors);
    this.element = make("div", { "data-node": name }, this.#head, this.#doubts, this.#membership, residents);
    this.element.addEventListener("click", ({ target }) => {
      if (/** @type {Element} */ (target).closest(".shard")) return;
      this.#head.dispatchEvent(new CustomEvent("member", { bubbles: true, detail: name }));
    });
  }

  /**
   * @param {AkkaNode} node
   * @param {import("../run/frames.js").CoordinatorView[]} coordinators
   * @param {import("../run/frames.js").HeldValue[]} values
   * @param {import("./residents.js").Followed} [followed]
   */
  show(node, coordinators, values, followed) {
    const { name, life, isStale, view } = node;
    const { text, tone } = standingOf(node);
    const badges = [view?.gossip.leader === name && "leader", view?.gossip.oldest === name && "oldest"].filter(Boolean);
    const member = selfIn(view) && view;
    const regions = member?.regions ?? [];
    this.element.className = `node ${life} ${isStale ? "stale" : ""}`;
    const disc = discIn(node);
    const doubts = member && life === "running" && doubtsIn(member);
    update(this.#doubts, doubts, () => doubts && doubtsOf(doubts));
    update(this.#head, [text, badges, disc], () => [discOf(disc), " ",
      life === "running" ? piece("status", tone, text) : make("span", { class: tone }, text), " ",
      badges.map(badge => piece(`${badge}`, `badge ${badge}`, badge))]);
    update(this.#membership, view && membershipIn(view), () => view && membershipOf(view));
    update(this.#singletons, [member?.singletons, member?.proxies], () => member && singletonsOf(member));
    update(this.#values, values, () => values.map(heldValue));
    update(this.#actors, [view?.restarts, view?.deadLetters, view?.mailboxes[0]], () => view && actorsOf(view));
    this.#boxes = new Map(regions.map(region => {
      const key = `${region.name} ${region.isProxy}`;
      const box = this.#boxes.get(key) ?? new RegionBox();
      box.show(region, coordinators.filter(known => known.region === region.name).flatMap(known => known.moving), followed);
      return [key, box];
    }));
    update(this.#regions, [...this.#boxes.keys()], () => [...this.#boxes.values()].map(box => box.element));
  }
}
