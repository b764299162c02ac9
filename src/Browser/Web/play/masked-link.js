// The link of a run, with its secrets masked by the engine. Each masked value is listed, and the reader can unmask it.
import { make, put } from "../base/dom.js";
import { issueFor } from "./issue.js";
import { addressOf } from "./links.js";
import { takeAlong } from "./take-along.js";
import { withoutRemoved } from "./work.js";

/** @typedef {import("./engine-backend.js").EngineBackend} Backend */
/** @typedef {import("./types.js").Link} Link */
/** @typedef {{name: string, value: string, standIn: string, places: string[]}} Secret */
/** @typedef {(request: import("./engine.js").Request) => Promise<any>} Ask Sends a request to an engine that has the masker. */

const MAX_SHOWN_LETTERS = 200;

/** @type {(backend: Backend, link: Link, hidden?: string[], ask?: Ask) => Promise<unknown>} `hidden` has the values that the link masks. */
export function takeRunAlong(backend, link, hidden = [], ask = undefined) {
  const part = /** @type {Element} */ (document.querySelector("main > :not([hidden]) > run-view"));
  const play = () => link.saved?.setup.steered || backend.playback.play();
  const title = document.title.replace(/ · .*/, "");
  /** @type {((texts: string[]) => Promise<string[]>) | undefined} */
  const mask = ask && hidden.length > 0 ? async texts => (await ask({ do: "mask-texts", values: hidden, texts })).texts : undefined;
  return takeAlong(addressOf(link), { title, part, mask, issueOf: issueFor(backend, link, Boolean(mask)), play });
}

/** @type {(ask: Ask, link: Link, originals: Record<string, string>, unmasked: string[]) => Promise<{sent: Link, secrets: Secret[]}>} */
async function maskLink(ask, link, originals, unmasked) {
  const { saved, folder, edits } = link;
  const { files, branches, hocon, secrets } = await ask({
    do: "mask", files: withoutRemoved(edits ?? {}), originals, branches: saved?.branches, hocon: saved?.setup.hocon, unmasked,
    isOfProgram: folder?.kind === "program",
  });
  const run = saved && { ...saved, setup: { ...saved.setup, hocon }, branches: saved.branches && branches };
  return { sent: { ...link, saved: run, edits: edits && { ...edits, ...files } }, secrets };
}

/** @type {(secrets: Secret[], choose: (value: string, isMasked: boolean) => void) => unknown} */
const listOf = (secrets, choose) => secrets.length > 0 && [
  make("h3", { class: "warn" }, "These values seem to be secrets"),
  make("p", {}, "The link has a stand-in for each. Clear a box to send that value as it is."),
  make("ul", { class: "secrets" }, secrets.map(({ name, value, standIn, places }) => {
    const box = make("input", { type: "checkbox", checked: "", change: () => choose(value, box.checked) });
    return make("li", {}, make("label", {}, box, " Mask ", name ? make("code", {}, name) : "a value", ` in ${places.join(", ")}`),
      make("pre", {}, `${value.slice(0, MAX_SHOWN_LETTERS)}  →  ${standIn.slice(0, MAX_SHOWN_LETTERS)}`));
  })),
];

/**
 * @param {Backend} backend
 * @param {Link} link With its secrets.
 * @param {object} options
 * @param {Ask} options.ask
 * @param {Record<string, string>} [options.originals] The lab's own files. What they have is no secret.
 * @param {(sent: Link, hasSecrets: boolean) => void} [options.onChange] Told what the link holds, at first and after each choice.
 * @returns {Promise<{field: HTMLElement, list: unknown}>} The link with its buttons, and the list of what it masks.
 */
export async function maskedLink(backend, link, { ask, originals = {}, onChange }) {
  const field = make("div", { class: "stack" });
  const edited = Object.fromEntries(Object.entries(originals).filter(([path]) => link.edits?.[path]));
  /** @type {Set<string>} */
  const unmasked = new Set();
  let choices = 0;

  async function show() {
    const choice = ++choices;
    put(field); // A link with a value that has just been masked must not be copied meanwhile.
    const { sent, secrets } = await maskLink(ask, link, edited, [...unmasked]);
    const hidden = secrets.map(({ value }) => value).filter(value => !unmasked.has(value));
    const controls = await takeRunAlong(backend, sent, hidden, ask);
    if (choice === choices) {
      put(field, controls);
      onChange?.(sent, hidden.length > 0);
    }
    return secrets;
  }

  const list = listOf(await show(), (value, isMasked) => {
    if (isMasked) unmasked.delete(value);
    else unmasked.add(value);
    show().catch(error => backend.notice.tell(error));
  });
  return { field, list };
}
