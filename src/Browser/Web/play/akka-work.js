// The source of an Akka.NET program. The bank's settings are edited only under Settings, so the editor has no tab for their file.
import { loadJson, loadSettings } from "./site.js";
import { Work } from "./work.js";

export const BANK = "bank";

const BANK_SETTINGS = "App/bank.hocon";

/** @type {() => Promise<Record<string, string>>} Those that the precompiled bank was made from. */
export const bankFiles = async () => ({ ...await loadJson(`sources/${BANK}.program.json`), [BANK_SETTINGS]: await loadSettings() });

export class AkkaWork extends Work {
  get hasSettingsFile() {
    return this.folder.kind === "program" && this.folder.name === BANK;
  }

  get source() {
    return { ...super.source, files: this.filesWith() };
  }

  /** In the page, the file keeps its first text. The settings of a run win over it, and need no compiler. */
  async load() {
    const [, hocon] = await Promise.all([super.load(), this.hasSettingsFile && loadSettings()]);
    if (hocon) this.unlisted = { [BANK_SETTINGS]: hocon };
  }

  /** @param {string} [hocon] The bank's settings, if they were edited. Gives all files of the program. */
  filesWith(hocon) {
    if (!this.hasSettingsFile) return this.files;
    if (Object.keys(this.files).some(path => path.toLowerCase() === BANK_SETTINGS.toLowerCase())) {
      throw new Error(`The bank's ${BANK_SETTINGS} is the text under Settings: edit it there, and remove or rename this file.`);
    }
    return { ...this.files, [BANK_SETTINGS]: hocon ?? this.unlisted[BANK_SETTINGS] };
  }
}
