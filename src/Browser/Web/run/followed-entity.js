// One entity's way over the nodes: where it started, recovered and stopped. The stage marks its shard.
import { button, make, update } from "../base/dom.js";
import { textOf } from "./output.js";

const MAX_STEPS = 7;

export class FollowedEntity {
  element = make("p", { class: "following" });
  /** @type {Map<string, number>} Each step, and when the page learnt of it. A node that has ended no longer tells its own. */
  #steps = new Map();
  #askedAbout = "";
  #backend;
  #stage;

  /**
   * @param {import("./backend.js").Backend} backend
   * @param {import("../akka/stage.js").AkkaStage} stage
   */
  constructor(backend, stage) {
    this.#backend = backend;
    this.#stage = stage;
    let branch = 0;
    backend.frames.add(({ about, play }) => {
      const hasSwitched = branch !== (play?.branch ?? 0);
      branch = play?.branch ?? 0;
      if (stage.followed && (about || hasSwitched)) this.follow(about ? undefined : stage.followed);
      else this.#show();
    });
  }

  /** @param {import("../akka/residents.js").Followed} [followed] */
  follow(followed) {
    this.#stage.followed = followed;
    this.#stage.redraw();
    this.#steps = new Map();
    this.#askedAbout = "";
    this.#show();
  }

  #show() {
    const { followed } = this.#stage;
    const { akka, play, now = 0 } = this.#backend.frame ?? {};
    if (!followed || !akka) return update(this.element, undefined, () => undefined);
    const homes = akka.nodes.flatMap(({ name, view }) => view?.regions.filter(region => region.name === followed.region)
      .flatMap(region => region.shards).filter(shard => shard.id === followed.shard).map(({ entities }) => ({ name, entities })) ?? []);
    const where = homes.map(home => home.name).join(" and ") || "no node";
    const steps = [...this.#steps].filter(([, at]) => at <= now).map(([step]) => step).slice(-MAX_STEPS);
    update(this.element, [followed, where, steps], () => [make("b", {}, followed.entity), ` belongs to shard ${followed.shard}, on ${where}. `,
      steps.length > 0 && `Seen so far: ${steps.join(" → ")}`, " ", button("✕", () => this.follow(), { "aria-label": "Stop following" })]);

    // Only the present can be asked without running the cluster again.
    const news = JSON.stringify([homes, akka.entities.find(step => step.entity === followed.entity)]);
    if (news === this.#askedAbout || play?.at !== play?.length) return;
    this.#askedAbout = news;
    this.#ask(followed, now);
  }

  /** @type {(followed: import("../akka/residents.js").Followed, now: number) => Promise<void>} */
  async #ask({ region, entity }, now) {
    const steps = this.#steps;
    const outputs = await this.#backend.commands.read("cluster-sharding", "follow-entity", { region, entity });
    for (const [, node, , what, event] of outputs.flatMap(output => output.table?.rows ?? []).map(row => row.map(textOf))) {
      const step = `${what} on ${node}${event && ` at event ${event}`}`;
      if (!steps.has(step)) steps.set(step, now);
    }
    this.#show();
  }
}
