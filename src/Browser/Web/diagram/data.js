// The data of a diagram, as DiagramData.cs writes it. Events, messages, lanes, nodes and texts are known by their indexes, and -1 is none.

/**
 * @typedef {object} Violation
 * @property {string} property
 * @property {string} claim
 * @property {string} reason
 * @property {string} [mark]
 * @property {number} event
 * @property {[of: string, path: string, value: string, matters: boolean][]} facts
 */

/**
 * @typedef {object} Illustration What the scenario adds. A picture without states has none.
 * @property {[event: number, ...figures: import("../figure/pen.js").Figure[][]][]} moments
 * @property {[message: string, label: string][]} labels
 * @property {string[]} plumbing The types of message that are filtered out at first.
 * @property {string[]} traitors
 * @property {string[]} lies
 */

/**
 * @typedef {object} DiagramData
 * @property {string} title
 * @property {"checker" | "simulator" | "cluster"} source
 * @property {string | null} command
 * @property {string | null} explanation
 * @property {boolean} [isExcerpt]
 * @property {number} loopsTo
 * @property {string[]} remarks
 * @property {string[]} nodes
 * @property {string[]} kinds
 * @property {string[]} texts
 * @property {string[]} [sentences] By event, if the data brings its own words. The texts are then whole labels, and the diagram is compact.
 * @property {[node: number, role: string][]} lanes
 * @property {Record<"index" | "at" | "kind" | "lane" | "peer" | "cause" | "message" | "text", number[]>} events
 *   An event of a whole node has -2 - node as its lane.
 * @property {Record<"from" | "to" | "sent" | "lane" | "text" | "type" | "lost", number[]>} messages
 * @property {[event: number, ...texts: number[]][]} notes
 * @property {[event: number, ...pathsAndValues: number[]][]} changes
 * @property {[event: number, kind: number, text: number][]} highlights
 * @property {[from: number, to: number, isPause: number, ...lanes: number[]][]} spells
 * @property {[from: number, to: number, text: number, flaps: number, ...sideOfNodes: number[]][]} cuts
 * @property {Violation | null} violation
 * @property {Illustration} [illustration]
 */

// The values of messages.lost, besides 0.
export const LOST = 1;
export const NO_EFFECT = 2;

// The kinds of highlight. A highlight says what happened, not that it was right: none has a tick or is green.
export const ELECTION = 0;
export const DECISION = 1;
export const RECORDING = 2;
export const HIGHLIGHTS = [
  { sign: "♛", name: "election", ink: "gold" },
  { sign: "⚑", name: "decision", ink: "ink" },
  { sign: "✂", name: "recorded state", ink: "accent" },
];

/** @param {number[][]} rows Each begins with an event. */
export const byEvent = rows => new Map(rows.map(row => [row[0], row.slice(1)]));

/** @type {<Key>(items: Iterable<number>, keyOf: (item: number) => Key) => Map<Key, number[]>} */
export function groupBy(items, keyOf) {
  const groups = new Map();
  for (const item of items) {
    const key = keyOf(item);
    if (!groups.has(key)) groups.set(key, []);
    groups.get(key).push(item);
  }
  return groups;
}

/**
 * By binary search, the index of the first item that is not before the wanted one.
 * @type {<Item>(sorted: ArrayLike<Item>, isBefore: (item: Item) => boolean) => number}
 */
export function countBefore(sorted, isBefore) {
  let low = 0;
  let high = sorted.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (isBefore(sorted[middle])) low = middle + 1;
    else high = middle;
  }
  return low;
}
