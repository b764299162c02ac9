// The back end of Akka.Cluster in the browser. Its engine has a runtime of its own, and speaks the protocol of the algorithms' engine.
import { seconds } from "../base/words.js";
import { isStandalone } from "../run/akka-frames.js";
import { bankFiles } from "./akka-work.js";
import { Engine } from "./engine.js";
import { EngineBackend } from "./engine-backend.js";

/** To go on from an earlier moment, the cluster runs again from its start. The wait begins anew whenever it reports progress. */
const SECONDS_OF_SILENCE = 60;
/** By then the bank's cluster has answered its first requests. */
const REHEARSAL_MICROS = 8e6;
/** The pack "akka" is trimmed to what the bank uses. The last of these replaces files of the first. */
const PACKS_FOR_OWN_CODE = ["whole", "signatures", "exhibits", "akka-modules", "akka-host"];

export class AkkaBackend extends EngineBackend {
  /** @type {(text?: string) => void} Told how far a long request is, and without a text when it has ended. */
  onProgress = () => {};
  /** @type {{name: string, files: Record<string, string>, isEdited: boolean} | undefined} What was last compiled to run here. */
  source;
  /** @type {Engine | undefined} The engine for a reader's code, while the bank's still shows its run. */
  #spare;
  /** @type {WeakSet<Engine>} */
  #rehearsed = new WeakSet();

  /** @param {import("../run/page.js").PageNotice} notice */
  constructor(notice) {
    super(notice);
    this.canChangeLook = true;
    this.engine.packs.add("akka");
    this.frames.add(({ akka }) => {
      if (isStandalone(akka)) this.firstCommand = "program output";
    });
  }

  /** @returns {import("./engine.js").Request} */
  get whichCode() {
    return { do: "use", holders: {}, ...this.compiled };
  }

  get isForOwnCode() {
    return this.engine.packs.has("akka-host");
  }

  /** @param {boolean} isOwnCode Only a change between the bank and a reader's code needs another worker. */
  choosePacks(isOwnCode) {
    if (this.isForOwnCode === isOwnCode) return;
    this.replaceEngine(this.#spare ?? new Engine(isOwnCode ? PACKS_FOR_OWN_CODE : ["akka"], this.engine.recap));
    this.#spare = undefined;
  }

  /**
   * Starts the engine for a reader's code, and leaves the open run alone. If it cannot start, the request that needs it says so.
   * @param {boolean} forCluster Whether the code will probably form a cluster.
   */
  warmUp(forCluster) {
    if (this.compiled) return;
    if (!this.isForOwnCode) this.#spare ??= new Engine(PACKS_FOR_OWN_CODE, this.engine.recap);
    const engine = this.#spare ?? this.engine;
    const started = engine.ask({ do: "use" });
    (forCluster ? started.then(() => this.#rehearse(engine)) : started).catch(() => {});
  }

  /** @param {Engine} engine Akka's code is more than twice as slow the first time, so it runs the bank until the reader's code comes. */
  async #rehearse(engine) {
    if (this.compiled || this.#rehearsed.has(engine)) return;
    this.#rehearsed.add(engine);
    let frame = await engine.ask({ do: "open", saved: { setup: { name: "akka" } } });
    while (!this.compiled && frame.now < REHEARSAL_MICROS) frame = await engine.ask({ do: "next" });
  }

  /** @type {EngineBackend["useCode"]} */
  async useCode(compiled) {
    this.choosePacks(Boolean(compiled));
    for (const pack of compiled?.packs ?? []) this.engine.packs.add(pack);
    try {
      return await super.useCode(compiled);
    } catch (error) {
      if (this.compiled === compiled) this.compiled = undefined; // A new worker would be told it first, and refuse every request.
      throw error;
    }
  }

  /** The source that runs: all files of the program. */
  async application() {
    return (this.compiled && this.source) ?? { name: "bank", files: await bankFiles(), isEdited: false };
  }

  /** Its steps are dear, so it takes each one while the page shows the recorded frame, and not all at the first command. */
  get followsRecording() {
    return true;
  }

  /** @param {import("./engine.js").Request} request */
  ask(request) {
    const look = { actors: this.actorsLook };
    return super.ask({ ...request, ...look }, SECONDS_OF_SILENCE, this.onProgress).finally(() => this.onProgress());
  }

  /** @type {EngineBackend["open"]} Another run has other actors and messages. A recorded opening has none. */
  async open(saved) {
    this.actorsLook &&= {};
    const hasOpened = await super.open(saved);
    if (hasOpened && this.actorsLook && !this.frame?.akka?.actors) await this.lookAtActors({});
    return hasOpened;
  }

  /** @type {EngineBackend["searchRecord"]} */
  async searchRecord(words, show) {
    return (await this.ask({ do: "search", words, show })).lines;
  }

  /** @type {(hocon?: string) => Promise<import("../run/frames.js").SettingsReport>} A mistake is thrown. */
  examine(hocon) {
    return this.engine.ask({ do: "settings", hocon }, { seconds: SECONDS_OF_SILENCE });
  }

  /** @returns {Promise<import("../run/frames.js").RunReport>} */
  runReport() {
    return this.ask({ do: "report" });
  }

  /** @param {number} at */
  nameOf(at) {
    return at ? seconds(at) : "";
  }
}
