// A form for any command, made from its definition.
import { field } from "../base/dialogs.js";
import { button, make, put } from "../base/dom.js";
import { shorten } from "../base/words.js";
import { elementsOf } from "./output.js";

/** @typedef {import("./backend.js").Parameter} Parameter */

const MAX_OUTPUTS = 300;
const MAX_PREVIEW = 300;

/** @type {(parameter: Parameter, preset: unknown, nodes: string[]) => HTMLInputElement | HTMLSelectElement} */
function inputOf({ name, kind, mandatory, mayBeEmpty, allowed = [], minimum, maximum, default: usual }, preset, nodes) {
  const common = { name, required: mandatory && (!mayBeEmpty || kind === "file") };
  const typed = { ...common, value: preset, placeholder: usual };
  /** @param {string[]} choices */
  const select = choices => make("select", common, !mandatory && make("option", { value: "" }, usual),
    choices.map(choice => make("option", { selected: choice === preset }, choice)));
  switch (kind) {
    case "flag": return make("input", { name, type: "checkbox" });
    case "file": return make("input", { ...common, type: "file" });
    case "choice": return select(allowed);
    case "node": return select(nodes);
    case "integer":
    case "number": return make("input", { ...typed, type: "number", step: kind === "number" ? "any" : 1, min: minimum, max: maximum });
    default: return make("input", { ...typed, autocomplete: "off", spellcheck: "false" });
  }
}

/** @type {(parameter: Parameter, input: HTMLInputElement | HTMLSelectElement) => string | boolean | File | undefined} */
function valueIn({ kind, mandatory }, input) {
  if (input instanceof HTMLInputElement && kind === "flag") return input.checked || undefined;
  if (input instanceof HTMLInputElement && kind === "file") return input.files?.[0];
  return input.value || (mandatory ? "" : undefined);
}

/**
 * @param {import("./backend.js").Backend} backend
 * @param {string} palette
 * @param {string} command
 * @param {import("./commands.js").Values} presets
 */
export function formOf(backend, palette, command, presets = {}) {
  const { commands, frame } = backend;
  const { description, example, parameters = [] } = commands.find(palette, command) ?? {};
  const inputs = parameters.map(parameter => inputOf(parameter, presets[parameter.name], frame?.nodes.map(node => node.name) ?? []));
  const values = () => Object.fromEntries(parameters.map((parameter, i) => [parameter.name, valueIn(parameter, inputs[i])]));
  const preview = make("code", { class: "preview" });
  const printed = make("div", { "class": "output", "aria-live": "polite" });
  const progress = make("p", { class: "hint", role: "status" });
  const showLine = () => put(preview, `pbm ${shorten(commands.lineOf(palette, command, values()), MAX_PREVIEW)}`);
  let running = new AbortController();
  const stop = button("Stop", () => running.abort(), { hidden: "" });

  /** @param {SubmitEvent} event */
  async function submit(event) {
    event.preventDefault();
    if (!stop.hidden) return;
    running = new AbortController();
    stop.hidden = false;
    put(printed);
    const answer = commands.run(palette, command, values(), { signal: running.signal, onOutput });
    backend.playUntil(answer);
    await answer;
    stop.hidden = true;
    printed.scrollIntoView({ block: "nearest" });
  }

  /** @param {import("./backend.js").Output} output */
  function onOutput(output) {
    put(progress, output.progress);
    printed.append(...elementsOf(output));
    if (printed.children.length > MAX_OUTPUTS) printed.firstChild?.remove();
  }

  showLine();
  return make("form", { input: showLine, submit },
    make("p", {}, description, example && make("span", { class: "hint" }, ` Example: ${example}`)),
    parameters.map(({ name, mandatory, description: meaning }, i) => field(mandatory ? make("b", {}, name) : name, meaning, inputs[i])),
    make("div", { class: "head" }, preview, stop, make("button", { class: "primary" }, "Run")), printed, progress);
}
