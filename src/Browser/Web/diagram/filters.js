// Boxes that hide nodes and types of message, and the button that opens them.
import { button, make } from "../base/dom.js";

export class Filters {
  button = button("", () => this.toggle(), { "name": "filter", "aria-expanded": "false", "title": "Choose nodes and messages (f)" });
  #settings;
  #onChange;

  /**
   * @param {import("./scene.js").Scene} scene
   * @param {() => void} onChange
   */
  constructor({ trace, types, settings }, onChange) {
    this.#settings = settings;
    this.#onChange = onChange;
    const messages = types.map(value => ({ value, name: trace.text(value) })).sort((type, other) => type.name.localeCompare(other.name));
    this.element = make("section", { "class": "panel filters", "aria-label": "What is shown", "hidden": true },
      this.#group("nodes", trace.data.nodes.map((name, value) => ({ value, name })), settings.hiddenNodes),
      this.#group("messages", messages, settings.hiddenTypes));
    this.#showCount();
  }

  get isOpen() {
    return !this.element.hidden;
  }

  toggle() {
    this.element.hidden = this.isOpen;
    this.button.setAttribute("aria-expanded", String(this.isOpen));
    (this.isOpen ? this.element.querySelector("button") : this.button)?.focus();
  }

  /** @type {(title: string, items: {value: number, name: string}[], hidden: Set<number>) => HTMLElement} */
  #group(title, items, hidden) {
    const boxes = items.map(({ value }) => make("input", { type: "checkbox", value, checked: !hidden.has(value) }));
    const change = () => {
      hidden.clear();
      for (const box of boxes.filter(box => !box.checked)) hidden.add(Number(box.value));
      this.#showCount();
      this.#onChange();
    };
    /** @param {boolean} isChecked */
    const setAll = isChecked => {
      for (const box of boxes) box.checked = isChecked;
      change();
    };
    return make("fieldset", { change }, make("legend", { class: "dim" }, title),
      button("all", () => setAll(true), { "aria-label": `Show all ${title}` }),
      button("none", () => setAll(false), { "aria-label": `Show none of the ${title}` }),
      items.map(({ name }, i) => make("label", {}, boxes[i], ` ${name}`)));
  }

  #showCount() {
    const count = this.#settings.hiddenNodes.size + this.#settings.hiddenTypes.size;
    this.button.textContent = count > 0 ? `filter: ${count} off` : "filter";
    this.button.className = count > 0 ? "marked strong" : "";
  }
}
