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

/** @typedef {import("../run/backend.js").Backend["execute"]} Execute */

/** @type {(execute: Execute, values: Record<string, unknown>) => Promise<string[]>} What live spec prints. */
async function askForSpec(execute, values) {
  const lines = [];
  for await (const { line, error } of execute({ line: "live spec", palette: "live", command: "spec", arguments: values })) {
    if (error) throw new Error(error);
    if (line !== undefined) lines.push([line].flat().map(cell => typeof cell === "string" ? cell : cell.text).join(""));
  }
  return lines;
}

/** @type {(execute: Execute, scenario?: string) => Promise<void>} */
export const openSpecOf = (execute, scenario) => openSpecSheet(async xunit => {
  const text = `${(await askForSpec(execute, { scenario, xunit, print: true })).join("\n")}\n`;
  const saveProject = async () => (await askForSpec(execute, { scenario, xunit, print: false })).at(-1) ?? "";
  return { name: /^public sealed class (\w+)/m.exec(text)?.[1] ?? "SavedSpec", text, saveProject };
});

/** @param {Lab} lab */
export function specButton(lab) {
  const opener = button("Save as spec", () => openSpecOf(call => lab.execute(call), lab.scenario?.name ?? ""));
  lab.frames.add(() => {
    opener.hidden = !lab.palettes.some(({ name, commands }) => name === "live" && commands.some(command => command.name === "spec"));
  });
  return opener;
}
