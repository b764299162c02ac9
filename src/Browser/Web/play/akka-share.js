// Shares a run of Akka.NET. No search finds every secret, so it also shows the settings and the typed lines as the link has them.
import { openSheet } from "../base/dialogs.js";
import { make, put } from "../base/dom.js";
import { messageOf } from "../base/words.js";
import { maskedLink } from "./masked-link.js";
import { withoutRemoved } from "./work.js";

/** @typedef {import("./work.js").Edits} Edits */
/** @typedef {import("./types.js").Link} Link */

/** @param {Edits} edits */
const fileList = edits => [
  make("h3", {}, "Your files in the link"),
  make("p", { class: "carried" }, Object.entries(edits).map(([path, text]) => text === null ? `${path} (removed)` : path).join(", ")),
];

/** @type {(title: string, text: string) => HTMLElement} */
const shown = (title, text) => make("details", { open: "" }, make("summary", {}, title), make("pre", { tabindex: 0 }, text));

/** @param {Link} link The reader may never have opened its files of settings. */
function settingsIn({ saved, edits = {} }) {
  const typed = new Set(saved?.branches?.flat().flatMap(move => move.match(/^@\d+ (?:pbm )?program input (.*)/s)?.[1] ?? []));
  return [
    Object.entries(withoutRemoved(edits)).filter(([path]) => !/\.(cs|csproj|props|sln|slnx|md)$/i.test(path))
      .map(([path, text]) => shown(`${path}, as the link has it`, text)),
    typed.size > 0 && shown("What you typed, as the link has it", [...typed].join("\n")),
    saved?.setup.hocon && shown("Your Settings, as the link has them: only the keys that take effect here", saved.setup.hocon),
  ];
}

/**
 * @param {import("./akka-backend.js").AkkaBackend} backend
 * @param {import("./akka-code.js").AkkaCode} panel
 * @param {import("./types.js").Saved} saved
 * @param {import("./akka-settings.js").AkkaSettings} editor
 */
export async function openAkkaShare(backend, panel, saved, editor) {
  const body = make("div", { class: "stack" }, "Making the link…");
  backend.pause();
  openSheet("Share this run", body);
  try {
    const { folder, edits } = panel.toShare;
    const traceHash = backend.frame && (await backend.report()).traceHash;
    const settings = make("div", { class: "stack carried-settings" });
    const steps = make("p", { class: "hint" }, "Every browser takes the same steps. Their trace hash at this moment: ", make("code", {}, traceHash));
    const { field, list } = await maskedLink(backend, { saved, folder, edits }, {
      ask: request => backend.engine.ask(request, { seconds: 60 }),
      onChange: (sent, hasSecrets) => {
        steps.hidden = !traceHash || hasSecrets;
        put(settings, settingsIn(sent));
      },
    });
    put(body, make("p", {}, `The link holds the settings and the commands of all branches${edits ? ", and your code" : ""}. No server keeps any of it.`),
      traceHash && !panel.runsWhatIsShown && make("p", { class: "warn" }, "Your last changes have not run, so the link lacks them. Press Run first."),
      editor.differsFrom(saved.setup)
        && make("p", { class: "warn" }, "Your last changes under Settings have not run, so the link lacks them. Press Run there first."),
      field, steps, list, edits && fileList(edits), settings);
  } catch (error) {
    put(body, make("p", { class: "bad" }, messageOf(error)));
  }
}
