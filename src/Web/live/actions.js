// Every action is a console command: this runs it, lists it as it would be typed, and saves the list.
import { $, make, openSheet, put, shorten } from "./dom.js";
import { lab, nodesThatAre } from "./lab.js";

const MAX_LISTED = 200, MAX_TEXT = 240;
const script = [];

export const definitionOf = (palette, command) => lab.palettes.find(one => one.name === palette).commands.find(one => one.name === command);

// Quotes that a shell and a pbm script read the same way.
const quote = text => /^[\w@%+=:,./-]+$/.test(text) ? text : `'${text.replaceAll("'", `'"'"'`)}'`;

export function lineOf(palette, command, values) {
  const words = [palette, command];
  for (const { name, kind, positional } of definitionOf(palette, command).parameters) {
    const value = values[name]?.name ?? values[name];
    if (value === undefined) continue;
    const isInPlace = positional && !String(value).startsWith("-") && !skipsAPlace(name);
    words.push(kind === "flag" ? `--${name}` : isInPlace ? quote(String(value)) : `--${name}=${quote(String(value))}`);
  }
  return words.join(" ");

  function skipsAPlace(name) {
    const places = definitionOf(palette, command).parameters.filter(one => one.positional).map(one => one.name);
    return places.slice(0, places.indexOf(name)).some(earlier => values[earlier] === undefined);
  }
}

async function* execute({ values = {}, ...call }, signal) {
  try {
    const given = await Promise.all(Object.entries(values).map(async ([name, value]) => [name, value instanceof File ? await value.text() : value]));
    yield* lab.engine.execute({ ...call, arguments: Object.fromEntries(given) }, signal);
  } catch (error) {
    yield { error: error.status ? error.message : `${signal?.aborted ? "Stopped" : "The lab did not answer"}. It is unknown whether this took effect.` };
  }
}

export const textOf = cell => cell.text ?? cell;

// Resolves to whether the command succeeded.
export const act = (palette, command, values = {}, options = {}) => record(lineOf(palette, command, values), { palette, command, values }, options);

/**
 * Runs a call, and lists it as this line. The list shows the last line of its output, or all that `render` makes of it.
 * @param {string} line
 * @param {object} call
 * @param {{onOutput?: Function, render?: Function, signal?: AbortSignal}} [options]
 */
export async function record(line, call, { onOutput, render, signal } = {}) {
  const entry = { line, succeeded: false };
  const mark = make("b", { class: "dim" }, "…"), answer = make("span", { class: "hint" });
  const reply = render && make("div", { class: "reply" });
  script.push(entry);
  $("done").prepend(make("li", {}, mark, make("code", {}, `pbm ${shorten(entry.line, MAX_TEXT)}`), answer, reply));
  $("done").children[MAX_LISTED]?.remove();
  $("done").scrollTop = 0;
  $("save-script")?.removeAttribute("disabled");
  let showsProgress = false;
  for await (const output of execute(call, signal)) {
    const text = output.error ?? output.progress ?? (output.line && [output.line].flat().map(textOf).join(""));
    if (reply) {
      put(answer, output.progress);
      reply.append(...render(output));
    } else if (text || (showsProgress && lab.engine.isSimulated)) {
      put(answer, shorten(text ?? "", MAX_TEXT));
    }
    showsProgress = Boolean(output.progress);
    entry.succeeded = output.exit === 0;
    onOutput?.(output);
  }
  put(mark, entry.succeeded ? "✓" : "✗");
  mark.className = entry.succeeded ? "good" : "bad";
  return entry.succeeded;
}

export function download(name, text) {
  const href = URL.createObjectURL(new Blob([text], { type: "application/octet-stream" }));
  make("a", { href, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
}

// A script stops at its first failure, so commands that failed here become comments.
export const saveScript = () => download("actions.pbm",
  ["# Run with: pbm < actions.pbm", ...script.map(entry => entry.succeeded ? entry.line : `# did not succeed: ${entry.line}`), ""].join("\n"));

export async function savePlan() {
  for await (const output of execute({ palette: "live", command: "plan" })) {
    if (output.data) download("faults.json", `${JSON.stringify(output.data, null, 2)}\n`);
    if (output.error) openSheet("No fault plan", make("p", {}, output.error));
  }
}

export function revive() {
  for (const [life, verb] of [["down", "start"], ["paused", "resume"]]) {
    if (nodesThatAre(life).length) act("node", verb, { nodes: nodesThatAre(life).join() });
  }
}
