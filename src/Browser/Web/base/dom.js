// Builds elements. Strings always become text nodes: nothing on a page is parsed as markup.

/** @typedef {Record<string, unknown>} Attributes A function listens to the event of its name. Null, undefined and false are left out. */

/** @param {unknown} value */
const isThere = value => value !== null && value !== undefined && value !== false;

/** @param {unknown[]} children Nodes and texts, in arrays of any depth. */
const nodesOf = children => /** @type {(Node | string)[]} */ (children.flat(Infinity).filter(isThere));

/** @type {<T extends Element>(element: T, attributes?: Attributes, ...children: unknown[]) => T} */
export function fill(element, attributes = {}, ...children) {
  for (const [name, value] of Object.entries(attributes)) {
    if (typeof value === "function") element.addEventListener(name, /** @type {EventListener} */ (value));
    else if (isThere(value)) element.setAttribute(name, String(value));
  }
  element.append(...nodesOf(children));
  return element;
}

/** @type {<Tag extends keyof HTMLElementTagNameMap>(tag: Tag, attributes?: Attributes, ...children: unknown[]) => HTMLElementTagNameMap[Tag]} */
export const make = (tag, attributes, ...children) => fill(document.createElement(tag), attributes, children);

/** @type {(tag: string, attributes?: Attributes, ...children: unknown[]) => SVGElement} */
export const draw = (tag, attributes, ...children) => fill(document.createElementNS("http://www.w3.org/2000/svg", tag), attributes, children);

/** @type {(label: unknown, click: () => unknown, attributes?: Attributes) => HTMLButtonElement} */
export const button = (label, click, attributes) => make("button", { type: "button", click: () => click(), ...attributes }, label);

/** @type {(element: Element, ...children: unknown[]) => void} */
export const put = (element, ...children) => element.replaceChildren(...nodesOf(children));

/** @type {WeakMap<Element, string>} */
const builtFrom = new WeakMap();

/**
 * Rebuilds an element only if its data changed, so that focus, selection and clicks survive the next frame.
 * @param {Element} element
 * @param {unknown} data
 * @param {() => unknown} build
 */
export function update(element, data, build) {
  const key = JSON.stringify([data]);
  if (builtFrom.get(element) === key) return;
  builtFrom.set(element, key);
  put(element, build());
}

/** @type {(element: Element, text: string | undefined) => void} */
export const say = (element, text) => update(element, text, () => text || undefined);

/** @type {(element: Element, type: string, handle: (detail: CustomEvent["detail"], target: Element) => unknown) => void} */
export const onEvent = (element, type, handle) =>
  element.addEventListener(type, event => handle(/** @type {CustomEvent} */ (event).detail, /** @type {Element} */ (event.target)));

/** @type {(name: string, content: BlobPart) => void} */
export function download(name, content) {
  const address = URL.createObjectURL(new Blob([content], { type: "application/octet-stream" }));
  make("a", { href: address, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(address), 60_000);
}

export const calm = matchMedia("(prefers-reduced-motion: reduce)");

export const isWide = matchMedia("(min-width: 1200px)");
