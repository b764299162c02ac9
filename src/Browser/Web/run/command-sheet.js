// The sheet with a form for each command of a run.
import { openSheet } from "../base/dialogs.js";
import { button, make, put } from "../base/dom.js";
import { formOf } from "./command-form.js";

/**
 * Buttons of which one is chosen, above what the chosen one shows.
 * @template {{name: string}} Item
 * @param {Item[]} items
 * @param {string | undefined} first
 * @param {(item: Item) => unknown} contentOf
 */
export function chooser(items, first, contentOf) {
  const content = make("div", { class: "stack" });
  const buttons = items.map(item => button(item.name, () => choose(item)));
  /** @param {Item} item */
  function choose(item) {
    for (const [i, choice] of buttons.entries()) choice.ariaCurrent = String(items[i] === item);
    put(content, contentOf(item));
  }
  choose(items.find(item => item.name === first) ?? items[0]);
  return [make("div", { class: "buttons choices" }, buttons), content];
}

/**
 * @param {import("./backend.js").Command} command
 * @param {string[]} words Its arguments in an example, which has neither quotes nor flags.
 */
function valuesIn(command, words) {
  const places = command.parameters.filter(parameter => parameter.positional);
  const rest = [...words];
  const values = [];
  while (rest.length > 0) {
    const name = rest[0].startsWith("--") ? rest.shift()?.slice(2) : places.shift()?.name;
    values.push([name, rest.shift()]);
  }
  return Object.fromEntries(values);
}

/**
 * It opens on the scenario's first command, which is ready to run.
 * @param {import("./backend.js").Backend} backend
 * @param {import("./commands.js").Values} presets
 */
export function openCommands(backend, presets = {}) {
  const scenario = backend.scenario?.name;
  const [, usual, ...words] = backend.firstCommand.split(" ");
  openSheet("Commands", chooser(backend.palettes, scenario, palette => {
    const first = palette.name === scenario ? usual : undefined;
    return chooser(palette.commands, first, command => formOf(backend, palette.name, command.name,
      { ...(command.name === first && valuesIn(command, words)), ...(palette.name === "live" && { scenario }), ...presets }));
  }));
}
