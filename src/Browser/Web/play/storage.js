// The browser's two storages. What one of them refuses lasts until the page is left, and the reader is told.
import { Listeners } from "../base/listeners.js";

/** @type {Listeners<void>} Told after each write, also one of another tab. */
export const writes = new Listeners();

class BrowserStorage {
  /** @type {"full" | "blocked" | undefined} Why something is not stored. */
  refusal;
  /** @type {Map<string, string>} */
  #unstored = new Map();
  #name;

  /** @param {"localStorage" | "sessionStorage"} name Even a look at it throws where it is blocked. */
  constructor(name) {
    this.#name = name;
    addEventListener("storage", ({ key }) => {
      this.#unstored.delete(key ?? ""); // It would overwrite what the other tab has stored.
      this.#store();
    });
  }

  /** @param {string} key */
  get(key) {
    try {
      return this.#unstored.get(key) ?? globalThis[this.#name].getItem(key) ?? undefined;
    } catch {
      return undefined;
    }
  }

  /** @param {string} prefix */
  keys(prefix) {
    const keys = new Set(this.#unstored.keys());
    try {
      for (const key of Object.keys(globalThis[this.#name])) keys.add(key);
    } catch {
      // A storage that is blocked has no keys.
    }
    return [...keys].filter(key => key.startsWith(prefix));
  }

  /** @type {(key: string, text: string) => boolean} Whether the browser has taken it. */
  set(key, text) {
    this.#unstored.set(key, text);
    this.#store();
    return !this.isUnstored(key);
  }

  /** @param {string} key */
  isUnstored(key) {
    return this.#unstored.has(key);
  }

  /** @param {string} key */
  remove(key) {
    this.#unstored.delete(key);
    try {
      globalThis[this.#name].removeItem(key);
    } catch {
      // A storage that is blocked has nothing to remove.
    }
    this.#store();
  }

  /** What was refused before is tried again. */
  #store() {
    this.refusal = undefined;
    for (const [key, text] of this.#unstored) {
      try {
        globalThis[this.#name].setItem(key, text);
        this.#unstored.delete(key);
      } catch (error) {
        this.refusal = error instanceof DOMException && error.name === "QuotaExceededError" ? "full" : "blocked";
      }
    }
    writes.tell();
  }
}

export const ofBrowser = new BrowserStorage("localStorage");

export const ofTab = new BrowserStorage("sessionStorage");

/** @param {string | undefined} text Gives undefined if it is missing or damaged. */
export function parseStored(text) {
  try {
    return JSON.parse(text ?? "null") ?? undefined;
  } catch {
    return undefined;
  }
}
