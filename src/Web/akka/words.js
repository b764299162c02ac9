// Akka's names and times, as the stage shows them.

/** @param {number} millis */
export const seconds = millis => `${Math.ceil(Math.max(0, millis) / 1000)} s`;

/** @param {string} path Of a singleton's manager. */
export const singletonName = path => path.replace(/.*\//, "").replace(/(?<=.)Coordinator$/, " coordinator");

/** @param {string} status Of a member. */
export const toneOf = status => ({ Up: "good", Down: "bad", Removed: "bad" })[status] ?? "warn";

/** @param {import("../run/frames.js").NodeSnapshot} [snapshot] The node's own member, once it has joined. */
export const selfIn = snapshot => snapshot?.gossip.members.find(member => member.uid === snapshot.uid);
