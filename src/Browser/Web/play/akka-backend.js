// The back end of Akka.Cluster in the browser. Its engine has a runtime of its own, and speaks the protocol of the algorithms' engine.
import { seconds } from "../base/words.js";
import { EngineBackend } from "./engine-backend.js";
import { loadJson } from "./site.js";

/** To go on from an earlier moment, the cluster runs again from its start. The wait begins anew whenever it reports progress. */
const SECONDS_OF_SILENCE = 60;
/** The pack "akka" is trimmed to what the bank uses. The last of these replaces files of the first. */
const PACKS_FOR_OWN_CODE = ["whole", "signatures", "exhibits", "akka-modules", "akka-host"];
const REQUESTS = ["Deposit", "BalanceOf", "TakeTickets", "LastTicket", "Visit", "KnownVisits", "DisplayedTicket", "Stall"];

/** @param {Record<string, string>} files Gives the methods of their Branch that customers call. */
export function requestsIn(files) {
  const source = Object.values(files).filter(text => /\bclass Branch\b/.test(text)).join("\n").replace(/\/\/.*|\/\*[\s\S]*?\*\//g, "");
  return REQUESTS.filter(name => new RegExp(`public\\s+(async\\s+)?Task<long>\\s+${name}\\s*\\(`).test(source));
}

export class AkkaBackend extends EngineBackend {
  /** @type {(text?: string) => void} Told how far a long request is, and without a text when it has ended. */
  onProgress = () => {};
  /** @type {{name: string, files: Record<string, string>, isEdited: boolean} | undefined} What was last compiled to run here. */
  source;

  /** @param {import("../run/page.js").PageNotice} notice */
  constructor(notice) {
    super(notice);
    this.engine.packs.add("akka");
  }

  get whichCode() {
    return { do: "use", holders: {}, ...this.compiled };
  }

  get isForOwnCode() {
    return this.engine.packs.has("akka-host");
  }

  /** @param {boolean} isOwnCode Only a change between the bank and a reader's code needs another worker. */
  choosePacks(isOwnCode) {
    if (this.isForOwnCode === isOwnCode) return;
    this.engine.stop();
    this.engine.packs = new Set(isOwnCode ? PACKS_FOR_OWN_CODE : ["akka"]);
  }

  /** @type {EngineBackend["useCode"]} */
  useCode(compiled) {
    this.choosePacks(Boolean(compiled));
    return super.useCode(compiled);
  }

  /** The source of the actors that run. */
  async application() {
    const source = (this.compiled && this.source) ?? { name: "bank", files: await loadJson("sources/bank.actors.json"), isEdited: false };
    return { ...source, requests: requestsIn(source.files) };
  }

  /** Its steps are dear, so it takes each one while the page shows the recorded frame, and not all at the first command. */
  get followsRecording() {
    return true;
  }

  /** @param {import("../run/backend.js").Move} request */
  ask(request) {
    return super.ask(request, SECONDS_OF_SILENCE, this.onProgress).finally(() => this.onProgress());
  }

  /** @type {(hocon?: string) => Promise<import("../run/frames.js").SettingsReport>} A mistake is thrown. */
  examine(hocon) {
    return this.engine.ask({ do: "settings", hocon }, { seconds: SECONDS_OF_SILENCE });
  }

  /** @returns {Promise<import("../run/frames.js").RunReport>} */
  report() {
    return this.ask({ do: "report" });
  }

  /** @param {number} at */
  nameOf(at) {
    return at ? seconds(at) : "";
  }
}
