// Two protocols under the same fault, each on a stage of its own.
import { button, make, put, say } from "../base/dom.js";
import { counted } from "../base/words.js";
import { stageOf } from "../run/cluster.js";
import { ShotBackend } from "../run/shots.js";
import { outcomeOf } from "../run/steps.js";
import { loadPacked } from "./site.js";

/**
 * @typedef {{outcome: string, times: number, fault: string, fates: string[], broken?: string, why: string, messages: number,
 *   maxMessages: number, kinds: string[], delays: number, saved: import("./types.js").Saved, address?: string}} Trial
 *   A protocol's run under a fault. Only the one without a fault has `delays`.
 * @typedef {{name: string, title: string, lesson: string, agreesOn: string, survives: string, needs: string,
 *   trials: Record<string, Trial>}} Protocol
 * @typedef {{runs: number, seconds: number, protocols: Protocol[]}} Table
 * @typedef {{shots: import("../run/shots.js").Shot[], struck: number}} Film `struck` is the picture of the fault.
 */

/** @type {Record<string, {label: string, method?: string}>} */
export const FAULTS = {
  none: { label: "No fault" },
  leader: { label: "The leader dies", method: "the first node, which coordinates or proposes, dies once its proposal has reached all others." },
  other: { label: "Another node dies", method: "the last node dies at the start." },
  partition: {
    label: "A partition",
    method: "the first of three nodes, or the first two of four, are cut off once the leader has the answers to its proposal. "
      + "Ben-Or and the generals have no such answers, so there it begins at the start.",
  },
  liar: { label: "A node lies", method: "one node is a traitor. In Raft, Multi-Paxos and PBFT it is the leader." },
  fewer: { label: "One node too few", method: "one crash, or one traitor if it tolerates any, in a cluster one node below its bound." },
};

/** @type {Record<string, {label: string, tone: string, clause: string}>} */
export const OUTCOMES = {
  decides: { label: "decides", tone: "good", clause: "every working node decides" },
  aborts: { label: "aborts", tone: "good", clause: "every working node aborts" },
  majority: { label: "majority decides", tone: "good", clause: "the majority decides and the rest waits" },
  waits: { label: "waits", tone: "warn", clause: "working nodes are left waiting" },
  breaks: { label: "unsafe", tone: "bad", clause: "a promise is broken" },
};

/** @param {string[]} parts Two protocols and a fault. */
export const pairAddress = parts => `#compare/${parts.join("/")}`;

/** @type {string | undefined} A choice builds the page anew, and the select with this label gets the focus back. */
let lastChosen;

class Side {
  #caption = make("p", { class: "caption" });
  #clock = make("span", { class: "hint" });
  #slider = make("input", { type: "range", min: 0 });

  /**
   * @param {string} title
   * @param {Trial} trial
   * @param {Film} film
   */
  constructor(title, trial, { shots, struck }) {
    this.backend = new ShotBackend(async number => shots[number]);
    this.acts = [{ from: 0, to: struck }, { from: struck, to: shots.length - 1 }];
    Object.assign(this.#slider, { max: shots.length - 1, ariaLabel: `The picture of ${title}` });
    this.#slider.addEventListener("input", () => this.backend.show(this.#slider.valueAsNumber));
    this.backend.frames.add(() => this.#show());
    this.element = make("section", { class: "panel" },
      make("div", { class: "head" }, make("h2", {}, title), make("a", { href: trial.address }, "Explore this run")),
      make("p", { class: "dim" }, trial.fault), stageOf(this.backend), this.#caption, make("div", { class: "head" }, this.#slider, this.#clock),
      make("p", { class: "outcome" }, make("b", { class: OUTCOMES[trial.outcome].tone }, "At the end: ", trial.broken ?? `${trial.fates.join(", ")}.`),
        " ", trial.why));
  }

  #show() {
    const { shot, at, scenario } = this.backend;
    const turn = scenario?.time?.steps.at(-1)?.turn;
    this.#slider.valueAsNumber = at;
    say(this.#clock, shot?.frame.play?.name);
    put(this.#caption, shot?.note ? make("b", { class: "bad" }, shot.note) : turn && [turn.what, outcomeOf(turn)]);
  }
}

/** @type {(pair: Protocol[], fault: string) => string} */
function differenceOf(pair, fault) {
  const [one, other] = pair.map(({ title, trials }) => ({ title, ...trials[fault], ...OUTCOMES[trials[fault].outcome] }));
  if (one.outcome !== other.outcome) return `${one.title}: ${one.clause}. ${other.title}: ${other.clause}.`;
  if (!["decides", "aborts"].includes(one.outcome)) return `On both sides, ${one.clause}.`;
  const costs = [one, other].map(({ title, messages, delays }) =>
    `${title}: ${counted(messages, "message")}${delays ? ` and ${counted(delays / 2, "round trip")}` : ""}.`);
  return `On both sides, ${one.clause}. ${costs.join(" ")}`;
}

/** @type {(protocols: Protocol[], pair: Protocol[], fault: string) => HTMLSelectElement[]} They offer only what has been run. */
function selectsOf(protocols, pair, fault) {
  const names = protocols.map(({ name, title, trials }) => ({ value: name, text: title, disabled: !trials[fault] }));
  const faults = Object.entries(FAULTS).map(([value, { label }]) => ({ value, text: label, disabled: pair.some(({ trials }) => !trials[value]) }));
  /** @type {(label: string, options: typeof names, chosen: string) => HTMLSelectElement} */
  const selectOf = (label, options, chosen) => make("select", { "aria-label": label, "change": () => choose(label) },
    options.map(({ value, text, disabled }) => make("option", { value, disabled, selected: value === chosen }, text)));
  const selects = [selectOf("First protocol", names, pair[0].name), selectOf("Second protocol", names, pair[1].name), selectOf("Fault", faults, fault)];
  /** @param {string} label */
  function choose(label) {
    lastChosen = label;
    location.hash = pairAddress(selects.map(select => select.value));
  }
  return selects;
}

/** @type {(table: Table, parts: string[], left: AbortSignal) => Promise<import("./types.js").Page>} */
export async function sideBySide({ protocols }, [one, other = "paxos", fault = "leader"], left) {
  const pair = [one, other].map(name => {
    const protocol = protocols.find(known => known.name === name);
    if (!protocol) throw new Error(`The comparison has no protocol called “${name.slice(0, 60)}”.`);
    if (!Object.hasOwn(protocol.trials, fault)) throw new Error(`The comparison has no run of ${name} under the fault “${fault.slice(0, 60)}”.`);
    return protocol;
  });
  const sides = await Promise.all(pair.map(async ({ name, title, trials }) =>
    new Side(title, trials[fault], await loadPacked(`compare/${name}.${fault}.pack`))));
  let plays = 0;

  function pause() {
    plays++;
    for (const side of sides) side.backend.pause();
  }

  /** The side that comes to the fault first waits there for the other. */
  async function play() {
    const turn = ++plays;
    for (const act of [0, 1]) {
      if (turn === plays && !left.aborted) await Promise.all(sides.map(side => side.backend.play(side.acts[act])));
    }
  }

  const selects = selectsOf(protocols, pair, fault);
  const element = make("div", { class: "compare" },
    make("div", { class: "head" }, make("a", { href: "#compare" }, "← All protocols"), selects,
      button("Play both again", play, { class: "primary" }), button("Stop", pause)),
    make("p", { class: "difference strong" }, differenceOf(pair, fault)),
    make("div", { class: "pair" }, sides.map(side => side.element)));
  element.addEventListener("input", pause, { capture: true });
  left.addEventListener("abort", pause);
  requestAnimationFrame(() => {
    selects.find(select => select.ariaLabel === lastChosen)?.focus();
    lastChosen = undefined;
    play();
  });
  return { title: `${pair[0].title} and ${pair[1].title}`, element };
}
