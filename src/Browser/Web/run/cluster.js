// <run-cluster> is the stage of a run, with its headline and its faults. What the reader does there becomes a command.
import { button, make, onEvent, put, say, update } from "../base/dom.js";
import { shorten } from "../base/words.js";
import { ActorStage } from "../stage/stage.js";
import { viewOf } from "../stage/view.js";
import { openActorMenu } from "./actor-menu.js";
import { isStandalone, isStarved } from "./akka-frames.js";
import { openMessageMenu } from "./message-menu.js";
import { chooseWay, waysOf } from "./ways.js";

/** @typedef {import("./backend.js").Backend} Backend */

/** @param {Backend} backend */
export function stageOf(backend) {
  const stage = new ActorStage();
  backend.frames.add(frame => {
    const { scenario, motion } = backend;
    stage.canHeal = Boolean(backend.commands.find("partition", "heal"));
    if (motion && !frame.isApplication) stage.show(viewOf(frame, scenario), motion);
  });
  backend.ticks.add(clock => stage.setClock(clock));
  return stage;
}

export class RunCluster extends HTMLElement {
  /** A page may move these four. */
  headline = make("h2", { "class": "headline", "aria-live": "polite" });
  actions = make("div", { class: "buttons" });
  grouping = make("div", { "class": "joined", "role": "group", "aria-label": "Arrangement" });
  fieldsOpener = button("Fields", () => this.showFields(this.fieldsOpener.ariaPressed !== "true"), { "aria-pressed": "false" });
  #byRole = button("by role", () => this.#arrange(false), { "aria-current": true });
  #byNode = button("by node", () => this.#arrange(true));
  #kill = button("Kill the leader", () => this.#run("node", "kill", { nodes: this.#leader() }), { "aria-keyshortcuts": "k" });
  #onOldest = [
    button("Split off the oldest", () => this.#run("partition", "isolate", { nodes: this.#oldest() }), { class: "primary" }),
    button("Kill the oldest", () => this.#run("node", "kill", { nodes: this.#oldest() }), { "aria-keyshortcuts": "k" }),
  ];
  #add = button("Add a node", () => this.#run("node", "add"));
  #revive = button("Start all", () => this.#startAll(), { "aria-keyshortcuts": "a" });
  #heal = button("Heal all links", () => this.#run("partition", "heal"), { "aria-keyshortcuts": "h" });
  #rules = make("div", { class: "buttons rules" });
  #backend;
  #stage;
  #akka;

  /**
   * @param {Backend} backend
   * @param {import("./akka-cluster.js").AkkaCluster} [akka]
   */
  constructor(backend, akka) {
    super();
    this.#backend = backend;
    this.#stage = stageOf(backend);
    this.#akka = akka;
    put(this.grouping, this.#byRole, this.#byNode);
    put(this.actions, this.#kill, this.#onOldest, this.#add, this.#revive, this.#heal);
    const head = make("div", { class: "head" }, this.headline, this.grouping, this.fieldsOpener, this.actions);
    put(this, head, this.#stage, akka, this.#rules);
    backend.frames.add(frame => this.#show(frame));
    onEvent(this, "message", (flight, pill) => {
      const isWaiting = backend.frame?.play?.offers && flight.commands?.includes("deliver");
      const ways = backend.frame?.play?.offers?.filter(offer => offer.flight === flight.id && offer.kind === "step") ?? [];
      if (!isWaiting) openMessageMenu(backend, flight, pill);
      else if (ways.length > 1) this.#choose(ways, pill);
      else if (!this.#isAboutToChange()) backend.commands.steer("deliver", { message: flight.id });
    });
    onEvent(this, "message-menu", (flight, pill) => openMessageMenu(backend, flight, pill));
    onEvent(this, "take", (move, prompt) => this.#choose(waysOf(backend.frame?.play?.offers ?? [], move), prompt));
    onEvent(this, "heal", () => this.#run("partition", "heal"));
    onEvent(this, "actor", (address, card) => openActorMenu(backend, address, card));
    onEvent(this, "sever", ({ links, groups }) => {
      const add = backend.frame?.cuts.length ? true : undefined;
      if (groups) this.#run("partition", "split", { groups: groups.join("|"), add });
      else this.#run("partition", "one-way", { links: links.join(), add });
    });
  }

  /** The faults of an Akka cluster that a first screen does without. A page may move them. */
  get rarerActions() {
    return [this.#onOldest[1], this.#add];
  }

  /** @param {boolean} isWanted */
  showFields(isWanted) {
    this.fieldsOpener.ariaPressed = String(isWanted);
    this.#stage.showsFields = isWanted;
    if (this.#akka) this.#akka.showsFields = isWanted;
  }

  /** @param {import("./backend.js").Frame} frame */
  #show(frame) {
    const { scenario, commands } = this.#backend;
    const { actors, cuts } = viewOf(frame, scenario);
    const leader = this.#leader();
    const who = leader ? `${leader} leads, ` : scenario?.hasLeaders ? "No leader, " : "";
    say(this.headline, `${who}${this.#backend.nodesThatAre("running").length} of ${frame.nodes.length} ${frame.isApplication ? "running" : "up"}`);
    this.#stage.hidden = Boolean(frame.isApplication);
    this.#add.hidden = !frame.isApplication || isStandalone(frame.akka) || !commands.find("node", "add");
    for (const action of this.#onOldest) Object.assign(action, { hidden: this.#add.hidden, disabled: !this.#oldest() });
    this.#onOldest[0].hidden ||= Boolean(frame.akka?.actors);
    this.grouping.hidden = actors.every(actor => actor.isMain);
    this.fieldsOpener.hidden = !actors.some(actor => actor.face) && (!frame.akka || isStandalone(frame.akka));
    this.#kill.hidden = !scenario?.hasLeaders || !commands.find("node", "kill");
    this.#kill.disabled = !leader;
    this.#revive.hidden = !commands.find("node", "start");
    this.#revive.disabled = !frame.nodes.some(({ life }) => life === "down" || life === "paused");
    this.#heal.hidden = (isStandalone(frame.akka) && frame.nodes.length === 1) || !commands.find("partition", "heal");
    this.#heal.disabled = frame.cuts.length === 0 && !frame.flaps;
    const starved = frame.nodes.map(node => node.name).filter(name => isStarved(frame, name));
    update(this.#rules, [frame.rules, frame.flaps, cuts, starved], () => [
      starved.map(nodes => button(`${nodes} is starved ✕`, () => this.#run("node", "resume", { nodes }))),
      frame.flaps && button("links are flapping ✕", () => this.#run("partition", "heal")),
      cuts.map(links => button(`${links.replace(">", " → ")} is cut ✕`, () => this.#run("partition", "heal", { links }))),
      frame.rules.map(({ id, text }) => button(`${shorten(text, 64)} ✕`, () => this.#run("link", "clear", { id }), { title: `Remove ${text}` })),
    ]);
  }

  /** @type {(ways: import("./frames.js").OfferFrame[], beside: Element) => void} */
  #choose(ways, beside) {
    if (this.#isAboutToChange()) return;
    this.#backend.pause();
    chooseWay(ways, beside, move => this.#backend.tryTo({ do: "take", move }));
  }

  /** Each step numbers the messages anew, so a click during a step could deliver another message than the one under it. */
  #isAboutToChange() {
    return Boolean(this.closest("[aria-busy=true]"));
  }

  /** @type {(palette: string, command: string, values?: import("./commands.js").Values) => void} */
  #run(palette, command, values) {
    if (this.#backend.commands.find(palette, command)) this.#backend.commands.run(palette, command, values);
  }

  /** @returns {string | undefined} Of the running nodes that believe they lead, the one with the highest term. */
  #leader() {
    const running = this.#backend.nodesThatAre("running");
    return this.#backend.scenario?.parts.filter(part => part.leads !== undefined && running.includes(part.node))
      .sort((one, other) => Number(other.leads) - Number(one.leads))[0]?.node;
  }

  /** @returns {string | undefined} The first running node that is the oldest member of its own cluster. */
  #oldest() {
    return this.#backend.frame?.akka?.nodes.find(({ name, view }) => view?.gossip.oldest === name)?.name;
  }

  #startAll() {
    for (const [life, verb] of [["down", "start"], ["paused", "resume"]]) {
      const nodes = this.#backend.nodesThatAre(life).join();
      if (nodes) this.#run("node", verb, { nodes });
    }
  }

  /** @param {boolean} isByNode */
  #arrange(isByNode) {
    this.#byRole.ariaCurrent = String(!isByNode);
    this.#byNode.ariaCurrent = String(isByNode);
    this.#stage.isByNode = isByNode;
  }
}

customElements.define("run-cluster", RunCluster);
