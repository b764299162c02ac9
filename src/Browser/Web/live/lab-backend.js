// The back end of a running lab.
import { clock } from "../base/words.js";
import { Backend } from "../run/backend.js";
import { ask, batchesOf, executeInLab, Refusal, signIn } from "./connection.js";
import { Traffic } from "./traffic.js";

/**
 * @typedef {{scenarios: {name: string, summary: string, firstCommand: string}[], maxRate?: number, onlyWatches?: boolean,
 *   hasMessages?: boolean, mutants: {name: string, scenario: string, givesUp: string}[]}} Offers What this link may start.
 */

const SILENCE_MS = 4000;
const RETRY_MS = 1500;
const ENDED = "The lab has ended, or cannot be reached. Start it with lab up, which prints a new link.";

export class LabBackend extends Backend {
  isLive = true;
  /** @type {Offers} */
  offers = { scenarios: [], mutants: [] };
  traffic = new Traffic();
  /** Whether the Akka cluster under the algorithms is shown. */
  showsAkka = false;
  hasAkkasMessages = false;
  #wanted = sessionStorage.getItem("scenario");
  /** @type {import("../run/frames.js").ActorsFrame | undefined} The lab makes it for each page, since each looks at something else. */
  #actors;

  /** @param {string} name Of the scenario to show whenever it runs. */
  choose(name) {
    this.#wanted = name;
    sessionStorage.setItem("scenario", name);
    if (this.frame) this.#show(this.frame);
  }

  /**
   * Reads frames until the session ends.
   * @param {(reason: string) => void} onTrouble Called whenever the last frame is no longer the present.
   */
  async follow(onTrouble) {
    /** @param {string} reason */
    const lose = reason => {
      this.isConnected = false;
      if (this.frame) this.frames.tell(this.frame);
      onTrouble(reason);
    };
    for (;;) {
      try {
        if (await this.#read(lose)) continue;
        lose("The lab closed the connection.");
      } catch (error) {
        console.debug(error);
        if (!(error instanceof Refusal)) lose(ENDED);
        else if (error.status > 401) lose(error.message);
        else return lose(`${error.message} For a new link, run: pbm ${location.host} live link`);
      }
      await new Promise(resume => setTimeout(resume, RETRY_MS));
    }
  }

  /** @param {number} at */
  nameOf(at) {
    return at ? clock(at) : "";
  }

  pause() {
    if (this.scenario?.time?.slow && !this.offers.onlyWatches) this.commands.steer("pause");
  }

  /** @type {(call: Partial<import("../run/backend.js").Call>, signal?: AbortSignal) => AsyncIterable<import("../run/backend.js").Output>} */
  execute(call, signal) {
    return executeInLab({ line: "", ...call }, signal);
  }

  /** @param {string} actor */
  async inspect(actor) {
    return (await this.#get("actor", { actor })).json();
  }

  /** @type {Backend["diagram"]} */
  async diagram({ property = "", at }, signal) {
    return (await this.#get("diagram", { property, at: String(at ?? "") }, signal)).text();
  }

  /** @type {Backend["lookAtActors"]} */
  async lookAtActors(look) {
    this.actorsLook = look;
    await this.#readActors().catch(console.debug);
    if (this.frame) this.#show(this.frame);
  }

  /** @type {Backend["searchRecord"]} */
  async searchRecord(words, show) {
    return (await this.#get("message-search", { words, show })).json();
  }

  async #readActors() {
    const look = this.actorsLook;
    const { node = "", actor = 0, follows = 0 } = look ?? {};
    const actors = look && await (await this.#get("messages", { node, actor: String(actor), follows: String(follows) })).json();
    if (look === this.actorsLook) this.#actors = actors;
  }

  async diagramPage() {
    return (await ask("diagram.html")).text();
  }

  /** @type {(route: string, query: Record<string, string>, signal?: AbortSignal) => Promise<Response>} */
  #get(route, query, signal) {
    return ask(`api/${route}?${new URLSearchParams({ scenario: this.scenario?.name ?? "", ...query })}`, undefined, signal);
  }

  /** @param {(reason: string) => void} lose Resolves to true if the page wants other frames than it has asked for. */
  async #read(lose) {
    await signIn();
    this.offers = await (await ask("api/offers")).json();
    this.canChangeLook = Boolean(this.offers.hasMessages);
    if (!this.frame || !this.canChangeLook) this.actorsLook = this.canChangeLook ? {} : undefined;
    this.palettes = this.offers.onlyWatches ? [] : (await (await ask("api/pbm/definitions")).json()).palettes;
    const reading = new AbortController();
    const { showsAkka } = this;
    let silence = 0;
    try {
      for await (const lines of batchesOf(await ask(showsAkka ? "api/frames?akka" : "api/frames", undefined, reading.signal))) {
        clearTimeout(silence);
        silence = setTimeout(lose, SILENCE_MS, "The lab is not answering. This is the last that it sent.");
        this.isConnected = true;
        const frame = JSON.parse(lines[lines.length - 1]);
        await this.#readActors();
        this.#show(frame.isApplication || this.showsAkka ? frame : { ...frame, akka: undefined });
        if (showsAkka !== this.showsAkka) return true;
      }
      return false;
    } finally {
      clearTimeout(silence);
      reading.abort();
    }
  }

  /** @param {import("../run/backend.js").Frame} frame */
  #show(frame) {
    const scenario = frame.scenarios.find(({ name }) => name === this.#wanted) ?? frame.scenarios.at(0);
    if (scenario?.name !== this.scenario?.name) this.traffic = new Traffic();
    this.firstCommand = this.offers.scenarios.find(({ name }) => name === scenario?.name)?.firstCommand ?? "";
    const shown = frame.akka && this.canChangeLook ? { ...frame, akka: { ...frame.akka, actors: this.#actors } } : frame;
    this.publish(shown, scenario, scenario?.time ?? this.traffic.add(scenario?.parts ?? [], frame.millis));
  }
}
