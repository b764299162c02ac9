// A run that is only its frames. It takes no commands, and begins again at its end.
import { Backend } from "./backend.js";
import { Playback } from "./playback.js";

export class Recording extends Backend {
  playback = new Playback(this);
  #at = 0;
  #all;

  /** @param {import("./backend.js").Frame[]} frames */
  constructor(frames) {
    super();
    this.#all = frames;
  }

  pause() {
    this.playback.pause();
  }

  /** @param {import("./backend.js").Move} move */
  async tryTo(move) {
    /** @type {Record<string, number | undefined>} */
    const neighbours = { next: (this.#at + 1) % this.#all.length, step: this.#at + 1, back: this.#at - 1 };
    const at = move.do === "go" ? move.to : neighbours[move.do];
    if (at === undefined || !this.#all[at]) return false;
    this.#at = at;
    this.playback.show(this.#all[at]);
    return true;
  }
}
