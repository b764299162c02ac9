// <akka-progress> says how far a long request or a busy program is, and lets the reader stop it.
import { button, make, say } from "../base/dom.js";

export class AkkaProgress extends HTMLElement {
  #text = make("p", { role: "status" });
  /** @type {string | undefined} Of the request that the engine is answering. */
  #ofRequest;
  #backend;

  /** @param {import("./akka-backend.js").AkkaBackend} backend */
  constructor(backend) {
    super();
    this.#backend = backend;
    this.hidden = true;
    this.append(this.#text, button("Stop", () => this.#stop()));
    backend.onProgress = text => {
      this.#ofRequest = text;
      this.#show();
    };
    backend.ticks.add(() => this.#show());
  }

  #show() {
    const { playback, frame } = this.#backend;
    const text = this.#ofRequest ?? (playback.isPlaying ? frame?.play?.progress : undefined);
    say(this.#text, text);
    this.hidden = !text;
  }

  /** A busy program halts at its next moment, and can go on from there. A long request ends only with its worker. */
  #stop() {
    this.#backend.pause();
    if (this.#ofRequest) this.#backend.engine.stop();
  }
}

customElements.define("akka-progress", AkkaProgress);
