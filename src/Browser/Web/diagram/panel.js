// Beside the lanes: the figures at the chosen event, and all that is known of it.
import { button, make, put, say } from "../base/dom.js";
import { FigureTabs } from "../figure/figure.js";
import { countBefore, HIGHLIGHTS } from "./data.js";
import { States } from "./states.js";
import { CONCURRENT, FUTURE, PAST } from "./trace.js";

const MAX_ROWS = 150;
const KIND_NAMES = new Map([["deliver", "receipt"], ["expire", "timer"]]);
const HINT = "Click an event, or step with the arrow keys. Its cause, its effects and what it changed appear here; "
  + "what it knows of is shaded in the diagram.";
const collator = new Intl.Collator("en", { numeric: true });

/** @type {(title: string, ...children: unknown[]) => unknown[]} */
const section = (title, ...children) => [make("h3", {}, title), children];

/** @param {unknown[]} items */
const list = items => make("ul", {}, items.map(item => make("li", {}, item)));

/** @type {(field: {path: string, before: string, after: string}, showsChange: boolean) => HTMLElement} */
function stateRow({ path, before, after }, showsChange) {
  const name = make("td", {}, (path || "state").split(/(?<=[.])/).map(part => [part, make("wbr")]));
  if (!showsChange) return make("tr", {}, name, make("td", { colspan: 2 }, after));
  return make("tr", { class: "changed" }, name,
    make("td", {}, before ? make("del", {}, before) : "—"), make("td", {}, after ? make("ins", {}, after) : "—"));
}

/** @param {Uint8Array} relations */
function causalitySection(relations) {
  const counts = [0, 0, 0, 0];
  for (let event = 0; event < relations.length; event++) counts[relations[event]]++;
  return section("causality", make("p", {}, make("b", { class: "past" }, `${counts[PAST]} before it`), ", ",
    make("b", { class: "future" }, `${counts[FUTURE]} after it`), `, ${counts[CONCURRENT]} concurrent`));
}

export class Panel {
  #figures = new FigureTabs();
  #figuresTime = make("p", { class: "hint" });
  #details = make("section", { "class": "panel chosen-event", "tabindex": 0, "aria-label": "The chosen event" });
  #changedOnly = make("input", { type: "checkbox", change: () => this.#showFields() });
  #fields = make("div");
  #maxRows = MAX_ROWS;
  #scene;
  #states;
  #choose;

  /**
   * @param {import("./scene.js").Scene} scene
   * @param {(event: number) => void} choose
   */
  constructor(scene, choose) {
    this.#scene = scene;
    this.#states = new States(scene.trace);
    this.#choose = choose;
    const moment = scene.trace.illustration.moments.length > 0 && make("div", { class: "panel moment" }, this.#figures, this.#figuresTime);
    this.element = make("div", { class: "beside" }, moment, this.#details);
  }

  show() {
    put(this.#details, this.#scene.chosen < 0 ? [make("h2", {}, "No event selected"), make("p", { class: "dim" }, HINT)] : this.#parts());
    this.#showFigures();
    this.#details.scrollTop = 0;
  }

  /** A long run has figures for some events only: then the last before the chosen one, or else the first. */
  #showFigures() {
    const { chosen, words, trace: { illustration: { moments } } } = this.#scene;
    if (moments.length === 0) return;
    const [event, ...figures] = moments[Math.max(0, countBefore(moments, ([other]) => chosen < 0 || other <= chosen) - 1)];
    this.#figures.show(figures.flat());
    say(this.#figuresTime, event === chosen ? "" : `This is after event ${event + 1}, ${words.time(event)}.`);
  }

  #parts() {
    const { chosen, relations, trace, words } = this.#scene;
    const kind = trace.kindOf(chosen);
    const notes = trace.notes.get(chosen);
    const cause = trace.events.cause[chosen];
    const sent = trace.sentBy(chosen).map(message => [
      this.#link(trace.messages.to[message], `${words.message(message)} to ${trace.laneName(trace.messages.lane[message])}`),
      make("span", { class: "hint" }, ` ${words.fate(message)}`),
    ]);
    const stateTitle = this.#showFields();
    return [
      make("h2", {}, `${words.place(chosen)} ${KIND_NAMES.get(kind) ?? kind}`),
      make("p", { class: "hint" }, words.position(chosen)),
      this.#badges(),
      make("p", {}, make("code", {}, words.sentence(chosen))),
      notes && section("it noted", list(notes.map(note => trace.text(note)))),
      cause >= 0 && section("caused by", this.#link(cause, words.placeAndSentence(cause))),
      sent.length > 0 && section(sent.length === 1 ? "sent" : `sent ${sent.length}`, list(sent)),
      stateTitle && section(stateTitle, make("label", { class: "hint" }, this.#changedOnly, " changed fields only"), this.#fields),
      relations && causalitySection(relations),
    ];
  }

  #badges() {
    const { chosen, trace } = this.#scene;
    const { violation } = trace.data;
    const [kind, text = -1] = trace.highlights.get(chosen) ?? [];
    if (violation?.event === chosen) {
      const texts = [`✗ ${violation.mark ?? `${violation.property} is false from here on`}`, trace.text(text)];
      return texts.filter(Boolean).map(words => make("span", { class: "badge bad" }, words));
    }
    return text >= 0 && make("span", { class: `badge ${HIGHLIGHTS[kind].ink}` }, `${HIGHLIGHTS[kind].sign} ${trace.text(text)}`);
  }

  /** @type {(event: number, text: string) => unknown} */
  #link(event, text) {
    return event < 0 ? text : button(text, () => this.#choose(event), { class: "link" });
  }

  /** @returns {string | undefined} The title of the table, if the chosen event has a state. */
  #showFields() {
    const { chosen, trace } = this.#scene;
    const states = this.#states.around(chosen);
    if (!states) return undefined;
    const { before, after } = states;
    const fields = [...new Set([...before.keys(), ...after.keys()])].map(path => ({
      path: trace.text(path),
      before: trace.text(before.get(path) ?? -1),
      after: trace.text(after.get(path) ?? -1),
      isChanged: before.get(path) !== after.get(path),
    })).sort((field, other) => Number(other.isChanged) - Number(field.isChanged) || collator.compare(field.path, other.path));
    const changed = fields.filter(field => field.isChanged);
    const wanted = this.#changedOnly.checked ? changed : fields;
    const rest = wanted.length - this.#maxRows;
    put(this.#fields,
      make("table", { class: "state" },
        make("thead", {}, make("tr", {}, ["field", "before", "after"].map(name => make("th", {}, name)))),
        make("tbody", {}, wanted.slice(0, this.#maxRows).map(field => stateRow(field, field.isChanged && before.size > 0)))),
      rest > 0 && button(`show ${rest} more fields`, () => this.#showAllFields(), { class: "link" }));
    if (before.size === 0) return "state, as it begins";
    return changed.length === 0 ? "state, unchanged" : `state, ${changed.length} changed`;
  }

  #showAllFields() {
    this.#maxRows = Infinity;
    this.#details.focus();
    this.#showFields();
  }
}
