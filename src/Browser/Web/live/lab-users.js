// <lab-users> has the steady load, its charts, and the last operations.
import { button, make, say, update } from "../base/dom.js";
import { clock, number } from "../base/words.js";
import { chartsOf } from "../run/charts.js";
import { operationOf } from "../run/operation.js";

const COUNTS = /** @type {const} */ (["answered", "refused", "unknown"]);

export class LabUsers extends HTMLElement {
  #rate = make("input", { "type": "number", "min": 1, "required": "", "aria-label": "Commands a second" });
  #toggle = button("", () => this.#setLoad(!this.#hasLoad()), { "class": "primary", "aria-keyshortcuts": "l" });
  #form = make("form", { class: "buttons" }, make("label", {}, this.#rate, " /s"), this.#toggle);
  #totals = make("p", { class: "hint" });
  #charts = make("div", { class: "charts" });
  #operations = make("ol", { "class": "operations scroll", "tabindex": 0, "data-empty": "No operations yet." });
  #rateShownFor = "";
  #lab;

  /** @param {import("./lab-backend.js").LabBackend} lab */
  constructor(lab) {
    super();
    this.#lab = lab;
    this.className = "stack";
    this.append(make("div", { class: "head" }, make("h2", {}, "Users"), this.#form), this.#totals, this.#charts, this.#operations);
    this.#rate.addEventListener("change", () => this.#hasLoad() && this.#setLoad(true));
    this.#form.addEventListener("submit", event => {
      event.preventDefault();
      if (!this.#hasLoad()) this.#setLoad(true);
    });
    lab.frames.add(frame => this.#show(frame));
  }

  /** @returns {boolean} */
  #hasLoad() {
    return Boolean(this.#lab.scenario?.load);
  }

  /** @param {import("../run/backend.js").Frame} frame */
  #show(frame) {
    const { scenario, offers, isConnected } = this.#lab;
    const { name, operations = [], periods = [], load, suggestedRate, time } = scenario ?? {};
    this.hidden = Boolean(frame.isApplication) && !suggestedRate;
    this.#form.hidden = Boolean(!suggestedRate || offers.onlyWatches);
    this.#form.inert = !isConnected;
    say(this.#toggle, load ? "Stop load" : "Start load");
    if (this.#rateShownFor !== `${name} ${load?.rate}`) Object.assign(this.#rate, { value: load?.rate ?? suggestedRate ?? 1, max: offers.maxRate });
    this.#rateShownFor = `${name} ${load?.rate}`;

    const totals = COUNTS.map(kind => `${number(periods.reduce((sum, period) => sum + period.counts[kind], 0))} ${kind}`).join(", ");
    this.#totals.hidden = frame.isApplication; // They stand under its stage.
    say(this.#totals, `${periods.length > 0 ? `${totals} in the last 3 min. ` : ""}${load?.remark ?? ""}`);
    this.#charts.hidden = Boolean(time ?? frame.akka) || periods.length === 0;
    update(this.#charts, [name, clock(frame.now), this.clientWidth], () => chartsOf(frame, periods, this.clientWidth));
    update(this.#operations, operations, () => operations.map(operation => operationOf(operation, clock(operation.at))));
  }

  /** @param {boolean} isOn The delay that an algorithm wants under its load is an ordinary rule, which the user sees and can remove. */
  async #setLoad(isOn) {
    const { frame, commands } = this.#lab;
    if (!this.#lab.scenario || (isOn && !this.#rate.reportValidity())) return;
    const { name: scenario, load, traits } = this.#lab.scenario;
    const delay = traits?.loadDelay;
    const rule = frame?.rules.find(known => known.scenario === scenario && known.delayMillis === delay);
    if (delay && isOn && !load && !rule) await commands.run("link", "delay", { by: `${delay}ms`, scenario });
    if (delay && !isOn && rule) await commands.run("link", "clear", { id: rule.id });
    commands.run("live", "load", { scenario, rate: isOn ? this.#rate.value : 0 });
  }
}

customElements.define("lab-users", LabUsers);
