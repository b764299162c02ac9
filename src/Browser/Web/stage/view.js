// What the stage shows, read from a frame of any back end.

/**
 * @typedef {import("../run/frames.js").ActorFrame} ActorFrame
 * @typedef {import("../run/backend.js").Row} Row
 * @typedef {Row["cells"][number]} Cell
 * @typedef {import("../run/frames.js").PartFrame} Part
 * @typedef {import("../run/frames.js").ScenarioFrame} Scenario
 * @typedef {import("../run/frames.js").Frame} Cluster
 * @typedef {ActorFrame & {address: string, node: string, life: string, isMain: boolean, leads: boolean, trouble?: string, log?: Row}} Actor
 *   The main actor of a node stands for the node where no role is known.
 * @typedef {import("../run/frames.js").StageFrame & {actors: Actor[], sides: string[][], cuts: string[]}} View
 *   `cuts` are those within a side.
 */

/**
 * @param {Cluster} cluster
 * @returns {string[][]} The groups of nodes between which nothing passes in either direction.
 */
function sidesOf({ nodes, cuts }) {
  const left = new Set(nodes.map(node => node.name));
  const sides = [];
  for (const first of left) {
    const side = [first];
    left.delete(first);
    for (const member of side) {
      const reached = [...left].filter(other => !cuts.includes(`${member}>${other}`) || !cuts.includes(`${other}>${member}`));
      for (const other of reached) left.delete(other);
      side.push(...reached);
    }
    sides.push(side.sort());
  }
  return sides;
}

/**
 * @param {{name: string, life: string}} node
 * @param {Part | undefined} part
 * @param {string[]} roles
 * @returns {Actor[]} A node whose actors are unknown is drawn as one.
 */
function actorsOf({ name, life }, part, roles) {
  /** @type {ActorFrame[]} */
  const actors = part?.actors?.length ? part.actors : [{ role: "", status: part?.caption, ink: "plain", isTraitor: false, fields: [] }];
  const main = roles.flatMap(role => actors.filter(actor => actor.role === role && role !== "client"))[0] ?? actors[0];
  const isStopped = part?.caption === "halted" || part?.caption === "recovering";
  return actors.map(actor => ({
    ...actor,
    status: isStopped && actor === main ? part.caption : actor.status,
    address: `${name}/${actor.role}`,
    node: name,
    life,
    isMain: actor === main,
    leads: actor === main && part?.leads !== undefined,
    trouble: actor === main ? part?.trouble : undefined,
    log: part?.rows?.find(row => row.name === actor.row),
  }));
}

/**
 * @param {Cluster} cluster
 * @param {Scenario | undefined} scenario
 * @returns {View}
 */
export function viewOf(cluster, scenario) {
  const { layout = "Automatic", roles = [], groups = [] } = scenario?.stage ?? {};
  const actors = cluster.nodes.flatMap(node => actorsOf(node, scenario?.parts.find(part => part.node === node.name), roles));
  const present = actors.map(actor => actor.role);
  const sides = sidesOf(cluster);
  const cuts = cluster.cuts.filter(cut => sides.some(side => cut.split(">").every(node => side.includes(node))));
  return { layout, roles: [...new Set([...roles, ...present])].filter(role => present.includes(role)), groups, actors, sides, cuts };
}
