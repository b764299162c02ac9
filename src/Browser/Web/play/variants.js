// <run-variants> chooses which scenario or mutant runs, and who chooses its steps.
import { button, make, put } from "../base/dom.js";
import { puzzleOf } from "./site.js";

/** @param {import("./types.js").Setup} setup */
const keyOf = ({ name, steered }) => `${name} ${Boolean(steered)}`;

/**
 * Opens another run.
 * @type {(backend: import("./engine-backend.js").EngineBackend, saved: import("./types.js").Saved) => Promise<boolean>}
 */
export async function start(backend, saved) {
  backend.notice.tell();
  if (!await backend.open(saved)) return false;
  if (saved.setup.steered || saved.branches) backend.pause();
  else backend.playback.play();
  return true;
}

export class RunVariants extends HTMLElement {
  /** @type {Map<string, import("./types.js").Saved>} The last run of each scenario and mode, for when the reader returns to it. */
  #last = new Map();
  /** It is not a child, because few readers need it. */
  names = make("select", { "aria-label": "Scenario or mutant", "change": () => this.#switchTo() });
  #watch = button("Watch", () => this.#switchTo(false));
  #steer = button("Be the network", () => this.#switchTo(true));
  #backend;

  /** @param {import("./engine-backend.js").EngineBackend} backend */
  constructor(backend) {
    super();
    this.#backend = backend;
    this.append(this.#watch, this.#steer);
    backend.frames.add(({ about, play }) => {
      if (backend.whole) this.#last.set(keyOf(backend.whole.setup), backend.whole);
      if (!about || !play) return;
      const { setup } = play.saved;
      put(this.names, about.variants.map(name => make("option", { selected: name === setup.name }, name)));
      this.#watch.hidden = !about.hasRoles || !setup.steered;
      this.#steer.hidden = !about.hasRoles || Boolean(setup.steered);
    });
  }

  /** The runs that were left for another scenario or mode. */
  get left() {
    return [...this.#last.values()].filter(saved => saved !== this.#backend.whole);
  }

  set left(runs) {
    this.#last = new Map(runs.map(saved => [keyOf(saved.setup), saved]));
  }

  /**
   * A mutant shows its mistake only in some settings, so it starts with those.
   * @returns {Promise<void>}
   */
  async #switchTo(steered = Boolean(this.#backend.saved?.setup.steered)) {
    const before = this.#backend.saved?.setup;
    const name = this.names.value;
    if (!before) return;
    try {
      const puzzle = await puzzleOf(name);
      const kept = name === before.name && !puzzle ? { ...before, file: undefined, origin: undefined } : {};
      const setup = { ...kept, ...(steered ? puzzle?.steered : puzzle?.watched), name, steered };
      await start(this.#backend, this.#last.get(keyOf(setup)) ?? { setup });
    } catch (error) {
      this.#backend.notice.tell(error);
    }
    this.names.value = this.#backend.saved?.setup.name ?? name;
  }
}

customElements.define("run-variants", RunVariants);
