// An actor's whole state, and the way to its source.
import { button, make, put } from "../live/dom.js";
import { showSourceOf } from "./code.js";
import { askPlayer } from "./session.js";
import { pause } from "./transport.js";

/** @typedef {{name: string, text: string}} Field */

const SECONDS_TO_INSPECT = 30;

/** @type {(title: string, fields: Field[]) => unknown} */
const section = (title, fields) => [
  make("h3", {}, title),
  fields.length === 0 && make("p", { class: "hint" }, "Nothing."),
  fields.map(({ name, text }) => make("p", {}, make("code", {}, `${name.replace("Disk.", "")} = ${text}`))),
];

/** @param {string} actor Its address. */
export function inspect(actor) {
  const details = make("div", { class: "scroll details", tabindex: 0 }, "Reading its state…");
  /** @param {{path: string, type: string, fields: Field[]}} answer */
  const show = ({ path, type, fields }) => put(details,
    make("p", {}, "As an Akka actor: ", make("code", {}, path)),
    button("Show its source", () => {
      details.closest("dialog")?.close();
      showSourceOf(type);
    }),
    section("On disk", fields.filter(field => /^Disk\b/.test(field.name) && !field.text.startsWith("NoDisk"))),
    section("In memory", fields.filter(field => !/^Disk\b/.test(field.name))));
  pause();
  askPlayer({ do: "inspect", actor }, SECONDS_TO_INSPECT).then(show, error => put(details, error.message));
  return details;
}
