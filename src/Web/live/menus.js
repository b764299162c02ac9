// The menu of a node, and the sheets behind the buttons of the header.
import { act } from "./actions.js";
import { $, button, make, openSheet, put } from "./dom.js";
import { formOf } from "./forms.js";
import { hasCommand, lab } from "./lab.js";

const ownPalette = () => lab.palettes.find(palette => palette.name === lab.scenario?.name);
const closing = (dialog, work) => () => { $(dialog).close(); work(); };
const offer = (name, text, ...buttons) => make("div", { class: "offer" }, make("b", {}, name), make("span", {}, text), make("div", { class: "buttons" }, buttons));

export function openMenu(beside, title, hint, ...content) {
  const menu = $("node-menu"), box = beside.getBoundingClientRect();
  put(menu, make("h3", {}, title, make("span", { class: "hint" }, hint)), content);
  menu.setAttribute("aria-label", title);
  menu.showModal();
  menu.style.left = `${Math.max(0, Math.min(box.right + 4, innerWidth - menu.offsetWidth - 8))}px`;
  menu.style.top = `${Math.max(8, Math.min(box.top, innerHeight - menu.offsetHeight - 8))}px`;
}

function linkButton(from, to) {
  const links = `${from}>${to}`, isCut = lab.frame.cuts.includes(links);
  const toggle = () => isCut ? act("partition", "heal", { links }) : act("partition", "one-way", { links, add: true });
  return button(`${isCut ? "Heal" : "Cut"} → ${to}`, closing("node-menu", toggle), { "data-link": links, "class": isCut && "cut" });
}

export function openNodeMenu(name, beside, aboutActor) {
  const { life, pid, machine } = lab.frame.nodes.find(node => node.name === name);
  const item = (text, work) => button(text, closing("node-menu", work));
  const verbs = { down: ["Start"], paused: ["Resume", "Kill"] }[life] ?? ["Kill", "Pause", "Restart"];
  const state = pid ? ` process ${pid}` : life === "down" || lab.engine.isSimulated ? ` is ${life}` : " is unreachable";
  openMenu(beside, name, machine ? `${state} on ${machine}` : state, aboutActor, make("div", { class: "buttons acts" },
    verbs.filter(verb => !lab.engine.isSimulated || hasCommand("node", verb.toLowerCase())).map(verb => item(verb, () => act("node", verb.toLowerCase(), { nodes: name }))),
    hasCommand("partition", "isolate") && item("Cut all its links", () => act("partition", "isolate", { nodes: name, add: true })),
    lab.engine.isSimulated && hasCommand("clocks", "skew") &&
      item("Skew its clock…", () => openSheet("Skew a clock", formOf("clocks", "skew", { node: name, offset: "300ms" }))),
    life === "running" && ownPalette() && item("Send it a command…", () => openCommands({ node: name }))),
    hasCommand("partition", "one-way") && make("div", { class: "buttons acts" },
      lab.frame.nodes.filter(other => other.name !== name).map(other => linkButton(name, other.name))));
}

// Buttons of which one is chosen, above what the chosen one shows.
function chooser(names, first, contentOf) {
  const content = make("div"), buttons = names.map(name => button(name, () => choose(name)));
  function choose(name) {
    buttons.forEach((one, i) => one.setAttribute("aria-current", names[i] === name));
    put(content, contentOf(name));
  }
  choose(names.includes(first) ? first : names[0]);
  return [make("div", { class: "buttons choices" }, buttons), content];
}

export function openCommands(presets = {}) {
  const [, usual, ...words] = lab.offers.scenarios.find(one => one.name === lab.scenario?.name)?.firstCommand.split(" ") ?? [];
  openSheet("Commands", chooser(lab.palettes.map(palette => palette.name), ownPalette()?.name, name => {
    const palette = lab.palettes.find(one => one.name === name), first = palette === ownPalette() && palette.commands.find(one => one.name === usual);
    return chooser(palette.commands.map(one => one.name), first?.name, command =>
      formOf(name, command, { ...(command === first?.name && valuesIn(first, words)), ...(name === "live" && { scenario: lab.scenario?.name }), ...presets }));
  }));
  $("sheet-body").querySelector("form :is(input, select, .primary)").focus();
}

// The values in the words of a scenario's first command, so that its form is ready to run.
function valuesIn(command, words) {
  const values = {}, places = command.parameters.filter(parameter => parameter.positional);
  for (let i = 0; i < words.length; i++) {
    const name = words[i].startsWith("--") ? words[i++].slice(2) : places.shift()?.name;
    values[name] = words[i];
  }
  return values;
}

export function openFaults() {
  const names = lab.frame.nodes.map(node => node.name), half = Math.floor(names.length / 2);
  const faults = {
    Split: ["partition", "split", { groups: `${names.slice(0, half)}|${names.slice(half)}` }],
    Ring: ["partition", "majority-ring"],
    Bridge: ["partition", "bridge", { node: names[half] }],
    Flapping: ["partition", "flap", { shape: "isolate", of: names[0] }],
    Drop: ["link", "drop", { probability: .2 }],
    Delay: ["link", "delay", { by: "50ms" }],
    Duplicate: ["link", "duplicate", { probability: .2 }],
    Reorder: ["link", "reorder", { probability: .3 }],
  };
  openSheet("Partitions, and rules for messages", chooser(Object.keys(faults), null, name => formOf(...faults[name])));
}

export function openScenarios() {
  const all = new Map([...lab.offers.scenarios, ...lab.frame.scenarios].map(one => [one.name, one.summary]));
  openSheet("Scenarios", [...all].map(([name, summary]) => offer(name, summary, lab.frame.scenarios.some(one => one.name === name)
    ? button("Stop", closing("sheet", () => act("scenario", "stop", { name })), { "aria-label": `Stop ${name}` })
    : button("Start", closing("sheet", () => act("scenario", "start", { name: lab.wanted = name })), { "class": "primary", "aria-label": `Start ${name}` }))));
}

export function openMutants() {
  openSheet("Break a mutant",
    make("p", {}, "A mutant ignores one rule of its paper. It runs on the same nodes with data of its own, under the faults that expose it."),
    lab.offers.mutants.map(({ name, scenario, givesUp }) => offer(name, givesUp,
      button("Break it", closing("sheet", () => { lab.wanted = scenario; act("live", "break", { mutant: name }); }), { "class": "primary", "aria-label": `Break ${name}` }))));
}

export function confirmFreshStart() {
  const { name, parameters } = lab.scenario, set = Object.entries(parameters).map(pair => pair.join("=")).join() || undefined;
  const restart = async () => await act("scenario", "stop", { name: lab.wanted = name }) && act("scenario", "start", { name, set, fresh: true });
  openSheet(`Start ${name} afresh?`, make("p", {}, `The judge needs to see a run from its beginning. This restarts ${name} with empty disks: the data that it holds now will be gone.`),
    make("div", { class: "buttons" }, button("Keep the data", () => $("sheet").close()), button("Discard the data and restart", closing("sheet", restart), { class: "bad" })));
}

export function openHelp() {
  const keys = [
    ["1 to 9", "The menu of a node"], ["Tab, Enter", "Reach an actor or a message, and use it"], ["Esc", "Close, or return to now"],
    ...[...document.querySelectorAll("[aria-keyshortcuts]")].map(one => [one.getAttribute("aria-keyshortcuts"), one.ariaLabel ?? one.textContent])];
  openSheet("Help", make("p", {}, "Each card is an actor, and each node a real process. Start the load, kill a node, drag a line between nodes, heal the links, and watch the verdict."),
    make("table", {}, keys.map(([key, text]) => make("tr", {}, make("td", {}, make("kbd", {}, key)), make("td", {}, text)))));
}
