// A web worker that runs the engine, in a frame that has no network and none of the page's storage. If it hangs or dies, it is replaced.
import { make } from "../base/dom.js";
import { index, loadEngine, parse } from "./site.js";

/** The worker is gone: it was stopped, it crashed, or it took too long. */
export class Lost extends Error {}

/** Whoever stopped the worker does not need to be told. */
export class Stopped extends Lost {}

/** The engine has refused a request. */
export class Refused extends Error {
  /** @param {{error: string, line?: number}} answer The line is that of the mistake, in the text that was sent. */
  constructor({ error, line }) {
    super(error);
    this.line = line;
  }
}

class NeedsPack extends Error {}

/** @type {(error: string, culprit: string) => Lost} The error is what the worker has caught. */
const crashed = (error, culprit) =>
  new Lost(`The engine crashed, and was stopped (${error.slice(0, 200)}): ${culprit} may have filled its memory or its stack.`);

/** @typedef {import("../run/requests.js").EngineRequest} Request */
/** @typedef {{seconds?: number, onProgress?: (text: string) => void}} Patience Without seconds, it waits until it is stopped. */

/** The first answer of a worker includes the start of .NET. */
const SECONDS_TO_START = 120;

/**
 * The lean pack lacks what only a reader's code or the readers and writers of files use.
 * @param {Request} request
 */
function needsWhole(request) {
  if (request.do === "use") return Boolean(request.assembly);
  if (request.do === "open") return Boolean(request.saved.setup.file);
  return request.do === "read" || request.do === "schedule";
}

/** @param {Set<string>} packs Adds the one that has .NET's libraries. Akka's has its own copy of those. */
function withLibraries(packs) {
  if (packs.has("akka")) return packs;
  return packs.size > 0 ? new Set(["whole", ...packs]) : ["lean"];
}

export class Engine {
  /** @type {HTMLIFrameElement | undefined} */
  #frame;
  /** @type {Promise<MessagePort> | undefined} */
  #port;
  /** @type {((error: Error) => void) | undefined} */
  #giveUp;
  /** @type {Promise<unknown>} */
  #queue = Promise.resolve();
  /** @type {string[]} The packs that the worker was started with. */
  #started = [];
  #stops = 0;

  /**
   * @param {Iterable<string>} packs Those that it needs beside the runtime; with none, the lean one will do. It adds what it misses.
   * @param {(next: Request) => Request[]} recap What a new worker must be told before a request.
   */
  constructor(packs, recap) {
    this.packs = new Set(packs);
    this.recap = recap;
  }

  /**
   * Requests are answered in order. A refusal is thrown as Refused.
   * @param {Request} request
   * @param {Patience} [patience]
   * @returns {Promise<ReturnType<typeof parse>>}
   */
  ask(request, patience = {}) {
    const stops = this.#stops;
    const answer = this.#queue.then(() => this.#askWithPacks(request, patience, stops));
    this.#queue = answer.catch(() => {});
    return answer;
  }

  /** Ends the worker, and the requests that wait for it. */
  stop() {
    this.#stops++;
    this.#end(new Stopped("Stopped."));
  }

  /** @param {Error} reason */
  #end(reason) {
    this.#giveUp?.(reason);
    this.#frame?.remove();
    this.#frame = undefined;
    this.#port = undefined;
    this.#giveUp = undefined;
  }

  /**
   * @param {Request} request
   * @param {Patience} patience
   * @param {number} stops
   */
  async #askWithPacks(request, patience, stops) {
    while (stops === this.#stops) {
      try {
        if (needsWhole(request)) this.packs.add("whole");
        if (this.#started.length < this.packs.size) this.#end(new NeedsPack());
        if (!this.#port) await this.#start(request, patience);
        return await this.#send(request, patience);
      } catch (error) {
        if (!(error instanceof NeedsPack)) throw error;
      }
    }
    throw new Stopped("Stopped.");
  }

  /**
   * @param {Request} next
   * @param {Patience} patience
   */
  async #start(next, patience) {
    const frame = make("iframe", { src: "play/sandbox.html", sandbox: "allow-scripts", hidden: "" });
    const loaded = new Promise(resolve => frame.addEventListener("load", resolve, { once: true }));
    const names = ["runtime", ...withLibraries(this.packs)];
    this.#started = [...this.packs];
    this.#frame = frame;
    this.#port = Promise.all([loadEngine(names), loaded]).then(([[worker, ...packs]]) => {
      const { port1, port2 } = new MessageChannel();
      frame.contentWindow?.postMessage({ worker, packs }, "*", [port2]);
      return port1;
    });
    const onRefusal = (/** @type {MessageEvent} */ { source, data }) => {
      if (source !== frame.contentWindow || data !== "no worker") return;
      this.#end(new Error("This browser refused to start the playground's web worker: allow workers, or try another browser."));
    };
    addEventListener("message", onRefusal);
    document.body.append(frame);
    try {
      await this.#send({ do: "use" }, { seconds: SECONDS_TO_START });
      for (const request of this.recap(next)) await this.#send(request, { seconds: patience.seconds && SECONDS_TO_START });
    } catch (error) {
      if (this.#frame === frame) this.#end(/** @type {Error} */ (error));
      throw error;
    } finally {
      removeEventListener("message", onRefusal);
    }
  }

  /**
   * @param {Request} request
   * @param {Patience} patience
   */
  #send(request, { seconds, onProgress }) {
    let timer = 0;
    const frame = this.#frame;
    return new Promise((resolve, reject) => {
      this.#giveUp = reject;
      this.#port?.then(port => {
        if (this.#frame !== frame) return;
        const hasActors = this.packs.has("akka-host");
        const culprit = hasActors ? "an actor" : "a role";
        const cause = this.packs.has("akka") ? "the settings may keep the nodes busy" : `${culprit} may loop for ever`;
        const late = new Lost(`The engine did not answer within ${seconds} s, and was stopped: ${cause}.`);
        const wait = () => {
          clearTimeout(timer);
          if (seconds) timer = setTimeout(() => this.#end(late), seconds * 1000);
        };
        wait();
        port.onmessage = ({ data }) => {
          if (this.#frame !== frame) return;
          if ("progress" in data && (hasActors || this.packs.has("akka"))) wait(); // A long run of Akka takes minutes to open.
          if ("progress" in data) onProgress?.(data.progress);
          else if (data.misses) this.#addPackOf(data.misses);
          else if (data.crash) this.#end(crashed(data.crash, culprit));
          else resolve(parse(data.answer));
        };
        port.postMessage(JSON.stringify(request));
      }, reject);
    }).then(answer => answer.error ? Promise.reject(new Refused(answer)) : answer).finally(() => clearTimeout(timer));
  }

  /** @param {string} assembly If no pack has it, the worker ends all the same: what it would throw must not pass for a verdict. */
  #addPackOf(assembly) {
    const name = Object.keys(index.packs).find(pack => index.packs[pack].assemblies.includes(assembly));
    if (assembly.endsWith(".resources")) return;
    if (!name || this.#started.includes(name)) return this.#end(new Lost(`This needs ${assembly}, which the playground does not have.`));
    this.packs.add("whole").add(name);
    this.#end(new NeedsPack());
  }
}
