// The card of an actor: its name, the fields that matter, and its log.
import { make, update } from "../base/dom.js";

/**
 * @typedef {import("./view.js").Actor} Actor
 * @typedef {import("./view.js").Row} Row
 * @typedef {{indexes: number[], parting?: number}} LogWindow The indexes that all cards show, and the first at which logs conflict.
 */

const ENTRIES = 8;
/** The colours of Box.InkOf. */
const INKS = ["blue", "orange", "purple", "teal", "pink"];

/** @param {number} number */
export const inkOf = number => INKS[Math.abs(number) % INKS.length];

/** @type {(log: Row, index: number) => import("./view.js").Cell | undefined} */
const entryOf = (log, index) => log.cells[index - (log.first ?? 1)];

/**
 * @param {Actor[]} actors
 * @returns {LogWindow} The newest entries, after the place where the logs part if that is older.
 */
export function logWindowOf(actors) {
  const logs = actors.flatMap(actor => actor.log ?? []);
  const ends = logs.map(log => (log.first ?? 1) + log.cells.length - 1);
  const known = [...new Set(logs.flatMap(log => log.cells.map((_, i) => (log.first ?? 1) + i)))].sort((a, b) => a - b);
  const parting = known.find(index => new Set(logs.flatMap(log => entryOf(log, index)?.text || [])).size > 1);
  const from = Math.max(1, Math.max(...ends) - ENTRIES + 1);
  const newest = Array.from({ length: ENTRIES }, (_, i) => from + i);
  const common = Math.max(1, Math.min(...ends, (parting ?? Infinity) - 1));
  return { indexes: common < from ? [common, common + 1, ...newest.slice(2)] : newest, parting };
}

/**
 * @param {Row} log
 * @param {LogWindow} window
 */
const logOf = (log, { indexes, parting }) => make("span", { "class": "log", "data-part": "log" }, indexes.map((index, place) => {
  const entry = entryOf(log, index);
  const skips = index > indexes[place - 1] + 1;
  const kinds = [entry ? inkOf(entry.group ?? 0) : "absent", entry?.isPending && "pending", index === parting && "parting", skips && "skips"];
  return make("span", { class: kinds.filter(Boolean).join(" "), title: `entry ${index}${entry?.detail ? `: ${entry.detail}` : ""}` },
    entry?.text ?? (index < (log.first ?? 1) && "…"));
}));

/** @param {Actor} actor */
function statusOf({ life, isTraitor, status }) {
  if (life !== "running") return life === "silent" ? "no answer" : life;
  return isTraitor ? "traitor" : status;
}

/**
 * @param {HTMLElement} card
 * @param {Actor} actor
 * @param {LogWindow} window
 */
export function fillCard(card, actor, window) {
  const { role, node, life, fields, tally, log } = actor;
  const isUp = life === "running";
  const ink = actor.isTraitor ? "bad traitor" : actor.ink === "plain" && actor.leads ? "warn" : actor.ink;
  card.className = ["actor", life, isUp && ink, actor.isMain && "node", log && "logged"].filter(Boolean).join(" ");
  update(card, [actor, log && window], () => [
    make("span", { class: "title" }, make("b", {}, `${role} ${node}`, actor.trouble && " ⚠"), " ", make("i", { "data-part": "status" }, statusOf(actor))),
    make("span", { class: "fields" },
      fields.map(field => make("span", { "data-part": field.name },
        field.name && make("span", {}, `${field.name} `), make("b", { class: field.ink }, field.text))),
      isUp && tally && make("span", { "class": "tally", "data-part": tally.what },
        make("span", {}, `${tally.what} `), make("b", {}, `${tally.has} of ${tally.needs}`))),
    log && logOf(log, window),
  ]);
}
