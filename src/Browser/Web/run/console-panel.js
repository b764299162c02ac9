// The column with the steps, the checker and the prompt. It opens when the reader asks for it or steers, and the browser remembers the wish.
import { button } from "../base/dom.js";

const KEY = "actorlab.console";

function wasWanted() {
  try {
    return localStorage.getItem(KEY) === "open";
  } catch {
    return false;
  }
}

export class ConsolePanel {
  opener = button("Console", () => this.#toggle(), { "aria-keyshortcuts": "t" });
  #isWanted = wasWanted();
  #isAvailable = false;
  #column;
  #isNeeded;

  /**
   * @param {HTMLElement} column
   * @param {import("./played-backend.js").PlayedBackend} backend
   * @param {() => boolean} isNeeded Whether the run cannot do without the column.
   */
  constructor(column, backend, isNeeded) {
    this.#column = column;
    this.#isNeeded = isNeeded;
    backend.frames.add(() => this.#show());
    backend.commands.started.add(({ outputs }) => outputs.add(({ error }) => {
      if (error && column.hidden) backend.notice.tell(error);
    }));
  }

  /** @param {boolean} value False while no run is open. */
  set isAvailable(value) {
    this.#isAvailable = value;
    this.#show();
  }

  #toggle() {
    this.#isWanted = !this.#isWanted;
    this.#show();
    try {
      localStorage.setItem(KEY, this.#isWanted ? "open" : "closed");
    } catch {
      // The wish then lasts until the page is left.
    }
  }

  #show() {
    const isNeeded = this.#isNeeded();
    this.#column.hidden = !this.#isAvailable || !(this.#isWanted || isNeeded);
    this.opener.hidden = isNeeded;
    this.opener.ariaPressed = String(this.#isWanted);
  }
}
