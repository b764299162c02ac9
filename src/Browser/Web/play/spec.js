// Saves a run of the playground as a TestKit spec, with the code that ran.
import { download } from "../base/dom.js";
import { openSpecSheet } from "../run/spec-sheet.js";
import { zipOf } from "./zip.js";

/** @typedef {import("./engine-backend.js").EngineBackend} Backend */
/** @typedef {{readCode: () => Promise<object>, hasUnrunChanges: boolean}} SpecSource */

const SECONDS_TO_WRITE = 120;

/** @type {(backend: Backend, source: SpecSource) => Promise<void>} */
export function openSpec(backend, { readCode, hasUnrunChanges }) {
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
