// A lesson shows less of a run than the player does, and in plainer words. Moves, addresses and the names of parts stay as they are.
import { spelledOut } from "../stage/numbers.js";

/**
 * @typedef {import("./shots.js").Shot} Shot
 * @typedef {import("./frames.js").ActorFrame & {title?: string}} Actor
 * @typedef {import("./backend.js").Frame["scenarios"][number]} Scenario
 * @typedef {(text: string) => string} Wording
 */

/** The keys of a frame whose values are only there to be read. */
const PROSE = new Set(["text", "label", "what", "why", "prompt", "status", "sentence", "headline", "note", "value", "title", "says"]);
/** In the words of a model's step, the change of its program counter. */
const NEXT_STEP = /pc\[[^\]]+\] = "[^"]*"(, )?|, pc\[[^\]]+\] = "[^"]*"$/g;

/** @type {(names: [string, string][]) => Wording} The longest term wins, and only whole words match. */
function renamerOf(names) {
  const plain = new Map(names);
  const terms = [...plain.keys()].sort((one, other) => other.length - one.length).map(term => term.replace(/[$()*+.?[\\\]^{|}]/g, "\\$&"));
  const pattern = new RegExp(`(?<![\\p{L}\\d])(${terms.join("|")})(?![\\p{L}\\d])`, "gu");
  return text => names.length > 0 ? text.replace(pattern, term => plain.get(term) ?? term) : text;
}

/** @type {<T>(value: T, reword: Wording, key?: string) => T} */
function reworded(value, reword, key = "") {
  if (typeof value === "string") return /** @type {typeof value} */ (PROSE.has(key) ? reword(value) : value);
  if (!value || typeof value !== "object" || key === "saved") return value;
  if (Array.isArray(value)) return /** @type {typeof value} */ (value.map(item => reworded(item, reword, key)));
  const entries = Object.entries(value).map(([name, inner]) =>
    [name, key === "message" && name === "text" ? inner : reworded(inner, reword, name)]); // That text tells messages apart.
  return Object.fromEntries(entries);
}

/** @type {(actor: Actor, hides: (part: string) => boolean) => Actor} */
function trimmedActor(actor, hides) {
  /** @param {string | undefined} part */
  const shows = part => !hides(`${actor.role} ${part}`);
  return {
    ...actor,
    title: actor.role,
    status: shows("status") ? actor.status : undefined,
    row: shows(actor.row) ? actor.row : undefined,
    tally: shows(actor.tally?.what) ? actor.tally : undefined,
    queue: shows("queue") ? actor.queue : undefined,
    fields: actor.fields.filter(field => shows(field.name)).map(field => ({ ...field, title: field.name })),
  };
}

/** @type {<F extends import("./frames.js").FlightFrame>(flight: F) => F} Beside a column, arrows overlap, so a label names its nodes. */
function withEnds(flight) {
  const { key, to, label, name } = flight.message;
  const [sender, receiver] = [key.from, to].map(address => address.split("/")[0]);
  return sender === receiver ? flight : { ...flight, message: { ...flight.message, label: `${sender}→${receiver} ${label ?? name}` } };
}

/** @type {(nodes: {name: string}[], apart: string[]) => string[]} All links between these nodes and the others. */
const cutsAround = (nodes, apart) => nodes.flatMap(({ name: from }) =>
  nodes.filter(({ name }) => apart.includes(name) !== apart.includes(from)).map(({ name }) => `${from}>${name}`));

/** @type {(scenario: Scenario, hides: (part: string) => boolean) => Scenario} */
function trimmed(scenario, hides) {
  const { parts, time, stage } = scenario;
  /** @param {string} address */
  const shows = address => ![address, ...address.split("/")].some(hides);
  const shownParts = parts.map(part => ({
    ...part,
    actors: part.actors?.filter(({ role }) => shows(`${part.node}/${role}`)).map(actor => trimmedActor(actor, hides)),
  }));
  /** @param {typeof parts} some */
  const haveRows = some => some.some(part => part.actors?.some(actor => actor.row));
  const flights = time?.flights.filter(({ message }) => !hides(message.name) && shows(message.key.from) && shows(message.to)) ?? [];
  const hasLostRows = haveRows(parts) && !haveRows(shownParts); // Actors stand in a column only to line their rows up.
  return {
    ...scenario,
    parts: shownParts,
    stage: stage && { ...stage, layout: hasLostRows ? "Ring" : stage.layout, groups: hides("outlines") ? [] : stage.groups },
    time: time && { ...time, flights: haveRows(shownParts) && stage?.layout === "Columns" ? flights.map(withEnds) : flights },
  };
}

/** @type {(lesson: Pick<import("./lesson-view.js").Lesson, "hidden" | "names" | "look">) => (shot: Shot) => Shot} */
export function dressingFor({ hidden, names, look }) {
  const apart = look.find(part => part.startsWith("partition "))?.split(" ");
  /** @param {string} part */
  const hides = part => hidden.includes(part);
  return shot => {
    const { nodes, cuts, scenarios, play, akka } = shot.frame;
    if (akka) return shot;
    const variables = play?.variables.filter(({ name }) => !hides(name))
      .map(variable => ({ ...variable, title: variable.name, value: variable.value.replaceAll('"', "") }));
    const frame = {
      ...shot.frame,
      nodes: nodes.filter(({ name }) => !hides(name)),
      cuts: apart ? cutsAround(nodes, apart) : cuts,
      scenarios: scenarios.map(scenario => trimmed(scenario, hides)),
      play: play && { ...play, variables: variables ?? [] },
    };
    const numberName = scenarios[0]?.stage?.numberName;
    const rename = renamerOf(names.map(([term, name]) => [spelledOut(term, numberName), name]));
    return reworded({ ...shot, frame }, text => rename(spelledOut(text.replace(NEXT_STEP, ""), numberName)));
  };
}
