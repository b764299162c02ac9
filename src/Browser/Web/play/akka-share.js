// Makes the link of a run of Akka.NET. It shows which files the link carries, and masks what looks like a secret unless the reader says no.
import { openSheet } from "../base/dialogs.js";
import { make, put } from "../base/dom.js";
import { messageOf } from "../base/words.js";
import { takeRunAlong } from "./share.js";
import { withoutRemoved } from "./work.js";

/** @typedef {import("./work.js").Edits} Edits */
/** @typedef {import("./types.js").SecretLine} SecretLine */

const MAX_SECRETS_LISTED = 100;

/** @type {(edits: Edits, secrets: SecretLine[]) => Edits} */
function withMasks(edits, secrets) {
  const lines = new Map(secrets.map(({ file }) => [file, (edits[file] ?? "").split("\n")]));
  for (const { file, line, masked } of secrets) lines.get(file)?.splice(line - 1, 1, masked);
  return { ...edits, ...Object.fromEntries([...lines].map(([file, text]) => [file, text.join("\n")])) };
}

/** @param {Edits} edits */
const fileList = edits => [
  make("h3", {}, "Your files in the link"),
  make("p", { class: "carried" }, Object.entries(edits).map(([path, text]) => text === null ? `${path} (removed)` : path).join(", ")),
];

/** @param {Edits} edits No search finds every secret, and the reader may never have opened these files. */
const settingsIn = edits => Object.entries(withoutRemoved(edits)).filter(([path]) => !/\.(cs|csproj|props|sln|slnx|md)$/i.test(path))
  .map(([path, text]) => make("details", { open: "" }, make("summary", {}, `${path}, as the link has it`), make("pre", { tabindex: 0 }, text)));

/** @type {(edits: Edits, secrets: SecretLine[], choose: (secret: SecretLine, isMasked: boolean) => void) => unknown} */
const secretList = (edits, secrets, choose) => secrets.length > 0 && [
  make("h3", { class: "warn" }, "These lines seem to hold secrets"),
  make("p", {}, "The link has *** in their place. Clear a box to send that line as it is.",
    secrets.length > MAX_SECRETS_LISTED && ` Another ${secrets.length - MAX_SECRETS_LISTED} lines are always masked.`),
  make("ul", { class: "secrets" }, secrets.slice(0, MAX_SECRETS_LISTED).map(secret => {
    const box = make("input", { type: "checkbox", checked: "", change: () => choose(secret, box.checked) });
    return make("li", {}, make("label", {}, box, ` Mask line ${secret.line} of ${secret.file}`),
      make("pre", {}, edits[secret.file]?.split("\n")[secret.line - 1].trim()));
  })),
];

/** @type {(backend: import("./akka-backend.js").AkkaBackend, panel: import("./akka-code.js").AkkaCode, saved: import("./types.js").Saved) => Promise<void>} */
export async function openAkkaShare(backend, panel, saved) {
  const body = make("div", { class: "stack" }, "Making the link…");
  backend.pause();
  openSheet("Share this run", body);
  try {
    const { folder, edits } = panel.toShare;
    const traceHash = backend.frame && (await backend.report()).traceHash;
    const hocon = saved.setup.hocon === undefined ? undefined : (await backend.examine(saved.setup.hocon)).forLink;
    const secrets = edits ? await panel.findSecrets(withoutRemoved(edits)) : [];
    const masked = new Set(secrets);
    const field = make("div", { class: "stack" });
    const settings = make("div", { class: "stack carried-settings" });
    const steps = make("p", { class: "hint" }, "Every browser takes the same steps. Their trace hash at this moment: ", make("code", {}, traceHash));
    let choices = 0;
    const showLink = async () => {
      const choice = ++choices;
      put(field); // A link with a line that has just been masked must not be copied meanwhile.
      steps.hidden = !traceHash || masked.size > 0;
      const sent = edits && withMasks(edits, [...masked]);
      put(settings, sent && settingsIn(sent));
      const hasSecrets = masked.size > 0 || hocon?.includes("***");
      const link = await takeRunAlong(backend, { saved: { ...saved, setup: { ...saved.setup, hocon } }, folder, edits: sent }, hasSecrets);
      if (choice === choices) put(field, link);
    };
    await showLink();
    put(body, make("p", {}, `The link holds the settings and the commands of all branches${edits ? ", and your code" : ""}. No server keeps any of it.`),
      traceHash && !panel.runsWhatIsShown && make("p", { class: "warn" }, "Your last changes have not run, so the link lacks them. Press Run first."),
      field, steps, edits && fileList(edits),
      edits && secretList(edits, secrets, (secret, isMasked) => {
        if (isMasked) masked.add(secret);
        else masked.delete(secret);
        showLink();
      }),
      settings,
      hocon && [make("p", {}, "Of your HOCON, it has only the keys that take effect here, with secrets masked:"), make("pre", {}, hocon)]);
  } catch (error) {
    put(body, make("p", { class: "bad" }, messageOf(error)));
  }
}
