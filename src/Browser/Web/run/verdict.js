// <run-verdict> is one line that opens. It says "holds" only for what has been judged up to a moment ago.
// It raises the event "restart" when the reader wants a run that can be judged from its beginning.
import { button, make, say, update } from "../base/dom.js";
import { checkName } from "../base/words.js";
import { openDiagram } from "./diagram-dialog.js";

/** @typedef {NonNullable<import("./backend.js").ScenarioFrame["verdicts"]>[number]} Verdict */

/** @type {Record<string, string>} The gravest first. */
const SIGNS = { broken: "✗", undecided: "?", holds: "✓", unchecked: "–" };

/** @type {(gravest: Verdict[], time: string) => string} */
function headlineOf([first, ...others], time) {
  const count = others.length + 1;
  switch (first?.verdict) {
    case "broken": return count === 1 ? first.headline ?? `${checkName(first.name)} is broken` : `${count} properties are broken`;
    case "undecided": return `${count === 1 ? `${first.name}: not` : "Not"} checked${time && ` since ${time}`}`;
    case "holds": return `Nothing has broken: ${count === 1 ? "1 property holds" : `${count} properties hold`}`;
    default: return "Not checked";
  }
}

/** @param {Verdict} verdict */
const entryOf = ({ name, verdict, claim, sentence }) => make("li", { class: verdict },
  make("b", {}, `${SIGNS[verdict]} ${name}`, (verdict === "unchecked" || verdict === "undecided") && ": not checked"),
  make("p", {}, claim), make("p", { class: "hint" }, sentence));

export class RunVerdict extends HTMLElement {
  #line = make("summary", { "aria-live": "polite" });
  #judged = make("p", { class: "hint" });
  #properties = make("ol", { class: "scroll", tabindex: 0 });
  #details = make("details", { toggle: () => this.#show() }, this.#line, this.#judged, this.#properties);
  #findings = make("div", { class: "findings stack" });
  #backend;

  /** @param {import("./backend.js").Backend} backend */
  constructor(backend) {
    super();
    this.#backend = backend;
    this.append(this.#details, this.#findings);
    backend.frames.add(({ about }) => {
      if (about) this.#details.open = false;
      this.#show();
    });
  }

  #show() {
    const { scenario, isConnected } = this.#backend;
    /** @type {Verdict[]} */
    const verdicts = (scenario?.verdicts ?? []).map(property =>
      isConnected || property.verdict !== "holds" ? property : { ...property, verdict: "undecided", sentence: "The page has lost the lab." });
    const worst = Object.keys(SIGNS).find(wanted => verdicts.some(({ verdict }) => verdict === wanted)) ?? "unchecked";
    const gravest = verdicts.filter(({ verdict }) => verdict === worst);
    const time = this.#backend.nameOf(Math.min(...gravest.map(verdict => verdict.at ?? 0)));
    this.className = worst;
    say(this.#line, `${SIGNS[worst]} ${headlineOf(gravest, time)}`);
    this.#showFindings(verdicts);
    if (!this.#details.open) return;
    const judged = { broken: `Broken at ${time}.`, holds: `Checked up to ${time}.` }[worst] ?? "";
    const lag = scenario?.stage ? " A step counts once its disk is written." : "";
    say(this.#judged, scenario?.verdicts?.length === 0 ? "It has no properties that can be checked here." : judged + lag);
    update(this.#properties, verdicts.map(verdict => ({ ...verdict, at: 0 })), () => verdicts.map(entryOf));
  }

  /** @param {Verdict[]} verdicts */
  #showFindings(verdicts) {
    const { isLive, scenario, commands } = this.#backend;
    const hasRoles = Boolean(isLive && scenario?.stage);
    const broken = verdicts.filter(({ verdict }) => verdict === "broken");
    const inHeadline = broken.length === 1 ? broken[0].headline?.length ?? 0 : 0;
    const doubts = new Map(verdicts.filter(({ verdict }) => verdict === "undecided").map(doubt => [doubt.sentence, doubt.needsFreshStart]));
    const restart = () => hasRoles && commands.find("scenario", "start")
      && button("Start afresh…", () => this.dispatchEvent(new CustomEvent("restart", { bubbles: true })));
    const caveats = verdicts.filter(verdict => verdict.caveat).map(({ name, caveat }) => [name, caveat]);
    update(this.#findings, [broken, caveats, ...doubts], () => [
      caveats.map(([name, caveat]) => make("p", {}, make("b", {}, `⚠ ${name}: `), caveat)),
      broken.map(({ name, sentence }) => make("p", {}, make("b", {}, `${name}: `), sentence.slice(inHeadline), " ",
        hasRoles && button("Show that moment", () => openDiagram(this.#backend, { property: name }), { class: "primary" }))),
      [...doubts].map(([sentence, needsFreshStart]) => make("p", {}, sentence, " ", needsFreshStart && restart())),
    ]);
  }
}

customElements.define("run-verdict", RunVerdict);
