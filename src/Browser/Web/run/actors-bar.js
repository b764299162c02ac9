// The controls of a program's actors: the way between the cluster, the actors and one node, the search, and the steps by message.
import { button, make, put, update } from "../base/dom.js";
import { isStandalone } from "./akka-frames.js";
import { openRecordSearch } from "./record-search.js";

export class ActorsBar {
  /** A page may move these two. */
  views = make("div", { "class": "buttons views", "role": "group", "aria-label": "What the stage shows" });
  steps = make("div", { class: "buttons message-steps" });
  #backend;

  /** @param {import("./backend.js").Backend} backend */
  constructor(backend) {
    this.#backend = backend;
    put(this.steps, make("div", { class: "joined" },
      button("◂", () => this.#step("previous-message"), { "aria-label": "Previous message", "aria-keyshortcuts": "," }),
      button("Next message", () => this.#step("next-message"), { "class": "primary", "aria-keyshortcuts": "m" })));
    backend.frames.add(frame => this.#show(frame));
  }

  /** @param {"next-message" | "previous-message"} move */
  #step(move) {
    this.#backend.pause();
    this.#backend.tryTo({ do: move });
  }

  /** @param {import("./backend.js").Frame} frame */
  #show({ akka, isApplication }) {
    const backend = this.#backend;
    const { actors } = akka ?? {};
    const node = backend.actorsLook?.node;
    const hasCluster = !isStandalone(akka);
    this.views.hidden = !isApplication || !backend.canChangeLook;
    this.steps.hidden = !actors || backend.isLive;
    update(this.views, [Boolean(actors), node, hasCluster], () => !actors ? button("Show the actors", () => backend.lookAtActors({})) : [
      hasCluster && button("Show the cluster", () => backend.lookAtActors(undefined)),
      node && button("All nodes", () => backend.lookAtActors({ ...backend.actorsLook, node: undefined })),
      button("Search", () => openRecordSearch(backend), { "aria-keyshortcuts": "/" }),
    ]);
  }
}
