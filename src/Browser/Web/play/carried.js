// No search finds every secret, so Share also shows the files, the settings and the typed lines as the link has them.
import { make } from "../base/dom.js";
import { withoutRemoved } from "./work.js";

/** @typedef {import("./work.js").Edits} Edits */
/** @typedef {import("./types.js").Link} Link */

/** @param {Edits} edits */
export const fileList = edits => [
  make("h3", {}, "Your files in the link"),
  make("p", { class: "carried" }, Object.entries(edits).map(([path, text]) => text === null ? `${path} (removed)` : path).join(", ")),
];

/** @type {(title: string, text: string) => HTMLElement} */
const shown = (title, text) => make("details", { open: "" }, make("summary", {}, title), make("pre", { tabindex: 0 }, text));

/** @param {Link} link The reader may never have opened its files of settings. */
export function settingsIn({ saved, edits = {} }) {
  const typed = new Set(saved?.branches?.flat().flatMap(move => move.match(/^@\d+ (?:pbm )?program input (.*)/s)?.[1] ?? []));
  return [
    Object.entries(withoutRemoved(edits)).filter(([path]) => !/\.(cs|csproj|props|sln|slnx|md)$/i.test(path))
      .map(([path, text]) => shown(`${path}, as the link has it`, text)),
    typed.size > 0 && shown("What you typed, as the link has it", [...typed].join("\n")),
    saved?.setup.hocon && shown("Your Settings, as the link has them: only the keys that take effect here", saved.setup.hocon),
  ];
}
