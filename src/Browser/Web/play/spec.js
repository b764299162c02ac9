// Saves a run of the playground as a TestKit spec, with the code that ran.
import { download } from "../base/dom.js";
import { openSpecSheet } from "../run/spec-sheet.js";
import { isSource, Work } from "./work.js";
import { zipOf } from "./zip.js";

/** @typedef {import("./engine-backend.js").EngineBackend} Backend */

const SECONDS_TO_WRITE = 120;

/** @type {(backend: Backend, readCode: () => Promise<object>, hasUnrunChanges?: boolean) => Promise<void>} */
export function openSpec(backend, readCode, hasUnrunChanges) {
  backend.pause();
  return openSpecSheet(async xunit => {
    const { name, text, project } = await backend.ask({ ...await readCode(), do: "spec", xunit }, SECONDS_TO_WRITE);
    const saveProject = async () => {
      download(`${name}.zip`, zipOf(project));
      return `Unpack ${name}.zip, and run dotnet test in its folder.`;
    };
    return { name, text, saveProject };
  }, hasUnrunChanges ? "Your last changes of the code or the settings have not run, so the spec lacks them. Press Run first." : undefined);
}

/** @type {(backend: Backend, code: import("./code.js").RunCode) => Promise<void>} */
export const openSpecOfRoles = (backend, { toShare: { folder, edits = {} }, runsWhatIsShown }) => openSpec(backend, async () => {
  backend.engine.packs.add("whole"); // The lean pack has no writer.
  if (!folder) return {};
  const work = new Work(folder);
  await work.load();
  const files = Object.entries({ ...work.originals, ...edits }).filter(([path]) => isSource(path));
  return { kind: folder.kind, files: Object.fromEntries(files), originals: work.originals, changed: Object.keys(edits) };
}, !runsWhatIsShown);
