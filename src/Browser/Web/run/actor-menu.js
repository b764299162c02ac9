// An actor's path, state, disk, mailbox and source, and what the reader can do to its node.
import { closingButton, openMenu, openSheet } from "../base/dialogs.js";
import { make, put } from "../base/dom.js";
import { messageOf } from "../base/words.js";
import { formOf } from "./command-form.js";
import { openCommands } from "./command-sheet.js";

/** @typedef {import("./backend.js").Backend} Backend */

const MAX_LISTED = 6;

/** @type {(title: string, fields: {name: string, text: string}[]) => unknown} */
const section = (title, fields) => [
  make("h3", {}, title),
  fields.length === 0 && make("p", { class: "hint" }, "Nothing."),
  fields.map(({ name, text }) => make("p", {}, make("code", {}, name && `${name} = `, text))),
];

/**
 * @param {Backend} backend
 * @param {string} address
 * @param {Element} card If the answer lacks the source, this raises the event "source" for a page that has it.
 */
function detailsOf(backend, address, card) {
  const details = make("div", { class: "scroll details", tabindex: 0 }, "Reading its state…");
  backend.inspect(address).then(({ path, type, disk, memory, source }) => {
    const showSource = () => source
      ? openSheet(type, make("pre", {}, source))
      : card.dispatchEvent(new CustomEvent("source", { bubbles: true, detail: type }));
    put(details, make("p", {}, "As an Akka actor: ", make("code", {}, path)),
      (source || !backend.isLive) && closingButton("Show its source", showSource), section("On disk", disk), section("In memory", memory));
  }, error => put(details, messageOf(error)));
  return details;
}

/** @type {(backend: Backend, address: string) => unknown} */
function mailOf({ scenario }, address) {
  const coming = scenario?.time?.flights.map(flight => flight.message).filter(message => message.to === address && !message.lostTo);
  if (!coming) return make("p", { class: "hint" }, "Its mailbox can be seen while time is paused or slowed.");
  const listed = coming.slice(0, MAX_LISTED).map(({ label, name, key }) => `${label ?? name} from ${key.from}`).join("; ");
  return make("p", {}, make("b", {}, "On the way to its mailbox: "), listed || "nothing", coming.length > MAX_LISTED && "; …");
}

/** @type {(backend: Backend, node: import("./frames.js").NodeFrame) => unknown} */
function nodeButtons(backend, { name, life }) {
  const { commands, palettes, scenario, isLive } = backend;
  /** @type {Partial<Record<typeof life, string[]>>} */
  const verbsWhile = { down: ["Start"], paused: ["Resume", "Kill"] };
  const verbs = verbsWhile[life] ?? ["Kill", "Pause", "Restart"];
  const skew = () => openSheet("Skew a clock", formOf(backend, "clocks", "skew", { node: name, offset: "300ms" }));
  const takesCommands = life === "running" && palettes.some(palette => palette.name === scenario?.name);
  return make("div", { class: "buttons" },
    verbs.filter(verb => commands.find("node", verb.toLowerCase()))
      .map(verb => closingButton(verb, () => commands.run("node", verb.toLowerCase(), { nodes: name }),
        { "data-line": `node ${verb.toLowerCase()} ${name}` })),
    commands.find("partition", "isolate")
      && closingButton("Cut all its links", () => commands.run("partition", "isolate", { nodes: name, add: true }),
        { "data-line": `partition isolate ${name}` }),
    !isLive && commands.find("clocks", "skew") && closingButton("Skew its clock…", skew),
    takesCommands && closingButton("Send it a command…", () => openCommands(backend, { node: name })));
}

/** @type {(backend: Backend, from: string, to: string) => Element} */
function linkButton({ commands, frame }, from, to) {
  const links = `${from}>${to}`;
  return frame?.cuts.includes(links)
    ? closingButton(`Heal → ${to}`, () => commands.run("partition", "heal", { links }))
    : closingButton(`Cut → ${to}`, () => commands.run("partition", "one-way", { links, add: true }));
}

/**
 * @param {Backend} backend
 * @param {string} address Without a role, it means the node.
 * @param {Element} card
 * @param {unknown[]} more It stands above the node's buttons.
 */
export function openActorMenu(backend, address, card, ...more) {
  const [name, role] = address.split("/");
  const nodes = backend.frame?.nodes ?? [];
  const node = nodes.find(known => known.name === name);
  if (!node) return;
  const life = backend.isLive && node.life !== "down" ? "unreachable" : node.life;
  const hint = `${node.pid ? ` process ${node.pid}` : ` is ${life}`}${node.machine ? ` on ${node.machine}` : ""}`;
  openMenu(card, `${role} ${name}`.trim(), hint,
    role && [detailsOf(backend, address, card), mailOf(backend, address)], more,
    nodeButtons(backend, node),
    backend.commands.find("partition", "one-way")
      && make("div", { class: "buttons" }, nodes.filter(other => other !== node).map(other => linkButton(backend, name, other.name))));
}
