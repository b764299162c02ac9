// What the reader can see of a member or a shard, and do to it.
import { phiOf } from "../akka/words.js";
import { closingButton, openMenu, openSheet } from "../base/dialogs.js";
import { button, make, put } from "../base/dom.js";
import { counted } from "../base/words.js";
import { openActorMenu } from "./actor-menu.js";
import { isStarved } from "./akka-frames.js";
import { elementsOf, textOf } from "./output.js";

/** @typedef {import("./backend.js").Backend} Backend */

const MAX_ACTORS = 300;

/** @type {(headings: string[], rows: unknown[][]) => HTMLElement} */
const tableOf = (headings, rows) => make("div", { class: "wide", tabindex: 0 }, make("table", {},
  make("tr", {}, headings.map(heading => make("th", {}, heading))), rows.map(row => make("tr", {}, row.map(cell => make("td", {}, cell))))));

/** @type {(backend: Backend, node: string) => void} */
function openActors({ commands }, node) {
  const body = make("div", { class: "actor-tree" });

  /** @param {string} start */
  async function showTree(start) {
    const outputs = await commands.read("actor", "hierarchy", { node, start, depth: 3 });
    const rows = outputs.flatMap(output => output.table?.rows ?? []).map(row => row.map(textOf));
    put(body, rows.length === 0 ? outputs.map(elementsOf) : tableOf(["actor", "type", "in its mailbox", "fault"],
      rows.slice(0, MAX_ACTORS).map(([path, type, , queued]) => [
        make("code", { title: path }, path === start ? path : path.slice(start.length).replace(/[^/]*\//g, "\u00a0\u00a0")), type, queued,
        path !== start && closingButton("Crash", () => commands.run("actor", "crash", { path, node }), { "aria-label": `Crash ${path}` }),
      ])), rows.length > MAX_ACTORS && make("p", { class: "hint" }, `And ${counted(rows.length - MAX_ACTORS, "more actor")}.`));
  }

  openSheet(`The actors of ${node}`,
    make("div", { class: "buttons" }, ["/user", "/system/sharding", "/system"].map(start => button(start, () => showTree(start))),
      button("Dead letters", async () => put(body, (await commands.read("actor", "dead-letters")).map(elementsOf)))),
    make("p", { class: "hint" }, "Crash makes an actor throw an exception. Its parent then decides whether to restart it."), body);
  showTree("/user");
}

/** @param {import("./frames.js").NodeSnapshot} view */
const membersOf = ({ gossip, heartbeats }) => gossip.members.length > 0 && tableOf(["member", "incarnation", "roles", "version", "phi"],
  gossip.members.map(({ node, status, uid, roles, version }) =>
    [`${node} ${status}`, uid, roles.join(", "), version, heartbeats.filter(({ peer }) => peer === node).map(phiOf)]));

/** @type {(backend: Backend, name: string, card: Element) => void} */
export function openMemberMenu(backend, name, card) {
  const { commands, frame } = backend;
  const { view, life, isStandalone } = frame?.akka?.nodes.find(node => node.name === name) ?? {};
  /** @type {(label: string, palette: string, command: string, values: import("./commands.js").Values) => unknown} */
  const action = (label, palette, command, values) =>
    commands.find(palette, command) && closingButton(label, () => commands.run(palette, command, values));
  openActorMenu(backend, `${name}/`, card, view && membersOf(view), make("div", { class: "buttons" },
    life === "running" && commands.find("actor", "hierarchy") && closingButton("Its actors…", () => openActors(backend, name)),
    life === "running" && !isStandalone && action("Leave", "cluster", "leave", { node: name }),
    !isStandalone && action("Mark as down", "cluster", "down", { node: name }),
    life === "running" && action("Starve", "node", "starve", { nodes: name }),
    life === "running" && (!frame?.isApplication || isStarved(frame, name)) && action("Stop starving", "node", "resume", { nodes: name })));
}

/**
 * @param {string} region
 * @param {import("./frames.js").ShardView} shard
 * @param {Element} tile
 * @param {(followed: import("../akka/residents.js").Followed) => void} follow
 */
export function openShardMenu(region, { id, names }, tile, follow) {
  openMenu(tile, `Shard ${id}`, ` of ${region}`,
    make("p", {}, "A shard is a group of entities that move together. An entity starts when a message reaches it."),
    make("div", { class: "buttons" }, names.map(entity => closingButton(`Follow ${entity}`, () => follow({ region, shard: id, entity })))));
}
