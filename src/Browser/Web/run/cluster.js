// <run-cluster> is the stage of a run, with its headline and its faults. What the reader does there becomes a command.
import { button, make, onEvent, say, update } from "../base/dom.js";
import { shorten } from "../base/words.js";
import { ActorStage } from "../stage/stage.js";
import { viewOf } from "../stage/view.js";
import { openActorMenu } from "./actor-menu.js";
import { AkkaCluster } from "./akka-cluster.js";
import { isStarved } from "./akka-menus.js";
import { openMessageMenu } from "./message-menu.js";
import { isStandalone } from "./program-console.js";

/** @typedef {import("./backend.js").Backend} Backend */

/** @param {Backend} backend */
export function stageOf(backend) {
  const stage = new ActorStage();
  backend.frames.add(frame => {
    const { scenario, motion } = backend;
    if (motion && !frame.isApplication) stage.show(viewOf(frame, scenario), motion, scenario?.traits?.messages ?? []);
  });
  backend.ticks.add(clock => stage.setClock(clock));
  return stage;
}

export class RunCluster extends HTMLElement {
  #headline = make("h2", { "class": "headline", "aria-live": "polite" });
  #byRole = button("by role", () => this.#arrange(false), { "aria-current": true });
  #byNode = button("by node", () => this.#arrange(true));
  #grouping = make("div", { "class": "joined", "role": "group", "aria-label": "Arrangement" }, this.#byRole, this.#byNode);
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

  /** @param {Backend} backend */
  constructor(backend) {
    super();
    this.#backend = backend;
    this.#stage = stageOf(backend);
    const actions = [this.#kill, this.#onOldest, this.#add, this.#revive, this.#heal];
    this.append(make("div", { class: "head" }, this.#headline, this.#grouping, actions), this.#stage, new AkkaCluster(backend), this.#rules);
    backend.frames.add(frame => this.#show(frame));
    onEvent(this, "message", (flight, pill) => openMessageMenu(backend, flight, pill));
    onEvent(this, "actor", (address, card) => openActorMenu(backend, address, card));
    onEvent(this, "sever", ({ links, groups }) => {
      const add = backend.frame?.cuts.length ? true : undefined;
      if (groups) this.#run("partition", "split", { groups: groups.join("|"), add });
      else this.#run("partition", "one-way", { links: links.join(), add });
    });
  }

  /** @param {import("./backend.js").Frame} frame */
  #show(frame) {
    const { scenario, commands } = this.#backend;
    const { actors, cuts } = viewOf(frame, scenario);
    const leader = this.#leader();
    const who = leader ? `${leader} leads, ` : scenario?.hasLeaders ? "No leader, " : "";
    say(this.#headline, `${who}${this.#backend.nodesThatAre("running").length} of ${frame.nodes.length} ${frame.isApplication ? "running" : "up"}`);
    this.#stage.hidden = Boolean(frame.isApplication);
    this.#add.hidden = !frame.isApplication || isStandalone(frame.akka) || !commands.find("node", "add");
    for (const action of this.#onOldest) Object.assign(action, { hidden: this.#add.hidden, disabled: !this.#oldest() });
    this.#grouping.hidden = actors.every(actor => actor.isMain);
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
