// The upper half of a node's card: the members as it sees them, its failure detector, its gossip and its resolver.
import { make } from "../base/dom.js";
import { piece } from "./parts.js";
import { phiOf, seconds, toneOf } from "./words.js";

/** @typedef {import("../run/frames.js").NodeSnapshot} Snapshot */

/** Where the threshold stands on the bar of phi. */
const THRESHOLD_AT = 2 / 3;
/** @type {Record<string, string>} */
const DECISIONS = {
  DownUnreachable: "this side stays",
  DownReachable: "this side gives way",
  DownAll: "all nodes are downed",
  AcquireLeaseAndDownUnreachable: "the lease decides",
  AcquireLeaseAndDownIndirectlyConnected: "the lease decides",
};

/** @type {(share: number, kind: string) => HTMLElement} */
export function meter(share, kind) {
  const bar = make("span", { class: `meter ${kind}` });
  bar.style.setProperty("--share", String(Math.max(0, Math.min(1, share))));
  return bar;
}

/** @type {(heartbeat: Snapshot["heartbeats"][number], settings: Snapshot["settings"]) => string | false} False unless it is late. */
const silenceOf = ({ silentMillis }, { heartbeatMillis }) => silentMillis > 1.5 * heartbeatMillis && seconds(silentMillis - silentMillis % 1000 || silentMillis);

/** @type {(view: Snapshot, member: Snapshot["gossip"]["members"][number]) => HTMLElement} */
function memberRow({ uid, gossip, heartbeats, settings }, member) {
  const { node, status, isReachable } = member;
  const beat = heartbeats.find(({ peer }) => peer === node);
  const observers = gossip.suspicions.filter(({ subject }) => subject === node).map(({ observer }) => observer);
  const silence = beat && silenceOf(beat, settings);
  const remark = [!isReachable && `unreachable for ${observers.join(", ")}`, silence && isReachable && `no heartbeat for ${silence}`]
    .filter(Boolean).join("; ");
  const classes = `member ${isReachable ? "" : "unreachable"} ${status === "Up" ? "up" : ""}`;
  return make("div", { "class": classes, "title": remark, "data-part": `member ${node}` },
    make("b", {}, node), make("span", { class: `status ${toneOf(status)}` }, status),
    piece("seen", "seen", gossip.seenBy.includes(node) ? "✓" : "–"),
    beat
      ? piece("phi", "beat", meter(THRESHOLD_AT * beat.phi / settings.threshold, `phi ${beat.phi >= settings.threshold ? "bad" : "warn"}`),
        make("span", { class: "number" }, phiOf(beat)))
      : make("span", { "class": "unwatched dim", "data-with": "phi" }, member.uid === uid ? "itself" : ""),
    remark && make("span", { "class": `remark ${isReachable ? "warn" : "bad"}`, "data-with": isReachable && "phi" }, remark));
}

/** @param {Snapshot} view */
function gossipLine({ gossip: { hasConverged, blockers, version } }) {
  if (hasConverged === undefined) return undefined;
  const lost = blockers.filter(blocker => blocker.isUnreachable);
  const names = (lost.length > 0 ? lost : blockers).map(blocker => blocker.node).join(", ");
  const waiting = lost.length > 0 ? make("b", { class: "bad" }, `○ gossip is blocked by ${names}`) : `○ gossip waits for ${names}`;
  return make("p", { "class": hasConverged ? "good" : "warn", "title": `Version ${version}`, "data-part": "gossip" },
    hasConverged ? "● gossip has converged" : waiting);
}

/** @param {Snapshot} view Only the resolver of each side's leader acts. */
function resolverBox({ resolver }) {
  if (!resolver?.isResponsible || resolver.decidesInMillis === undefined) return undefined;
  const { strategy, role, decidesInMillis, stableAfterMillis, wouldDecide = "", downsAllInMillis = Infinity } = resolver;
  const outcome = DECISIONS[wouldDecide] ?? (resolver.case && `it downs ${resolver.case.downs.join(", ")}`);
  return make("div", { "class": "resolver", "data-part": "resolver" },
    make("p", {}, `${strategy}${role ? ` (role ${role})` : ""} decides in `, make("b", {}, seconds(decidesInMillis))), meter(decidesInMillis / stableAfterMillis, "warn"),
    outcome && make("p", {}, "as it stands, ", make("b", {}, outcome)),
    downsAllInMillis < decidesInMillis && make("b", {}, `but it is unstable, and downs all in ${seconds(downsAllInMillis)}`));
}

/** @param {import("../run/frames.js").JoinView} joining */
function joiningLines({ seeds, isAskingSeeds, foundsInMillis }) {
  const waits = seeds.length > 0 ? "It waits for a welcome." : "It has no seed nodes to ask.";
  return [
    make("p", {}, isAskingSeeds ? `It asks the seed nodes ${seeds.join(", ")} whether they are in a cluster.` : waits),
    foundsInMillis !== undefined && make("p", {}, `If none is, it forms its own in ${seconds(foundsInMillis)}.`),
  ];
}

/** @param {Snapshot} view All that membershipOf shows. In a calm cluster it stays the same from frame to frame. */
export const membershipIn = ({ uid, gossip, joining, settings, refused, resolver, heartbeats }) =>
  [uid, gossip, joining, settings, refused, resolver, heartbeats.map(beat => [beat.peer, phiOf(beat), silenceOf(beat, settings)])];

/** @param {Snapshot} view */
export function membershipOf(view) {
  const { gossip, joining, settings, refused } = view;
  const quarantined = refused.filter(peer => peer.quarantinedUid !== undefined).map(({ peer }) => peer);
  if (gossip.members.length === 0) return joining && make("div", { "data-part": "joining" }, joiningLines(joining));
  return [
    make("div", { "class": "members", "data-part": "members" },
      make("div", { class: "member heading dim" }, make("span", {}, "its view"),
        make("span", { "data-with": "seen", "title": "Whether that member is known to have seen the newest gossip" }, "seen"),
        make("span", { "data-with": "phi", "title": "How suspicious the silence since its last heartbeat is" },
          `phi, limit ${settings.threshold}`)),
      gossip.members.map(member => memberRow(view, member))),
    gossipLine(view), resolverBox(view),
    quarantined.length > 0 && piece("quarantine", "dim", `has quarantined a process of ${quarantined.join(", ")}`),
  ];
}
