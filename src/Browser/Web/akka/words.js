// Akka's names and times, as the stage shows them.

const MAX_PHI = 99;

/** @param {import("../run/frames.js").HeartbeatView} heartbeat The inspector caps phi, which soon becomes infinite. */
export const phiOf = ({ phi }) => phi >= MAX_PHI ? `>${MAX_PHI}` : phi.toFixed(1);

/** @param {number} millis */
export const seconds = millis => `${Math.ceil(Math.max(0, millis) / 1000)}\u00a0s`;

/** @type {(path: string, role?: string) => string} By the path of its manager, and its cluster role. */
export const singletonName = (path, role) =>
  path.replace(/.*\//, "").replace(/(?<=.)Coordinator$/, " coordinator") + (role ? ` (${role})` : "");

/** @param {string} status Of a member. */
export const toneOf = status => ({ Up: "good", Down: "bad", Removed: "bad" })[status] ?? "warn";

/** @param {import("../run/frames.js").NodeSnapshot} [view] The node's own member, once it has joined. */
export const selfIn = view => view?.gossip.members.find(member => member.uid === view.uid);
