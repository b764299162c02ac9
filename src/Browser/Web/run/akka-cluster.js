// <akka-cluster> is the Akka cluster of a run: its stage, the entity that the reader follows, and what its users get.
import { AkkaStage } from "../akka/stage.js";
import { make, onEvent, say, update } from "../base/dom.js";
import { viewOf } from "../stage/view.js";
import { openMemberMenu, openShardMenu } from "./akka-menus.js";
import { chartsOf } from "./charts.js";
import { FollowedEntity } from "./followed-entity.js";
import { ActorsBar } from "./actors-bar.js";
import { ProgramActors } from "./program-actors.js";
import { ProgramConsole } from "./program-console.js";

export class AkkaCluster extends HTMLElement {
  #stage = new AkkaStage();
  #chart = make("div", { class: "charts" });
  #totals = make("p", { class: "hint" });
  #users = make("div", { class: "users" }, this.#chart, this.#totals);

  /** @param {import("./backend.js").Backend} backend */
  constructor(backend) {
    super();
    const followed = new FollowedEntity(backend, this.#stage);
    this.bar = new ActorsBar(backend);
    this.hidden = true;
    this.append(this.bar.views, this.#stage, new ProgramActors(backend), followed.element, new ProgramConsole(backend), this.#users);
    onEvent(this, "member", (name, card) => openMemberMenu(backend, name, card));
    onEvent(this, "shard", ({ region, shard }, tile) => openShardMenu(region, shard, tile, entity => followed.follow(entity)));
    backend.frames.add(() => this.#show(backend));
    new ResizeObserver(() => this.#show(backend)).observe(this);
  }

  /** @param {boolean} value */
  set showsFields(value) {
    this.#stage.showsFields = value;
    this.#stage.redraw();
  }

  /** @param {import("./backend.js").Backend} backend */
  #show({ frame, scenario, commands }) {
    const { periods = [], load } = scenario ?? {};
    this.hidden = !frame?.akka;
    if (!frame?.akka) return;
    this.#users.hidden = !frame.isApplication || (!load && periods.length === 0);
    this.#stage.hidden = Boolean(frame.akka.actors);
    this.#chart.hidden = this.#stage.hidden;
    say(this.#totals, load?.remark ?? " ");
    if (this.#stage.hidden) return;
    const width = this.#chart.clientWidth;
    update(this.#chart, [Math.floor(frame.now / 2e6), periods.at(-1), width],
      () => chartsOf(frame, periods, width, { hasLatency: false }));
    this.#stage.isCompact = !frame.isApplication;
    this.#stage.canHeal = Boolean(commands?.find("partition", "heal"));
    this.#stage.show(frame.akka, viewOf(frame, scenario).sides);
  }
}

customElements.define("akka-cluster", AkkaCluster);
