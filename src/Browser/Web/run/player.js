// What every played run has: its stage, its time line, its branches, its console and its menu. Its subject brings the back end and the
// controls that only it has. A page defines its own kind of player as <run-player>.
import { button, make, put } from "../base/dom.js";
import { branchesOf } from "./branches.js";
import { promptOf } from "./console.js";
import { ConsolePanel } from "./console-panel.js";
import { moreMenu } from "./more.js";
import { RunTransport } from "./transport.js";

/**
 * @typedef {object} Controls What a subject adds to the player.
 * @property {HTMLElement} [title]
 * @property {HTMLElement} button It stands before the menu.
 * @property {HTMLElement[]} tools They are in the menu.
 * @property {HTMLElement[]} runTools So are these, while a run is open.
 * @property {HTMLElement[]} help
 * @property {HTMLElement[]} hints They stand under the stage.
 *
 * @typedef {object} Staged
 * @property {string} name
 * @property {import("./played-backend.js").PlayedBackend} backend
 * @property {import("./view.js").RunView} view
 * @property {Controls} controls
 * @property {() => boolean} needsColumn Whether the run cannot do without the column of words.
 */

export class Player extends HTMLElement {
  /** A page may move this out of the player. */
  bar = make("div", { class: "bar" });
  #runTools = make("div", { class: "stack" });
  #spec = button("Save as spec", () => this.saveSpec());
  #view;
  #console;

  /**
   * @param {Staged} subject
   * @param {HTMLElement[]} ownTools They are the first in the menu.
   */
  constructor(subject, ...ownTools) {
    super();
    const { backend, view, controls } = subject;
    this.dataset.subject = subject.name;
    this.#view = view;
    this.#console = new ConsolePanel(view.side, backend, () => subject.needsColumn());

    const transport = new RunTransport(backend);
    put(this.#runTools, controls.runTools, make("label", {}, "Speed ", transport.speed), view.cluster.fieldsOpener, this.#spec);
    put(this.bar, controls.title,
      make("div", { class: "buttons" }, controls.button, moreMenu(...ownTools, ...controls.tools, this.#runTools, ...controls.help)));
    view.console.head.append(promptOf(backend));
    view.arrangeCalmly(transport, ...controls.hints);
    view.centre.append(branchesOf(backend));
    this.append(this.bar, view);

    backend.commandsOfPage.set("live spec", () => this.#spec.click());
    backend.busy.add(isBusy => { this.ariaBusy = String(isBusy); });
    backend.frames.add(({ about }) => {
      if (!about) return;
      this.setPhase("running");
      this.#spec.hidden = !about.hasRoles && !backend.frame?.akka;
      view.console.clear();
    });
  }

  /** A page puts it last among the actions under the stage. */
  get consoleOpener() {
    return this.#console.opener;
  }

  /** Opens the sheet with the run as a spec. */
  saveSpec() {}

  /** @param {"loading" | "editing" | "running"} phase Before a run is open, only code and settings can be shown. */
  setPhase(phase) {
    this.className = phase;
    for (const part of [this.#runTools, this.#view.centre]) part.hidden = phase !== "running";
    this.#console.isAvailable = phase === "running";
  }
}
