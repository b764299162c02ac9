// What one sees of a node at a glance: a disc as on the algorithms' stage, and whom it suspects.
import { make } from "../base/dom.js";
import { marksOf } from "../stage/actor.js";
import { meter } from "./membership.js";
import { selfIn } from "./words.js";

/** @typedef {import("../run/frames.js").NodeSnapshot} Snapshot */

/** Heartbeats that come on time keep phi below this. */
const CALM_PHI = 1;

/** @param {import("../run/frames.js").AkkaNode} node A member that is up is filled, and one on its way in or out is outlined. */
function paintOf({ life, view, isStandalone }) {
  if (life !== "running") return "";
  const status = isStandalone ? "Up" : selfIn(view)?.status;
  if (status === "Up") return "blue filled";
  return status === "Down" ? "bad" : "warn";
}

/** @param {import("../run/frames.js").AkkaNode} node All that discOf shows. The arc is the countdown of its resolver. */
export function discIn(node) {
  const { isResponsible, decidesInMillis = 0, stableAfterMillis = 1 } = node.view?.resolver ?? {};
  const countdown = isResponsible && node.life === "running" ? decidesInMillis / stableAfterMillis : 0;
  return { name: node.name, life: node.life, paint: paintOf(node), leads: node.view?.gossip.leader === node.name, countdown };
}

/** @param {ReturnType<typeof discIn>} disc */
export function discOf({ name, life, paint, leads, countdown }) {
  const body = make("span", { class: "body" }, marksOf({ life, leads }), make("b", {}, name));
  body.querySelector(".leader")?.setAttribute("data-with", "leader");
  body.style.setProperty("--timer", String(countdown));
  return make("span", { class: `actor ${life} ${paint}` }, body);
}

/** @type {(heartbeat: Snapshot["heartbeats"][number], view: Snapshot) => number} From 0 for a calm link to 1 at the threshold. */
export const suspicionOf = ({ phi }, { settings }) => phi < CALM_PHI ? 0 : Math.min(1, Math.round(20 * phi / settings.threshold) / 20);

/** @param {Snapshot} view All that doubtsOf shows. */
export function doubtsIn(view) {
  const lost = view.gossip.members.filter(member => !member.isReachable && member.uid !== view.uid).map(member => member.node);
  const suspected = view.heartbeats.filter(beat => !lost.includes(beat.peer) && suspicionOf(beat, view) > 0);
  return { lost, suspected: suspected.map(beat => beat.peer), share: Math.max(0, ...suspected.map(beat => suspicionOf(beat, view))) };
}

/** @param {ReturnType<typeof doubtsIn>} doubts */
export const doubtsOf = ({ lost, suspected, share }) => [
  suspected.length > 0 && [make("b", { class: "warn" }, `suspects ${suspected.join(", ")}`), meter(share, "warn")],
  lost.length > 0 && make("b", { class: "bad" }, `unreachable: ${lost.join(", ")}`),
];
