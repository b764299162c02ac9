// Each entry of the browser's history keeps its run, so that Back and a reload lose no steps.

const PREFIX = "actorlab.run.1 ";

export class RunHistory {
  /** The key of the entry whose run is open. */
  #current = "";
  #backends;

  /** @param {import("./engine-backend.js").EngineBackend} backend */
  constructor(backend) {
    this.#backends = new Set([backend]);
    addEventListener("pagehide", () => this.#keep());
  }

  /** @param {import("./engine-backend.js").EngineBackend} backend Of all that are watched, at most one has an open run. */
  watch(backend) {
    this.#backends.add(backend);
  }

  /** @returns {import("./types.js").Link | undefined} What the entry that has just been entered showed before. */
  enter() {
    this.#keep();
    if (!history.state?.key) history.replaceState({ ...history.state, key: `${PREFIX}${Date.now()} ${Math.random()}` }, "");
    this.#current = history.state.key;
    try {
      return JSON.parse(sessionStorage.getItem(this.#current) ?? "null") ?? undefined;
    } catch {
      return undefined;
    }
  }

  #keep() {
    const { saved } = [...this.#backends].find(backend => backend.saved) ?? {};
    try {
      if (saved) sessionStorage.setItem(this.#current, JSON.stringify({ saved }));
    } catch (error) {
      console.debug("The browser does not keep this run.", error);
    }
  }
}
