/** @template T What the listeners are told. */
export class Listeners {
  /** @type {Set<(value: T) => void>} */
  #all = new Set();

  /**
   * @param {(value: T) => void} listener
   * @returns {() => void} Removes it.
   */
  add(listener) {
    this.#all.add(listener);
    return () => this.#all.delete(listener);
  }

  /** @param {T} value */
  tell(value) {
    for (const listener of this.#all) listener(value);
  }
}
