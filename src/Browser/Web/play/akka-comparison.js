// The same faults under two settings, side by side. Each side has an engine of its own, so the open run stays as it is.
import { openSheet } from "../base/dialogs.js";
import { make, put, say } from "../base/dom.js";
import { messageOf } from "../base/words.js";
import { viewWithAkka } from "../run/akka-view.js";
import { PageNotice } from "../run/page.js";
import { RunTransport } from "../run/transport.js";
import { AkkaBackend } from "./akka-backend.js";

/** @typedef {import("./types.js").Setup} Setup */

/** With Akka's defaults, a cluster is over a crash after about 50 s. */
const SECONDS_AFTER_FAULTS = 70;
/** Slower settings get more time, in steps. */
const EXTRA_SECONDS = [30, 60, 90, 120, 180, 240, 300];

/** @param {string} move */
const timeOf = move => Number.parseInt(move.slice(1), 10);

class Side {
  #progress = make("p", { class: "hint", role: "status" }, "Starting .NET…");
  backend = new AkkaBackend(new PageNotice());

  /**
   * @param {string} title
   * @param {Setup} setup
   */
  constructor(title, setup) {
    this.title = title;
    this.setup = setup;
    this.backend.onProgress = text => say(this.#progress, text);
    this.element = make("section", { class: "stack" }, make("h3", {}, title), this.backend.notice, this.#progress);
    this.view = viewWithAkka(this.backend);
    this.view.inert = true;
  }

  /** Whether time alone will still change something. */
  get isCountingDown() {
    const { nodes = [], explanation = [] } = this.backend.frame?.akka ?? {};
    return explanation.some(({ topic }) => topic === "detector") || explanation[0]?.topic === "sharding"
      || nodes.some(({ isStale, view }) =>
        !isStale && (view?.resolver?.decidesInMillis || view?.singletons.some(manager => manager.startsInMillis)));
  }

  /** @param {string[]} moves */
  async play(moves) {
    if (!await this.backend.open({ setup: this.setup, branches: [moves] })) throw new Error(`${this.title}, the cluster did not run.`);
  }

  /** Its settings and its results, each by name. */
  async outcome() {
    const { used } = await this.backend.examine(this.setup.hocon);
    const { requests, events } = await this.backend.runReport();
    const { frame, scenario, saved } = this.backend;
    const decisions = events.filter(event => event.kind === "decision").map(({ at, label }) => `${this.backend.nameOf(at)}: ${label}`);
    const broken = scenario?.verdicts?.filter(({ verdict }) => verdict === "broken").map(verdict => verdict.name);
    this.element.append(this.view);
    return {
      settings: new Map([...Object.entries(saved?.setup.values ?? {}).map(([key, value]) => ({ key, value: String(value) })), ...used]
        .map(({ key, value }) => [key, value])),
      results: new Map([
        ["Seconds of outage", `${requests.outageSeconds}`],
        ["Requests lost", `${requests.lost} of ${requests.lost + requests.answered}`],
        ["Decisions", decisions.join("; ") || "none"],
        ["Running at the end", this.backend.nodesThatAre("running").join(", ") || "no node"],
        ["Broken checks", broken?.join(", ") || "none"],
        [`At the end, after ${frame?.play?.name}`, frame?.play?.ending ?? frame?.akka?.explanation[0].text ?? ""],
      ]),
    };
  }
}

/** @type {(sides: Side[], outcomes: Awaited<ReturnType<Side["outcome"]>>[]) => HTMLElement} */
function tableOf(sides, outcomes) {
  const [left, right] = outcomes.map(outcome => outcome.settings);
  const differing = [...new Set([...left.keys(), ...right.keys()])].filter(key => left.get(key) !== right.get(key));
  /** @type {(name: unknown, cells: unknown[]) => HTMLElement} */
  const row = (name, cells) => make("tr", {}, make("th", { scope: "row" }, name), cells.map(cell => make("td", {}, cell)));
  return make("table", {},
    make("tr", {}, make("td", {}, differing.length === 0 && "No setting differs."), sides.map(side => make("th", {}, side.title))),
    differing.map(key => row(make("code", {}, key), [left, right].map(settings => make("code", {}, settings.get(key) ?? "(Akka's default)")))),
    [...outcomes[0].results.keys()].map((name, place) => row(name, outcomes.map(outcome => [...outcome.results.values()][place]))));
}

/**
 * @param {import("./types.js").Saved} saved Has the faults.
 * @param {Record<string, Setup>} setups The two, by their titles.
 * @param {import("./types.js").Compiled} [compiled]
 */
export async function openAkkaComparison({ branches = [], branch = 0 }, setups, compiled) {
  const moves = branches[branch] ?? [];
  const commands = moves.filter(move => move.includes(" "));
  const end = Math.max(...moves.map(timeOf), Math.max(0, ...commands.map(timeOf)) + SECONDS_AFTER_FAULTS * 1e6);
  const sides = Object.entries(setups).map(([title, setup]) => new Side(title, setup));
  const [leader, follower] = sides.map(side => side.backend);
  const faults = commands.map(move => `${move.replace(/^\S+ /, "")} at ${leader.nameOf(timeOf(move)) || "the start"}`).join("; ");
  const results = make("div", { class: "stack" });
  const transport = new RunTransport(leader);
  const sheet = openSheet("The same faults under two settings",
    make("p", {}, `Both run with ${faults || "no fault: make one first, and compare again"}. `,
      make("span", { class: "hint" }, "A second of outage is one in which a lost request began. "
        + "The open run, its link and its spec get the edited settings only when you press Run under Settings.")),
    results, make("div", { class: "pair" }, sides.map(side => side.element)));
  sheet.classList.add("comparison");
  sheet.addEventListener("close", () => {
    for (const backend of [leader, follower]) {
      backend.close();
      backend.engine.stop();
    }
  });
  try {
    if (compiled) await Promise.all(sides.map(side => side.backend.useCode(compiled)));
    await Promise.all(sides.map(side => side.play([...commands, `@${end}`])));
    for (const extra of EXTRA_SECONDS) {
      if (!sheet.open || !sides.some(side => side.isCountingDown)) break;
      await Promise.all(sides.map(side => side.backend.tryTo({ do: "go", time: end + extra * 1e6 })));
    }
    if (sheet.open) put(results, tableOf(sides, await Promise.all(sides.map(side => side.outcome()))), transport);
    leader.frames.add(({ now }) => follower.tryTo({ do: "go", time: now }));
  } catch (error) {
    put(results, make("p", { class: "bad" }, messageOf(error)));
  }
}
