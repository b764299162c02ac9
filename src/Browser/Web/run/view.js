// <run-view> shows one run of any back end: a column of words, the stage, and the panels that the reader opens.
// A page adds what only its back end has to `side`, `centre` and `extras`.
import { button, make, put, update } from "../base/dom.js";
import { RunCaption } from "./caption.js";
import { RunCluster } from "./cluster.js";
import { RunConsole } from "./console.js";
import { openDiagram } from "./diagram-dialog.js";
import { RunOffers } from "./offers.js";
import { RunState } from "./state.js";
import { RunSteps } from "./steps.js";
import { variablesOf } from "./variables.js";
import { RunVerdict } from "./verdict.js";

export class RunView extends HTMLElement {
  side = make("div", { class: "words stack" });
  centre = make("div", { class: "centre panel" });
  extras = make("div", { class: "extras stack" });
  about = make("p", { class: "about" });
  remarks = make("div", { class: "remarks" });
  #variables = make("div", { class: "variables scroll", tabindex: 0 });

  /**
   * @param {import("./backend.js").Backend} backend
   * @param {{cluster: import("./akka-cluster.js").AkkaCluster, story: HTMLElement}} [akka] See akka-view.js.
   */
  constructor(backend, akka) {
    super();
    this.backend = backend;
    this.actorsBar = akka?.cluster.bar;
    this.verdict = new RunVerdict(backend);
    this.offers = new RunOffers(backend);
    this.console = new RunConsole(backend);
    this.cluster = new RunCluster(backend, akka?.cluster);
    this.state = new RunState(backend);
    this.diagramOpener = button("Diagram", () => openDiagram(backend), { "aria-keyshortcuts": "d" });
    put(this.side, this.about, this.remarks, this.verdict, this.offers, new RunSteps(backend), akka?.story, this.console);
    put(this.centre, this.cluster, this.#variables);
    put(this.extras, this.state);
    this.append(make("div", {}, this.side, this.centre, this.extras));
    backend.frames.add(frame => this.#show(frame));
  }

  /**
   * Puts what a first screen needs around the stage. The column of words keeps the rest.
   * @param {HTMLElement} transport
   * @param {HTMLElement[]} hints They stand under the caption.
   */
  arrangeCalmly(transport, ...hints) {
    const { cluster } = this;
    this.classList.add("calm");
    this.centre.prepend(make("div", { class: "lead" }, cluster.headline, this.about, this.verdict), this.remarks);
    this.centre.append(new RunCaption(this.backend), ...hints, make("div", { class: "foot" }, transport, cluster.actions));
  }

  /** @param {import("./backend.js").Frame} frame */
  #show({ nodes, play, isProgram, isApplication }) {
    const { scenario, palettes } = this.backend;
    const isModel = nodes.length === 0;
    this.classList.toggle("steered", Boolean(play?.offers));
    this.cluster.hidden = isModel;
    this.console.hidden = isModel || palettes.length === 0;
    this.diagramOpener.hidden = Boolean(isApplication) || !scenario;
    this.#variables.hidden = !isModel;
    update(this.#variables, play?.variables, () => play && variablesOf(play.variables));

    const setting = scenario?.traits?.setting;
    const troubles = scenario?.parts.filter(part => part.trouble)
      .map(({ node, trouble }) => isProgram ? `⚠ ${trouble}` : `⚠ A role on ${node} failed: ${trouble}`);
    update(this.remarks, [setting, troubles], () =>
      [setting && make("b", { class: setting.tone }, setting.text), troubles?.map(text => make("p", { class: "bad" }, text))]);
  }
}

customElements.define("run-view", RunView);
