// The back end of Akka.Cluster in the browser. Its engine has a runtime of its own, and speaks the protocol of the algorithms' engine.
import { EngineBackend } from "./engine-backend.js";

/** To go on from an earlier moment, the cluster runs again from its start. The wait begins anew whenever it reports progress. */
const SECONDS_OF_SILENCE = 60;

export class AkkaBackend extends EngineBackend {
  /** @type {(text?: string) => void} Told how far a long request is, and without a text when it has ended. */
  onProgress = () => {};

  /** @param {import("../run/page.js").PageNotice} notice */
  constructor(notice) {
    super(notice);
    this.engine.packs.add("akka");
  }

  get whichCode() {
    return { do: "use", holders: {} };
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
    return at ? `${(at / 1e6).toFixed(1)} s` : "";
  }
}
