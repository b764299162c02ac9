// Modal dialogs. Each is made when it opens, and removed when it closes.
import { button, make } from "./dom.js";

const MARGIN = 8;

/**
 * A click beside it closes it.
 * @param {string} kind Its class.
 * @param {string} title
 * @param {unknown[]} children
 */
export function openDialog(kind, title, ...children) {
  const dialog = make("dialog", { "class": kind, "aria-label": title, "close": () => dialog.remove() }, children);
  dialog.addEventListener("pointerdown", ({ target, x, y }) => {
    const box = dialog.getBoundingClientRect();
    if (target === dialog && (x < box.left || x > box.right || y < box.top || y > box.bottom)) dialog.close();
  });
  document.body.append(dialog);
  dialog.showModal();
  return dialog;
}

/**
 * A button that closes its dialog, and then acts.
 * @type {(label: unknown, act?: () => unknown, attributes?: import("./dom.js").Attributes) => HTMLButtonElement}
 */
export function closingButton(label, act, attributes) {
  const element = button(label, () => {
    element.closest("dialog")?.close();
    act?.();
  }, attributes);
  return element;
}

/** @type {(title: string, ...children: unknown[]) => HTMLDialogElement} */
export function openSheet(title, ...children) {
  const body = make("div", { class: "scroll", tabindex: 0 }, children);
  const head = make("div", { class: "head" }, make("h2", {}, title), closingButton(["Close ", make("kbd", {}, "Esc")]));
  const sheet = openDialog("sheet", title, head, body);
  /** @type {HTMLElement | null} */ (body.querySelector("form :is(input, select, .primary)") ?? body.querySelector("button, select, input"))?.focus();
  return sheet;
}

/** @type {(beside: Element, title: string, hint: string, ...children: unknown[]) => void} */
export function openMenu(beside, title, hint, ...children) {
  const { right, top } = beside.getBoundingClientRect();
  const menu = openDialog("menu", title, make("h3", {}, title, make("span", { class: "hint" }, hint)), children);
  menu.style.left = `${Math.max(0, Math.min(right + MARGIN, innerWidth - menu.offsetWidth - MARGIN))}px`;
  menu.style.top = `${Math.max(MARGIN, Math.min(top, innerHeight - menu.offsetHeight - MARGIN))}px`;
}

/** @type {(name: string, text: unknown, action?: unknown) => HTMLElement} A row of a sheet. */
export const offer = (name, text, action) => make("div", { class: "offer" }, make("b", {}, name), make("div", {}, text), action);

/** @type {(name: unknown, meaning: string, input: Element) => HTMLElement} A row of a form. */
export const field = (name, meaning, input) =>
  make("label", { class: "field" }, make("span", {}, name), input, make("span", { class: "hint" }, meaning));
