// What the stage shows, read from a frame of any back end.
import { shorten } from "../base/words.js";
import { spelledOut } from "./numbers.js";

const MAX_PROMPT = 28;

/**
 * @typedef {import("../run/frames.js").ActorFrame} ActorFrame
 * @typedef {import("../run/backend.js").Row} Row
 * @typedef {Row["cells"][number]} Cell
 * @typedef {import("../run/frames.js").PartFrame} Part
 * @typedef {import("../run/frames.js").ScenarioFrame} Scenario
 * @typedef {import("../run/frames.js").Frame} Cluster
 * @typedef {ActorFrame & {address: string, node: string, life: string, isMain: boolean, leads: boolean, trouble?: string,
 *   log?: Row, branch?: Row, title?: string}} Actor
 *   The main actor of a node stands for the node where no role is known.
 * @typedef {import("../run/frames.js").StageFrame} Stage
 * @typedef {Stage & Required<Pick<Stage, "arrows">> & {actors: Actor[], sides: string[][], cuts: string[],
 *   prompts: import("./overlay.js").Prompt[]}} View `cuts` are those within a side.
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

/** @type {(actor: ActorFrame, part: Part | undefined) => Pick<Actor, "log" | "branch">} */
function rowOf(actor, part) {
  const row = part?.rows?.find(({ name }) => name === actor.row);
  return row?.cells.some(cell => cell.place) ? { branch: row } : { log: row };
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
    leads: actor.isLeader ?? (actor === main && part?.leads !== undefined),
    trouble: actor === main ? part?.trouble : undefined,
    ...rowOf(actor, part),
  }));
}

/**
 * @param {import("../run/frames.js").OfferFrame[]} offers
 * @param {Actor[]} actors A start is chosen at the first.
 * @returns {View["prompts"]} The starts, timers and operations among them. The ways of one step share the button of the first.
 */
function promptsIn(offers, actors) {
  const steps = offers.filter(({ kind }) => kind === "step" || kind === "start");
  return steps.flatMap(({ move, about, turn, prompt }) => {
    const ways = steps.filter(other => other.about === about);
    if (!prompt || ways[0].move !== move) return [];
    return [{ address: turn.role || actors[0]?.address, label: shorten(prompt, MAX_PROMPT) + (ways.length > 1 ? "…" : ""), move }];
  });
}

/**
 * @param {Cluster} cluster
 * @param {Scenario | undefined} scenario
 * @returns {View}
 */
export function viewOf(cluster, scenario) {
  const { layout = "Automatic", roles = [], groups = [], arrows = [], outcomes, numberName } = scenario?.stage ?? {};
  const actors = cluster.nodes.flatMap(node => actorsOf(node, scenario?.parts.find(part => part.node === node.name), roles))
    .map(actor => ({ ...actor, fields: actor.fields.map(field => ({ ...field, text: spelledOut(field.text, numberName) })) }));
  const present = actors.map(actor => actor.role);
  const sides = sidesOf(cluster);
  const cuts = cluster.cuts.filter(cut => sides.some(side => cut.split(">").every(node => side.includes(node))));
  const ordered = [...new Set([...roles, ...present])].filter(role => present.includes(role));
  const prompts = promptsIn(cluster.play?.offers ?? [], actors);
  return { layout, roles: ordered, groups, arrows, outcomes, numberName, actors, sides, cuts, prompts };
}
