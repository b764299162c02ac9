// Saves what was done to a lab, so that it can be done again.
import { openSheet } from "../base/dialogs.js";
import { button, download, make } from "../base/dom.js";
import { messageOf } from "../base/words.js";
import { openSpecSheet } from "../run/spec-sheet.js";

/** @typedef {import("./lab-backend.js").LabBackend} Lab */

/** @param {Lab} lab A script stops at its first failure, so commands that failed here become comments. */
export function scriptButton(lab) {
  const lines = ["# Run with: pbm < actions.pbm"];
  const save = button("Save script", () => download("actions.pbm", `${lines.join("\n")}\n`), { disabled: "" });
  lab.commands.started.add(({ line, outputs }) => {
    const place = lines.push(`# did not succeed: ${line}`) - 1;
    save.disabled = false;
    outputs.add(({ exit }) => {
      if (exit === 0) lines[place] = line;
    });
  });
  return save;
}

/** @param {Lab} lab */
export const planButton = lab => button("Save fault plan", async () => {
  try {
    for await (const { data, error } of lab.execute({ palette: "live", command: "plan" })) {
      if (error) throw new Error(error);
      if (data) download("faults.json", `${JSON.stringify(data, null, 2)}\n`);
    }
  } catch (error) {
    openSheet("No fault plan", make("p", {}, messageOf(error)));
  }
});

/** @type {(lab: Lab, xunit: string, print: boolean) => Promise<string[]>} What live spec prints for the scenario that is shown. */
async function askForSpec(lab, xunit, print) {
  const lines = [];
  const call = { palette: "live", command: "spec", arguments: { scenario: lab.scenario?.name ?? "", xunit, print } };
  for await (const { line, error } of lab.execute(call)) {
    if (error) throw new Error(error);
    if (line !== undefined) lines.push([line].flat().map(cell => typeof cell === "string" ? cell : cell.text).join(""));
  }
  return lines;
}

/** @param {Lab} lab */
export function specButton(lab) {
  const opener = button("Save as spec", () => openSpecSheet(async xunit => {
    const text = `${(await askForSpec(lab, xunit, true)).join("\n")}\n`;
    const saveProject = async () => (await askForSpec(lab, xunit, false)).at(-1) ?? "";
    return { name: /^public sealed class (\w+)/m.exec(text)?.[1] ?? "SavedSpec", text, saveProject };
  }));
  lab.frames.add(() => {
    opener.hidden = !lab.palettes.some(({ name, commands }) => name === "live" && commands.some(command => command.name === "spec"));
  });
  return opener;
}
