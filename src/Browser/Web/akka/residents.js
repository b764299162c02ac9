// The lower half of a node's card: its singletons and its shards.
import { button, make, say, update } from "../base/dom.js";
import { counted, number, shorten } from "../base/words.js";
import { meter } from "./membership.js";
import { mailboxOf, singletonPart } from "./parts.js";
import { seconds, singletonName } from "./words.js";

/** @typedef {import("../run/frames.js").NodeSnapshot} Snapshot */
/** @typedef {{region: string, shard: string, entity: string}} Followed */

const MAX_DOTS = 6;
const MAX_TILES = 24;
const IDLE_STATES = ["Start", "Younger", "End"];

/** @type {(manager: import("../run/frames.js").ManagerView, margin: number) => HTMLElement} */
function singletonChip({ path, role, state, runs, waitsFor, startsInMillis }, margin) {
  const wait = startsInMillis === undefined ? waitsFor && `waits for ${waitsFor}` : `starts within ${seconds(startsInMillis)}`;
  const name = singletonName(path, role);
  return make("div", { "class": `singleton ${runs ? "runs" : ""}`, "data-resident": runs && (role ? `${path} ${role}` : path),
    "data-part": singletonPart(path) },
    make("b", {}, `${runs ? "★" : "☆"} ${name}`),
    (state !== "Oldest" || !runs) && ` ${[state, wait].filter(Boolean).join(": ")}`,
    startsInMillis !== undefined && meter(startsInMillis / margin, "warn"));
}

/** @param {Snapshot} view */
export function singletonsOf({ singletons, proxies, settings }) {
  return [
    singletons.filter(({ runs, state }) => runs || !IDLE_STATES.includes(state))
      .map(manager => singletonChip(manager, settings.removalMarginMillis)),
    proxies.map(({ singleton, target, buffered = 0 }) => make("p", { "class": buffered ? "warn" : "dim routine", "data-part": "proxy" },
      `proxy of ${singletonName(singleton)} `, target ? `→ ${target}` : `buffers ${number(buffered)}`)),
  ];
}

/** A region and its shards. Tiles are kept from frame to frame, so that they can be clicked. A click raises the event "shard". */
export class RegionBox {
  #title = make("p", { class: "dim contents" });
  #trouble = make("p", { class: "warn" });
  #shelf = make("div", { class: "shards" });
  element = make("div", { "class": "region", "data-part": "shards" }, this.#title, this.#shelf, this.#trouble);
  /** @type {Map<string, HTMLElement>} */
  #tiles = new Map();
  /** @type {import("../run/frames.js").RegionView | undefined} */
  #region;

  /** @type {(region: import("../run/frames.js").RegionView, moving: string[], followed?: Followed) => void} */
  show(region, moving, followed) {
    const { name, isProxy, shardCount, entities, coordinator, buffered } = region;
    /** @param {string} id */
    const isFollowed = id => followed?.region === name && followed.shard === id;
    const shards = region.shards.filter(({ id }, place) => place < MAX_TILES || isFollowed(id))
      .sort((one, other) => one.id.length - other.id.length || Number(one.id > other.id) - 0.5);
    const contents = `${counted(shardCount, "shard")}, ${number(entities)} ${entities === 1 ? "entity" : "entities"}`;
    this.#region = region;
    say(this.#title, `${name}: ${isProxy ? "only a proxy" : contents}`);
    const troubles = [!coordinator && "has not found its coordinator", buffered && `buffers ${counted(buffered, "message")}`];
    update(this.#trouble, troubles, () => [buffered ? mailboxOf(buffered) : undefined, troubles.filter(Boolean).join("; ") || undefined]);
    this.#tiles = new Map(shards.map(({ id }) => [id, this.#tiles.get(id) ?? this.#newTile(name, id)]));
    update(this.#shelf, [shardCount, ...this.#tiles.keys()], () =>
      [...this.#tiles.values(), shardCount > shards.length && `and ${shardCount - shards.length} more`]);
    for (const { id, entities: count } of shards) {
      const tile = /** @type {HTMLElement} */ (this.#tiles.get(id));
      tile.classList.toggle("moving", moving.includes(id));
      tile.classList.toggle("followed", isFollowed(id));
      update(tile, count, () => [make("b", {}, `#${shorten(id, 8)}`),
        make("span", {}, count > MAX_DOTS ? number(count) : Array.from({ length: count }, () => make("i")))]);
    }
  }

  /** @type {(region: string, id: string) => HTMLElement} */
  #newTile(region, id) {
    const tile = button("", () => {
      const detail = { region, shard: this.#region?.shards.find(shard => shard.id === id) };
      tile.dispatchEvent(new CustomEvent("shard", { bubbles: true, detail }));
    }, { "class": "shard", "data-resident": `${region} ${id}`, "title": `Shard ${id}. Each dot is an entity.` });
    return tile;
  }
}
