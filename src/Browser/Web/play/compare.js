// The protocols of agreement in one table. The build has made the runs behind it.
import { make } from "../base/dom.js";
import { addressOf } from "./links.js";
import { FAULTS, OUTCOMES, pairAddress, sideBySide } from "./side-by-side.js";
import { loadJson } from "./site.js";

/** @typedef {import("./side-by-side.js").Protocol} Protocol */
/** @typedef {import("./side-by-side.js").Table} Table */

const COLUMNS = Object.keys(FAULTS).filter(fault => fault !== "none");

const SUGGESTIONS = [
  ["Two-phase commit and Paxos, when the coordinator dies", "two-phase-commit", "paxos", "leader"],
  ["Three-phase commit and Raft, in a partition", "three-phase-commit", "raft", "partition"],
  ["Raft and PBFT, when the leader lies", "raft", "pbft", "liar"],
];

/** @type {(trial: import("./side-by-side.js").Trial | undefined, runs: number) => HTMLElement} */
function cellOf(trial, runs) {
  if (!trial) return make("td", { class: "dim" }, "not run");
  const { label, tone } = OUTCOMES[trial.outcome];
  return make("td", { class: tone }, make("a", { href: trial.address, title: `${trial.fault} ${trial.why}` }, label),
    trial.times < runs && make("small", {}, `in ${trial.times} of ${runs}`));
}

/** @type {(protocol: Protocol, runs: number) => HTMLElement} */
function rowOf({ title, lesson, agreesOn, survives, needs, trials }, runs) {
  const { address, fates, messages, maxMessages, kinds, delays } = trials.none;
  return make("tr", {},
    make("th", { scope: "row" }, make("a", { href: `#lesson/${lesson}` }, title), make("small", {}, agreesOn)),
    make("td", {}, survives),
    make("td", {}, needs, make("small", {}, `run with ${fates.length}`)),
    make("td", {}, make("a", { href: address, class: "strong" }, messages),
      maxMessages > messages && make("span", { class: "dim" }, ` (up to ${maxMessages})`), make("small", {}, kinds.join(", "))),
    make("td", {}, make("a", { href: address, class: "strong" }, delays / 2)),
    COLUMNS.map(fault => cellOf(trials[fault], runs)));
}

/** @param {Table} table */
const methodOf = ({ runs, seconds }) => [
  `Each cell comes from ${runs} runs of the lab's own code in the simulator, made when this site was built. They are the first runs in which `
    + "the first node leads, no earlier message is under way, and the fault comes before the others have decided. A run asks for one decision. Raft and Multi-Paxos have "
    + "already elected their leader, Multi-Paxos's client has its session, and checksums stand in for PBFT's signatures.",
  "Messages are all that one node sends to another, from the request until the last node has decided. Heartbeats in that time count. "
    + "The user is on the first node, so the request is free. The table shows the run with the fewest round trips and, among those, the fewest messages.",
  "Round trips are half the length of the longest chain of messages that leads to the first node's decision, or to any lieutenant's.",
  `Under a fault, the table shows the worst of the runs, and how often that came if not always. Nothing is repaired. A node waits if it has `
    + `not decided after ${seconds} simulated seconds. “Unsafe” means that a property of the protocol was violated.`,
  ...COLUMNS.map(fault => `${FAULTS[fault].label}: ${FAULTS[fault].method}`),
  "“Survives” and “Nodes” are what the theory predicts. One run can refute a prediction, but no number of runs proves it. "
    + "“Not run” means that the lab has no traitor for that protocol, or that a smaller cluster would test no bound.",
];

/** @param {Table} table */
function overviewOf(table) {
  const headings = ["Protocol", "Survives", "Nodes", "Messages", "Round trips", ...COLUMNS.map(fault => FAULTS[fault].label)];
  return [
    make("h2", {}, "The protocols of agreement"),
    make("p", {}, "What one decision costs, and what happens when something fails. f is the number of faulty nodes. Each count and outcome opens its run."),
    make("p", { class: "suggestions" }, make("b", {}, "Side by side:"), SUGGESTIONS.map(([text, ...parts]) => make("a", { href: pairAddress(parts) }, text))),
    make("div", { class: "table panel" }, make("table", {},
      make("thead", {}, make("tr", {}, headings.map(text => make("th", { scope: "col" }, text)))),
      make("tbody", {}, table.protocols.map(protocol => rowOf(protocol, table.runs))))),
    make("h3", {}, "How this was counted"), make("ul", {}, methodOf(table).map(text => make("li", {}, text))),
  ];
}

/** @type {import("./types.js").PageMaker} With two protocols and a fault, it plays their runs side by side. */
export async function pageOf(parts, left) {
  /** @type {Table} */
  const table = await loadJson("compare/table.json");
  await Promise.all(table.protocols.flatMap(({ trials }) => Object.values(trials)).map(async trial => {
    trial.address = await addressOf({ saved: trial.saved, hidesFigure: true });
  }));
  if (parts[0]) return await sideBySide(table, parts, left);
  return { title: "The protocols of agreement", element: make("div", { class: "compare" }, overviewOf(table)) };
}
