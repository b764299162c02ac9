// Builds elements. Strings always become text nodes: nothing on this page is parsed as markup.
export const $ = id => document.getElementById(id);

export const make = (tag, attributes, ...children) => fill(document.createElement(tag), attributes, children);

export const draw = (tag, attributes, ...children) => fill(document.createElementNS("http://www.w3.org/2000/svg", tag), attributes, children);

export const button = (text, click, attributes) => make("button", { type: "button", click, ...attributes }, text);

const isThere = value => value !== null && value !== undefined && value !== false;

function fill(element, attributes, children) {
  for (const [name, value] of Object.entries(attributes ?? {})) {
    if (typeof value === "function") element.addEventListener(name, value);
    else if (isThere(value)) element.setAttribute(name, value);
  }
  element.append(...children.flat(Infinity).filter(isThere));
  return element;
}

export const put = (element, ...children) => element.replaceChildren(...children.flat(Infinity).filter(isThere));

const shown = new WeakMap();

// Rebuilds an element only if its data changed, so that focus, selection and clicks survive the next frame.
export function update(element, data, build) {
  const key = JSON.stringify(data);
  if (shown.get(element) === key) return;
  shown.set(element, key);
  put(element, build());
}

export const say = (element, text) => update(element, text, () => text);

export const shorten = (text, max) => text.length > max ? `${text.slice(0, max)}…` : text;

export const clock = micros => new Date(micros / 1000).toTimeString().slice(0, 8);

export const number = value => value.toLocaleString("en", { maximumFractionDigits: value < 10 ? 1 : 0 });

export const sum = (items, of) => items.reduce((total, item) => total + of(item), 0);

export const groupClass = group => `g${Math.abs(group) % 6}`;

export const calm = matchMedia("(prefers-reduced-motion: reduce)");

export function openSheet(title, ...children) {
  say($("sheet-title"), title);
  put($("sheet-body"), children);
  $("sheet").showModal();
  $("sheet-body").querySelector("button, select, input")?.focus();
}

// By their buttons, and by a click beside them.
export function letDialogsClose() {
  for (const dialog of document.querySelectorAll("dialog")) {
    dialog.querySelector("[data-close]")?.addEventListener("click", () => dialog.close());
    dialog.addEventListener("pointerdown", ({ target, x, y }) => {
      const box = dialog.getBoundingClientRect();
      if (target === dialog && (x < box.left || x > box.right || y < box.top || y > box.bottom)) dialog.close();
    });
  }
}
