// Every action on a run is a console command, which has the line that one would type for it.
import { Listeners } from "../base/listeners.js";
import { readText } from "../base/text.js";
import { messageOf } from "../base/words.js";

/**
 * @typedef {import("./backend.js").Output} Output
 * @typedef {Record<string, string | number | boolean | File | undefined>} Values
 * @typedef {{onOutput?: (output: Output) => void, signal?: AbortSignal}} Options
 * @typedef {{line: string, isTyped: boolean, outputs: Listeners<Output>}} Started
 */

/** @param {string} text A shell and a pbm script read the result the same way. */
const quote = text => /^[\w@%+=:,./-]+$/.test(text) ? text : `'${text.replaceAll("'", `'"'"'`)}'`;

/** @param {Values} values */
const withFilesRead = async values => Object.fromEntries(await Promise.all(
  Object.entries(values).map(async ([name, value]) => [name, value instanceof File ? await readText(value) : value])));

export class Commands {
  /** @type {Listeners<Started>} */
  started = new Listeners();
  #backend;

  /** @param {import("./backend.js").Backend} backend */
  constructor(backend) {
    this.#backend = backend;
  }

  /** @type {(palette: string, command: string) => import("./backend.js").Command | undefined} */
  find(palette, command) {
    return this.#backend.palettes.find(({ name }) => name === palette)?.commands.find(({ name }) => name === command);
  }

  /** @type {(palette: string, command: string, values: Values) => string} */
  lineOf(palette, command, values) {
    const words = [palette, command];
    let hasSkippedAPlace = false;
    for (const { name, kind, positional } of this.find(palette, command)?.parameters ?? []) {
      const value = values[name];
      const text = value instanceof File ? value.name : String(value);
      if (value === undefined) hasSkippedAPlace ||= Boolean(positional);
      else if (kind === "flag") words.push(`--${name}`);
      else if (positional && !hasSkippedAPlace && !text.startsWith("-")) words.push(quote(text));
      else words.push(`--${name}=${quote(text)}`);
    }
    return words.join(" ");
  }

  /** @type {(palette: string, command: string, values?: Values, options?: Options) => Promise<boolean>} Whether it succeeded. */
  run(palette, command, values = {}, options = {}) {
    return this.#start({ line: this.lineOf(palette, command, values), palette, command }, values, options);
  }

  /** @type {(palette: string, command: string, values?: Values) => Promise<Output[]>} For a view: the console does not list it. */
  async read(palette, command, values = {}) {
    const call = { line: this.lineOf(palette, command, values), palette, command, arguments: values };
    const outputs = [];
    try {
      for await (const output of this.#backend.execute(call)) outputs.push(output);
    } catch (error) {
      outputs.push({ error: messageOf(error) });
    }
    return outputs;
  }

  /** @type {(line: string, options: Options) => Promise<boolean>} */
  type(line, options) {
    return this.#start({ line }, {}, options);
  }

  /** @type {(command: string, values?: Values) => Promise<boolean>} A command of `time`, for the scenario in view. */
  steer(command, values = {}) {
    return this.run("time", command, { ...values, scenario: this.#backend.scenario?.name });
  }

  /** @type {(call: import("./backend.js").Call, values: Values, options: Options) => Promise<boolean>} */
  async #start(call, values, { onOutput, signal }) {
    /** @type {Listeners<Output>} */
    const outputs = new Listeners();
    if (onOutput) outputs.add(onOutput);
    this.started.tell({ line: call.line, isTyped: !call.palette, outputs });
    let exit;
    try {
      for await (const output of this.#backend.execute({ ...call, arguments: await withFilesRead(values) }, signal)) {
        outputs.tell(output);
        exit = output.exit;
      }
    } catch (error) {
      outputs.tell({ error: messageOf(error) });
    }
    if (exit === undefined) outputs.tell({ exit: 1 });
    return exit === 0;
  }
}
