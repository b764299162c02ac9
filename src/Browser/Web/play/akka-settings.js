// <akka-settings> edits the HOCON and the size of a run, and says which keys do not take effect.
import { button, make, put } from "../base/dom.js";
import { messageOf } from "../base/words.js";
import { createEditor } from "./editor.js";
import { Refused } from "./engine.js";
import { Draft, editBetween, pageAt } from "./kept-work.js";
import { loadSettings } from "./site.js";

/** @typedef {import("./types.js").Setup} Setup */
/** @typedef {{run: (setup: Setup, keepsFaults: boolean) => Promise<boolean>, compare: (setup: Setup) => unknown}} Actions */

const MAX_LISTED = 100;
const HEADINGS = { doubtful: "Used, but check these", unknown: "Unknown to Akka", overridden: "Overridden", foreign: "Not used here" };
const HINT = "Edit these, or paste your own HOCON or App.config. A section such as n2 { akka… } is for one node.";
const OVERLAY_HINT = "Write only what you want to change. A section such as n2 { akka… } is for one node.";
const EMPTY_OVERLAY = "# What you write here wins over the program's own settings.\n# For example: akka.loglevel = DEBUG\n";

export class AkkaSettings extends HTMLElement {
  opener = button("Settings", () => this.show(Boolean(this.hidden)), { "aria-keyshortcuts": "s", "aria-pressed": "false" });
  #place = make("div", { class: "editor" });
  #results = make("div", { "class": "results scroll", "tabindex": 0, "aria-live": "polite" });
  #numbers = make("form", { class: "buttons numbers" });
  #compare = button("Compare", () => this.#submit(setup => this.#actions.compare(setup)),
    { title: "The same faults under the settings that run now and under these, side by side" });
  /** @type {ReturnType<typeof createEditor> | undefined} */
  #editor;
  /** @type {Setup} */
  #setup = { name: "" };
  /** @type {string | undefined} Undefined until it is edited. */
  #text;
  /** @type {Draft | undefined} */
  #draft;
  #firstText = "";
  #isOverlay = false;
  #backend;
  #actions;

  /**
   * @param {import("./akka-backend.js").AkkaBackend} backend
   * @param {Actions} actions
   */
  constructor(backend, actions) {
    super();
    this.#backend = backend;
    this.#actions = actions;
    this.className = "panel";
    const buttons = make("div", { class: "buttons" },
      button("Run", () => this.#run(true), { class: "primary", title: "The same faults under these settings" }), this.#compare,
      button("Start over", () => this.#run(false), { title: "These settings, without the faults" }));
    this.append(buttons, this.#numbers, this.#place, this.#results);
    backend.frames.add(({ about }) => about && this.#showNumbers(about.parameters));
  }

  /** As the reader has edited it, which may not have run yet; undefined if it was not edited. */
  get text() {
    return this.#text;
  }

  /** @param {Setup} setup Tells whether the reader has changed the text or a number since that ran. Compare does not run them. */
  differsFrom({ hocon, values }) {
    const hasOtherText = this.#text !== undefined && this.#text !== (hocon ?? this.#firstText);
    return hasOtherText || [...this.#numbers.querySelectorAll("input")].some(input => input.valueAsNumber !== values?.[input.name]);
  }

  /**
   * @param {Setup} setup
   * @param {boolean} isShown
   * @param {boolean} [isOverlay] True for any program but the bank. The text then starts empty, and not as bank.hocon.
   */
  begin(setup, isShown, isOverlay = false) {
    this.#setup = setup;
    this.#isOverlay = isOverlay;
    this.#draft = new Draft({ kind: "settings", ...pageAt(location.hash) });
    this.#text = this.#draft.content ?? setup.hocon;
    this.#compare.disabled = true;
    this.#editor?.then(editor => editor.forget(), () => {});
    put(this.#numbers);
    put(this.#results, make("p", { class: "hint" }, isOverlay ? OVERLAY_HINT : HINT));
    this.show(isShown);
  }

  /** @param {boolean} isShown */
  async show(isShown) {
    this.hidden = !isShown;
    this.opener.ariaPressed = String(isShown);
    if (!isShown) return;
    try {
      this.#editor ??= createEditor(this.#place, { onChange: text => this.#change(text), onRun: () => this.#run(true) });
      this.#firstText = this.#isOverlay ? EMPTY_OVERLAY : await loadSettings();
      const text = this.#text ?? this.#firstText;
      (await this.#editor).show("settings.hocon", text, false);
    } catch (error) {
      this.#editor = undefined;
      this.#backend.notice.tell(error);
    }
  }

  /** @param {string} text */
  #change(text) {
    const { removed, line } = editBetween(this.#text ?? this.#firstText, text);
    this.#text = text;
    this.#draft?.keep(text, line, removed);
  }

  /** @param {import("../run/frames.js").SettingFrame[]} parameters */
  #showNumbers(parameters) {
    this.#compare.disabled = false;
    put(this.#numbers, parameters.map(({ name, summary, min, max }) => make("label", { title: summary }, `${name} `,
      make("input", { type: "number", required: "", name, min, max, value: this.#backend.saved?.setup.values?.[name] }))));
  }

  /** @param {boolean} keepsFaults */
  #run(keepsFaults) {
    const wasWaiting = !this.#backend.frame;
    this.#submit(async setup => {
      if (await this.#actions.run(setup, keepsFaults) && wasWaiting) this.show(false);
    });
  }

  /** @param {(setup: Setup) => unknown} act Called unless the settings have a mistake. */
  async #submit(act) {
    if (!this.#numbers.reportValidity()) return;
    const hocon = this.#text;
    const entered = Object.fromEntries([...this.#numbers.querySelectorAll("input")].map(input => [input.name, input.valueAsNumber]));
    this.#backend.pause();
    put(this.#results, "Reading the settings…");
    try {
      this.#list(await this.#backend.examine(hocon));
    } catch (error) {
      return this.#refuse(messageOf(error), error instanceof Refused ? error.line : undefined);
    }
    act({ ...this.#setup, values: { ...this.#setup.values, ...entered }, hocon });
  }

  /** @type {(sentence: string, line: number | undefined) => Promise<void>} */
  async #refuse(sentence, line) {
    put(this.#results, make("p", { class: "bad" }, sentence));
    const editor = await this.#editor;
    if (!line) return;
    editor?.underline([{ file: "", line, column: 1, endLine: line, endColumn: 1000, text: sentence }]);
    editor?.goTo(line, 1);
  }

  /** @param {import("../run/frames.js").SettingsReport} report */
  async #list({ used, ignored }) {
    const editor = await this.#editor;
    editor?.underline([]);
    const unused = ignored.filter(setting => setting.kind !== "doubtful");
    put(this.#results, make("p", {}, `Keys that take effect: ${used.length} of ${used.length + unused.length}.`),
      Object.entries(HEADINGS).map(([kind, heading]) => {
        const keys = ignored.filter(setting => setting.kind === kind);
        const mayBeSlip = kind === "unknown" || kind === "doubtful";
        return keys.length > 0 && make("details", { open: mayBeSlip && "" },
          make("summary", { class: mayBeSlip && "warn" }, `${heading}: ${keys.length}`),
          make("ul", {}, keys.slice(0, MAX_LISTED).map(({ key, line, reason }) =>
            make("li", {}, button(`Line ${line}`, () => editor?.goTo(line, 1)), " ", key !== "" && make("code", {}, key), " ", reason))));
      }));
  }
}

customElements.define("akka-settings", AkkaSettings);
