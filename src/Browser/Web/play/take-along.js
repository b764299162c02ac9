// The ways in which a run or a level leaves the page: a link, an embed, a picture, a video, and the text of an issue.
import { closingButton } from "../base/dialogs.js";
import { button, download, make, put } from "../base/dom.js";
import { pngOf } from "../base/pixels.js";
import { fileOf } from "../base/svg.js";
import { messageOf } from "../base/words.js";
import { pictureOf } from "../run/picture.js";
import { canFilm, film } from "./film.js";
import { pack } from "./packing.js";

/**
 * @typedef {object} Subject
 * @property {string} title
 * @property {Element} part Of the page, which its pictures show.
 * @property {(texts: string[]) => Promise<string[]>} [mask] Given if the link masks secrets, which that part may show.
 * @property {(address: string) => string} [issueOf] Its report in Markdown.
 * @property {() => void} [play] Sets it going, when a recording begins.
 */

const SECRETS_MAY_SHOW = "What the program has printed may repeat a masked secret. So an embed and an issue leave it out, a picture masks it, "
  + "and there is no video.";

/** @type {(label: string, text: string, kind: string) => HTMLElement} */
function copyField(label, text, kind) {
  const copied = make("span", { "class": "hint", "aria-live": "polite" });
  const field = make(text.includes("\n") ? "textarea" : "input", { "class": kind, "readonly": "", "aria-label": label, "focus": () => field.select() });
  const copy = () => navigator.clipboard?.writeText(text).then(() => put(copied, "Copied."), () => field.focus()) ?? field.focus();
  field.value = text;
  return make("div", { class: "head" }, field, button("Copy", copy, { "class": "primary", "aria-label": `Copy the ${label.toLowerCase()}` }), copied);
}

/** @type {(subject: Subject) => Promise<SVGElement>} */
async function maskedPictureOf({ part, mask }) {
  const picture = pictureOf(part);
  const labels = [...picture.querySelectorAll("text, title")];
  const masked = await mask?.(labels.map(label => label.textContent ?? "")) ?? [];
  for (const [place, text] of masked.entries()) {
    if (text === labels[place].textContent) continue;
    labels[place].textContent = text;
    labels[place].removeAttribute("textLength");
  }
  return picture;
}

/** @type {(address: string, subject: Subject) => Promise<string>} */
async function embedOf(address, { title, part, mask }) {
  const letters = await pack({ title, picture: mask ? "" : fileOf(pictureOf(part)), fragment: new URL(address).hash.slice(1) });
  const src = `${new URL("embed.html", address)}#1/${letters}`;
  return make("iframe", { src, title, style: "width: 100%; height: 800px; border: 0", loading: "lazy", allow: "clipboard-write" }).outerHTML;
}

/** @type {(address: string, subject: Subject) => unknown[]} */
function waysOf(address, subject) {
  const { title, part, mask, issueOf, play } = subject;
  const name = title.toLowerCase().replace(/[^\p{L}\d]+/gu, "-").replace(/^-|-$/g, "") || "run";
  const result = make("div", { class: "stack", role: "status" });
  const isLocal = ["localhost", "127.0.0.1", "[::1]"].includes(location.hostname);
  /** @type {(label: string, make: () => unknown) => HTMLElement} */
  const way = (label, produce) => button(label, async () => {
    try {
      put(result, await produce());
    } catch (error) {
      put(result, make("p", { class: "bad" }, messageOf(error)));
    }
  });
  /** @param {string} text */
  function offerIssue(text) {
    const field = copyField("Issue", text, "text-field");
    queueMicrotask(() => field.querySelector("button")?.click());
    return field;
  }
  function record() {
    play?.();
    film(part, name);
  }
  return [
    copyField("Link", address, "link-field"),
    isLocal && make("p", { class: "hint" }, "This playground runs on your machine, so others can open its addresses only on their own."),
    mask && make("p", { class: "hint" }, SECRETS_MAY_SHOW),
    make("div", { class: "buttons" },
      way("Embed", async () => copyField("HTML", await embedOf(address, subject), "text-field")),
      issueOf && way("Copy as an issue", () => offerIssue(issueOf(address))),
      way("Save as SVG", async () => download(`${name}.svg`, fileOf(await maskedPictureOf(subject)))),
      way("Save as PNG", async () => download(`${name}.png`, await pngOf(await maskedPictureOf(subject)))),
      !mask && canFilm() && closingButton("Record a video", record)),
    result,
  ];
}

/** @type {(address: Promise<string> | string, subject: Subject) => Promise<unknown>} Gives the controls, or why there is no address. */
export const takeAlong = (address, subject) =>
  Promise.resolve(address).then(known => waysOf(known, subject), error => make("p", { class: "bad" }, messageOf(error)));
