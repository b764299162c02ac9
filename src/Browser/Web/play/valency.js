// Colours a steered run by valency, and lets the reader play the adversary. It has a worker of its own, which keeps all states.
import { onEvent } from "../base/dom.js";
import { Engine, Stopped } from "./engine.js";

const SECONDS_TO_EXPLORE = 180;

export class Valency {
  #isOn = false;
  #backend;
  #panel;
  #explorer;

  /**
   * @param {import("./engine-backend.js").EngineBackend} backend
   * @param {import("../run/state.js").RunState} panel
   */
  constructor(backend, panel) {
    this.#backend = backend;
    this.#panel = panel;
    this.#explorer = new Engine([], () => [backend.whichCode]);
    backend.frames.add(({ about }) => {
      if (about) this.turnOff();
      else if (this.#isOn) this.#colour();
    });
    onEvent(panel, "move", move => {
      backend.pause();
      backend.tryTo({ do: "take", move });
    });
  }

  turnOn() {
    this.#panel.want(true);
    if (!this.#isOn) this.#colour();
    this.#isOn = true;
  }

  turnOff() {
    if (!this.#isOn) return;
    this.#isOn = false;
    this.#explorer.stop();
    this.#panel.showAlso([]);
  }

  async #colour() {
    const { frame, saved, moves, notice } = this.#backend;
    if (!saved) return;
    /** @param {string} text */
    const onProgress = text => this.#panel.showAlso([{ title: "Valency", says: `The checker explores: ${text}.`, arrows: [] }]);
    onProgress("a moment");
    try {
      const { figures } = await this.#explorer.ask({ do: "valency", setup: saved.setup, moves }, { seconds: SECONDS_TO_EXPLORE, onProgress });
      if (this.#backend.frame === frame) this.#panel.showAlso(figures);
    } catch (error) {
      if (error instanceof Stopped) return;
      this.turnOff();
      notice.tell(error);
    }
  }
}
