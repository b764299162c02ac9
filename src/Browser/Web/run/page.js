// What stands around a run on a page: its header, its notice, its keys and its help.
import { openSheet } from "../base/dialogs.js";
import { button, make, update } from "../base/dom.js";
import { messageOf } from "../base/words.js";
import { isWithinReach } from "./more.js";

/** The one line in which a page tells what went wrong. */
export class PageNotice extends HTMLElement {
  sentence = "";

  constructor() {
    super();
    this.role = "alert";
    this.hidden = true;
  }

  /** @param {unknown} [what] A sentence or an error; nothing takes the last one away. */
  tell(what) {
    this.sentence = what ? messageOf(what) : "";
    this.hidden = !what;
    update(this, this.sentence, () => [this.sentence, button("✕", () => this.tell(), { "aria-label": "Dismiss" })]);
  }
}

/** @type {(home: string | undefined, ...children: unknown[]) => HTMLElement} */
export function headerOf(home, ...children) {
  const icon = make("img", { src: document.querySelector("link[rel=icon]")?.getAttribute("href"), alt: "" });
  const manual = document.querySelector("link[rel=help]")?.getAttribute("href");
  return make("header", {}, make("h1", {}, make("a", { href: home }, icon, "ActorLab")), children,
    manual && make("a", { href: manual }, "Manual"));
}

/** The buttons within reach that have a key. */
const keyed = () => [...document.querySelectorAll("button")].filter(control => control.ariaKeyShortcuts && isWithinReach(control));

/** @param {(key: string) => HTMLElement | null} [otherTarget] What a key clicks that no button has. */
export function listenToKeys(otherTarget) {
  addEventListener("keydown", event => {
    const isTyping = event.target instanceof Element && event.target.closest("input, select, textarea, .editor");
    const isHeldDown = event.repeat && !event.key.startsWith("Arrow");
    if (event.ctrlKey || event.metaKey || event.altKey || isTyping || isHeldDown || document.querySelector("dialog[open]")) return;
    const target = keyed().find(control => control.ariaKeyShortcuts === event.key) ?? otherTarget?.(event.key);
    if (!target || target.closest("[inert]")) return;
    event.preventDefault();
    target.click();
  });
}

/** @param {string[]} paragraphs They stand above the list of keys. */
export const helpButton = (...paragraphs) => button("Help", () => openSheet("Help",
  paragraphs.map(text => make("p", {}, text)),
  make("table", {}, keyed().map(({ ariaKeyShortcuts, ariaLabel, textContent }) =>
    make("tr", {}, make("td", {}, make("kbd", {}, ariaKeyShortcuts)), make("td", {}, ariaLabel ?? textContent)))),
), { "aria-keyshortcuts": "?" });

customElements.define("page-notice", PageNotice);
