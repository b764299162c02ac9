// <request-panel> lists the program's routes and messages. The reader sends one and follows it, or repeats it as a steady load.
import { field } from "../base/dialogs.js";
import { button, make, put, update } from "../base/dom.js";
import { elementsOf } from "./output.js";

/** @typedef {import("./frames.js").RequestForm} Form */

const USUAL_RATE = 5;

export class RequestPanel extends HTMLElement {
  opener = button("Requests", () => this.#toggle(this.hidden === true), { "aria-keyshortcuts": "r" });
  #choice = make("select", { "aria-label": "Route or message", "change": () => this.#fill() });
  #target = make("input", { spellcheck: "false", autocomplete: "off" });
  #body = make("textarea", { rows: 2, spellcheck: "false" });
  #node = make("select", { "aria-label": "The node that gets it" });
  #rate = make("input", { "type": "number", "min": 1, "max": 200, "value": USUAL_RATE, "aria-label": "Requests a second" });
  #tell = button("Tell", () => this.#send("tell"), { title: "Sends it, and waits for no answer" });
  #answer = make("div", { "class": "output answer", "aria-live": "polite" });
  /** @type {Form[]} */
  #forms = [];
  /** The moment before the last answer. */
  #askedAt = 0;
  #backend;

  /**
   * @param {import("../project/project-backend.js").ProjectBackend | import("../play/akka-backend.js").AkkaBackend} backend
   * @param {HTMLElement[]} tools They stand beside the heading.
   */
  constructor(backend, ...tools) {
    super();
    this.#backend = backend;
    this.className = "panel";
    this.#toggle(false);
    this.opener.hidden = true;
    this.append(
      make("div", { class: "head" }, make("h2", {}, "Requests"), ...tools),
      this.#choice, field("To", "", this.#target), field("Body", "{n} becomes the request's number.", this.#body),
      make("div", { class: "buttons" }, button("Send", () => this.#send(), { class: "primary" }), this.#tell, "to", this.#node),
      make("div", { class: "buttons" }, button("Repeat", () => this.#repeat()), this.#rate, "a second",
        button("Stop", () => backend.commands.run("request", "stop", {}, this.#printing()))),
      this.#answer);
    backend.frames.add(({ nodes, about, play }) => {
      if (about || (play?.at ?? 0) < this.#askedAt) put(this.#answer); // It was of another run, or is yet to come.
      const names = nodes.map(node => node.name);
      update(this.#node, names, () => names.map(name => make("option", { selected: name === this.#form?.node && "" }, name)));
    });
  }

  /** @returns {Form | undefined} */
  get #form() {
    return this.#forms[this.#choice.selectedIndex];
  }

  get #values() {
    return { kind: this.#form?.kind, target: this.#target.value, body: this.#body.value || undefined, node: this.#node.value };
  }

  /** @param {boolean} isShown */
  #toggle(isShown) {
    this.hidden = !isShown;
    this.opener.ariaPressed = String(isShown);
  }

  /** @param {Form[]} forms What was typed stays, unless a new build has other forms. */
  show(forms) {
    this.opener.hidden = forms.length === 0;
    if (JSON.stringify(forms) === JSON.stringify(this.#forms)) return;
    this.#forms = forms;
    put(this.#choice, forms.map(({ name }) => make("option", {}, name)));
    this.#toggle(forms.length > 0);
    this.#fill();
  }

  #fill() {
    const { target = "", body = "", node = "", isRoute } = this.#form ?? {};
    this.#target.value = target;
    this.#body.value = body;
    if (this.#forms.some(form => form.node !== node)) this.#node.value = node; // With several programs, only some nodes have it.
    this.#tell.hidden = Boolean(isRoute);
    put(this.#answer);
  }

  /** @returns {import("./commands.js").Options} */
  #printing() {
    this.#askedAt = 0;
    this.#backend.notice.tell();
    put(this.#answer);
    return { onOutput: output => output.progress || this.#answer.append(...elementsOf(output)) };
  }

  /** Time passes until the answer has come. Then the stage follows the request. */
  async #send(verb = this.#form?.isRoute ? "http" : "ask") {
    const backend = this.#backend;
    backend.pause();
    const stopWatching = backend.frames.add(({ play }) => {
      if (play?.waiting.length) backend.tryTo({ do: "step" });
      else stopWatching();
    });
    await backend.commands.run("request", verb, this.#values, this.#printing()).finally(stopWatching);
    this.#askedAt = (backend.frame?.play?.at ?? 0) - 1;
    await backend.lookAtActors({ follows: backend.frame?.akka?.program?.typedHop });
  }

  async #repeat() {
    const { commands, playback } = this.#backend;
    const values = { ...this.#values, rate: this.#rate.valueAsNumber };
    if (await commands.run("request", this.#form?.isRoute ? "http" : "ask", values, this.#printing())) playback.play();
  }
}

customElements.define("request-panel", RequestPanel);
