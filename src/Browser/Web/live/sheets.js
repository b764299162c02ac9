// The sheets that only a running lab has: faults, scenarios and mutants.
import { closingButton, offer, openSheet } from "../base/dialogs.js";
import { make } from "../base/dom.js";
import { formOf } from "../run/command-form.js";
import { chooser } from "../run/command-sheet.js";

/** @typedef {import("./lab-backend.js").LabBackend} Lab */

/** @param {Lab} lab */
export function openFaults(lab) {
  const nodes = lab.frame?.nodes.map(node => node.name) ?? [];
  const half = Math.floor(nodes.length / 2);
  const faults = [
    { name: "Split", palette: "partition", command: "split", presets: { groups: `${nodes.slice(0, half)}|${nodes.slice(half)}` } },
    { name: "Ring", palette: "partition", command: "majority-ring" },
    { name: "Bridge", palette: "partition", command: "bridge", presets: { node: nodes[half] } },
    { name: "Flapping", palette: "partition", command: "flap", presets: { shape: "isolate", of: nodes[0] } },
    { name: "Drop", palette: "link", command: "drop", presets: { probability: 0.2 } },
    { name: "Delay", palette: "link", command: "delay", presets: { by: "50ms" } },
    { name: "Duplicate", palette: "link", command: "duplicate", presets: { probability: 0.2 } },
    { name: "Reorder", palette: "link", command: "reorder", presets: { probability: 0.3 } },
  ].filter(({ palette, command }) => lab.commands.find(palette, command));
  openSheet("Partitions, and rules for messages",
    chooser(faults, undefined, ({ palette, command, presets }) => formOf(lab, palette, command, presets)));
}

/** @param {Lab} lab */
export function openScenarios(lab) {
  const running = lab.frame?.scenarios ?? [];
  const summaries = new Map([...lab.offers.scenarios, ...running].map(({ name, summary }) => [name, summary]));
  /** @param {string} name */
  function start(name) {
    lab.choose(name);
    lab.commands.run("scenario", "start", { name });
  }
  openSheet("Scenarios", [...summaries].map(([name, summary]) => offer(name, summary, running.some(scenario => scenario.name === name)
    ? closingButton("Stop", () => lab.commands.run("scenario", "stop", { name }), { "aria-label": `Stop ${name}` })
    : closingButton("Start", () => start(name), { "class": "primary", "aria-label": `Start ${name}` }))));
}

/** @param {Lab} lab */
export function openMutants(lab) {
  openSheet("Break a mutant",
    make("p", {}, "A mutant ignores one rule of its paper. It runs on the same nodes with data of its own, under the faults that expose it."),
    lab.offers.mutants.map(({ name, scenario, givesUp }) => offer(name, givesUp, closingButton("Break it", () => {
      lab.choose(scenario);
      lab.commands.run("live", "break", { mutant: name });
    }, { "class": "primary", "aria-label": `Break ${name}` }))));
}

/** @param {Lab} lab */
export function confirmFreshStart(lab) {
  if (!lab.scenario) return;
  const { name, parameters } = lab.scenario;
  const set = Object.entries(parameters ?? {}).map(pair => pair.join("=")).join() || undefined;
  async function restart() {
    lab.choose(name);
    if (await lab.commands.run("scenario", "stop", { name })) lab.commands.run("scenario", "start", { name, set, fresh: true });
  }
  openSheet(`Start ${name} afresh?`,
    make("p", {}, "A run can be checked only from its beginning. ",
      `This restarts ${name} with empty disks: the data that it holds now will be gone.`),
    make("div", { class: "buttons" }, closingButton("Keep the data"), closingButton("Discard the data and restart", restart, { class: "bad" })));
}
