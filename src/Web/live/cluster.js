// The page's stage, with the headline and the faults around it. What the reader does there becomes a command.
import "./stage.js";
import { act } from "./actions.js";
import { button, make, say, shorten, update } from "./dom.js";
import { part, scenario } from "./held.js";
import { hasCommand, lab, leader, nodesThatAre } from "./lab.js";
import { openNodeMenu } from "./menus.js";
import { openMessageMenu } from "./message-menu.js";
import { viewOf } from "./stage-view.js";

/** @typedef {import("./stage-view.js").Cluster & {flaps?: boolean, rules: {id: string, text: string}[]}} Frame */

const MAX_LISTED = 6;

export const stage = /** @type {import("./stage.js").ActorStage} */ (part("stage"));

const frameNow = () => /** @type {Frame} */ (/** @type {unknown} */ (lab.frame));

/** @param {import("./stage.js").Motion} motion */
export function showCluster(motion) {
  const frame = frameNow();
  const view = viewOf(frame, scenario());
  const leads = leader();
  const hasLeaders = scenario()?.hasLeaders;
  say(part("headline"), `${leads ? `${leads.node} leads, ` : hasLeaders ? "No leader, " : ""}${nodesThatAre("running").length} of ${frame.nodes.length} up`);
  Object.assign(part("kill-leader"), { hidden: !hasLeaders, disabled: !leads });
  part("revive").toggleAttribute("disabled", !nodesThatAre("down").length && !nodesThatAre("paused").length);
  part("heal").toggleAttribute("disabled", !frame.cuts.length && !frame.flaps);
  part("grouping").hidden = view.actors.every(actor => actor.isMain);
  update(part("rules"), [frame.rules, frame.flaps, view.cuts], () => [
    frame.flaps && button("links are flapping ✕", () => act("partition", "heal")),
    view.cuts.map(links => button(`${links.replace(">", " → ")} is cut ✕`, () => act("partition", "heal", { links }))),
    frame.rules.map(({ id, text }) => button(`${shorten(text, 64)} ✕`, () => act("link", "clear", { id }), { title: `Remove ${text}` })),
  ]);
  stage.show(view, motion, scenario()?.traits?.messages ?? []);
}

/** @param {string} address */
function mailOf(address) {
  const coming = scenario()?.time?.flights.map(flight => flight.message).filter(message => message.to === address && !message.lostTo);
  const listed = coming?.slice(0, MAX_LISTED).map(({ label, name, key }) => `${label ?? name} from ${key.from}`).join("; ");
  return coming && make("p", {}, make("b", {}, "On the way to its mailbox: "), listed || "nothing", coming.length > MAX_LISTED && "; …");
}

/** @param {(address: string) => unknown} detailsOf What the back end knows of an actor. */
export function connectStage(detailsOf) {
  /** @type {(type: string, handle: (detail: CustomEvent["detail"], target: Element) => unknown) => void} */
  const on = (type, handle) => stage.addEventListener(type, event =>
    handle(/** @type {CustomEvent} */ (event).detail, /** @type {Element} */ (event.target)));

  on("message", openMessageMenu);
  on("actor", (address, card) => {
    const [node, role] = address.split("/");
    openNodeMenu(node, card, role && [detailsOf(address), mailOf(address)]);
  });
  on("sever", ({ links, groups }) => {
    if (!hasCommand("partition", "split") || document.body.classList.contains("watching")) return;
    const add = frameNow().cuts.length ? true : undefined;
    if (groups) act("partition", "split", { groups: groups.join("|"), add });
    else act("partition", "one-way", { links: links.join(), add });
  });

  const choices = [...part("grouping").children];
  for (const choice of choices) {
    choice.addEventListener("click", () => {
      for (const other of choices) other.ariaCurrent = String(other === choice);
      stage.isByNode = choice === choices[1];
    });
  }
}
