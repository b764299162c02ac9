// A form for any command, made from its definition, and the command's output.
import { act, definitionOf, lineOf, textOf } from "./actions.js";
import { button, make, put, shorten } from "./dom.js";
import { lab } from "./lab.js";

const MAX_OUTPUTS = 300, MAX_TEXT = 2000;

export function formOf(palette, command, presets = {}) {
  const { description, example, parameters } = definitionOf(palette, command);
  const fields = parameters.map(parameter => ({ parameter, input: inputOf(parameter, presets[parameter.name]) }));
  const values = () => Object.fromEntries(fields.map(field => [field.parameter.name, valueOf(field)]));
  const preview = make("code", { class: "preview" }), output = make("div", { "class": "output", "aria-live": "polite" });
  const showLine = () => put(preview, `pbm ${shorten(lineOf(palette, command, values()), 300)}`);
  const progress = make("p", { class: "hint", role: "status" });
  let running = null;
  const stop = button("Stop", () => running.abort(), { hidden: "" });
  showLine();
  return make("form", { input: showLine, submit }, make("p", {}, description, example && make("span", { class: "hint" }, ` Example: ${example}`)),
    fields.map(({ parameter, input }) => make("label", { class: "field" },
      make(parameter.mandatory ? "b" : "span", {}, parameter.name), input, make("span", { class: "hint" }, parameter.description))),
    make("div", { class: "head" }, preview, stop, make("button", { class: "primary" }, "Run")), output, progress);

  async function submit(event) {
    event.preventDefault();
    if (running) return;
    running = new AbortController();
    stop.hidden = false;
    put(output);
    await act(palette, command, values(), { signal: running.signal, onOutput });
    running = null;
    stop.hidden = true;
  }

  function onOutput(event) {
    put(progress, event.progress);
    output.append(...elementsOf(event));
    if (output.children.length > MAX_OUTPUTS) output.firstChild.remove();
    if (event.exit !== undefined) output.scrollIntoView({ block: "nearest" });
  }
}

function inputOf({ name, kind, mandatory, mayBeEmpty, allowed, minimum, maximum, default: usual }, preset) {
  const common = { name, required: mandatory && (!mayBeEmpty || kind === "file") };
  const select = choices => make("select", common, !mandatory && make("option", { value: "" }, usual), choices.map(one => make("option", { selected: one === preset }, one)));
  switch (kind) {
    case "flag": return make("input", { name, type: "checkbox" });
    case "file": return make("input", { ...common, type: "file" });
    case "choice": return select(allowed);
    case "node": return select(lab.frame.nodes.map(node => node.name));
    case "integer":
    case "number": return make("input", { ...common, type: "number", step: kind === "number" ? "any" : 1, min: minimum, max: maximum, value: preset, placeholder: usual });
    default: return make("input", { ...common, value: preset, placeholder: usual, autocomplete: "off", spellcheck: "false" });
  }
}

function valueOf({ parameter, input }) {
  if (parameter.kind === "flag") return input.checked || undefined;
  if (parameter.kind === "file") return input.files[0];
  return input.value || (parameter.mandatory ? "" : undefined);
}

function cellOf(tag, cell) {
  const text = textOf(cell);
  return make(tag, { class: cell.tone }, shorten(text, MAX_TEXT), text.length > MAX_TEXT && ` (${text.length.toLocaleString("en")} characters in all)`);
}

export function elementsOf({ line, table, data, error }) {
  if (line !== undefined) return [make("p", {}, [line].flat().map(cell => cellOf("span", cell)))];
  if (error) return [cellOf("p", { text: `✗ ${error}`, tone: "bad" })];
  if (data) return [cellOf("code", JSON.stringify(data))];
  return table ? [make("table", {}, table.title && make("caption", {}, table.title),
    make("tr", {}, table.columns.map(column => make("th", {}, column.name))), table.rows.map(row => make("tr", {}, row.map(cell => cellOf("td", cell)))))] : [];
}
