// A tab for each file of a work. The row scrolls sideways, and the arrow keys move along it.
import { button, make, update } from "../base/dom.js";

/** @typedef {{path: string, isChanged: boolean, errors: number, warnings: number}} TabbedFile */

/** @type {(path: string, paths: string[]) => string} The file's name, with as many folders as tell it from the others. */
function shortNameOf(path, paths) {
  const names = path.split("/");
  const endings = names.map((_, count) => names.slice(-1 - count).join("/"));
  return endings.find(ending => !paths.some(other => other !== path && `/${other}`.endsWith(`/${ending}`))) ?? path;
}

export class FileTabs {
  list = make("div", { "class": "file-tabs", "role": "tablist", "aria-label": "Files" });
  /** @type {string[]} */
  #paths = [];
  #current = "";
  #actions;

  /** @param {Record<"open" | "rename" | "remove", (path: string) => void>} actions */
  constructor(actions) {
    this.#actions = actions;
    this.list.addEventListener("keydown", event => this.#press(event));
    this.list.addEventListener("wheel", ({ deltaY }) => this.list.scrollBy(deltaY, 0), { passive: true });
  }

  /** @type {(files: TabbedFile[], current: string) => void} */
  show(files, current) {
    const hasFocus = this.list.contains(document.activeElement);
    const hasMoved = current !== this.#current;
    this.#paths = files.map(file => file.path);
    this.#current = current;
    update(this.list, [files, current], () => files.map(file => this.#tabOf(file)));
    const tab = this.list.querySelector("[aria-selected=true]");
    if (!(tab instanceof HTMLElement)) return;
    if (hasFocus) tab.focus();
    if (!hasMoved) return;
    // scrollIntoView would also scroll the page.
    const [row, box] = [this.list.getBoundingClientRect(), tab.getBoundingClientRect()];
    if (box.left < row.left || box.right > row.right) this.list.scrollBy((box.left + box.right - row.left - row.right) / 2, 0);
  }

  /** @param {TabbedFile} file */
  #tabOf({ path, isChanged, errors, warnings }) {
    const isCurrent = path === this.#current;
    const count = errors > 0 ? make("b", { class: "bad" }, ` ✗ ${errors}`) : warnings > 0 && make("b", { class: "warn" }, ` ⚠ ${warnings}`);
    return button([shortNameOf(path, this.#paths), count], () => this.#actions.open(path), {
      "role": "tab", "aria-selected": String(isCurrent), "tabindex": isCurrent ? 0 : -1, "class": isChanged && "changed",
      "title": isChanged ? `${path} (changed)` : path, "dblclick": () => this.#actions.rename(path),
    });
  }

  /** @param {KeyboardEvent} event */
  #press(event) {
    const at = this.#paths.indexOf(this.#current);
    const next = { ArrowLeft: at - 1, ArrowRight: (at + 1) % this.#paths.length, Home: 0, End: -1 }[event.key];
    if (event.altKey || event.ctrlKey || event.metaKey) return;
    if (next !== undefined) this.#actions.open(this.#paths.at(next) ?? this.#current);
    else if (event.key === "F2") this.#actions.rename(this.#current);
    else if (event.key === "Delete") this.#actions.remove(this.#current);
    else return;
    event.preventDefault();
    event.stopPropagation(); // Elsewhere on the page, these keys move through the run.
  }
}
