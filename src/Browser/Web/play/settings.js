// The parameters and faults of a run.
import { field, openSheet } from "../base/dialogs.js";
import { make, put } from "../base/dom.js";
import { algorithmOf } from "./site.js";
import { start } from "./variants.js";

/** @typedef {import("./types.js").Setup} Setup */
/** @typedef {import("./engine-backend.js").EngineBackend} Backend */

const BUDGETS = { crashes: "how often a node may crash", drops: "how many messages may be lost", duplicates: "how many may be repeated" };
const USERS = { calm: "calm: now and then", busy: "busy: as in lab simulate", none: "none: only you" };

/**
 * @param {string} name
 * @param {unknown} value
 * @param {number} min
 * @param {number} max
 */
const numberInput = (name, value, min, max) => make("input", { name, type: "number", value, min, max, required: "" });

/** @param {Setup} setup */
const watchFields = setup => [
  field("seed", "the same seed gives the same run", numberInput("seed", setup.seed, 0, 1e15)),
  field("faults", "random faults, as --faults takes them: none, all, or such as drop=0.1,crash=1s; mutant for those that catch a mutant",
    make("input", { name: "faults", value: setup.faults, required: "", spellcheck: "false" })),
  field("users", "who asks for operations", make("select", { name: "users" },
    Object.entries(USERS).map(([value, text]) => make("option", { value, selected: value === setup.users && "" }, text)))),
  field("time", "how many milliseconds a run with busy users lasts", numberInput("millis", setup.millis, 1, 120_000)),
];

/**
 * @param {FormData} form
 * @param {Setup} setup The one before.
 * @param {{name: string, usual: number}[]} parameters Those that the form has.
 * @param {Record<string, number>} allowed How many faults of each kind were allowed before.
 * @returns {Setup}
 */
function setupOf(form, setup, parameters, allowed) {
  /** @param {string} name */
  const numberOf = name => Number(form.get(name) ?? 0);
  const values = { ...setup.values };
  for (const { name, usual } of parameters) {
    if (numberOf(`set ${name}`) !== (values[name] ?? usual)) values[name] = numberOf(`set ${name}`);
  }
  if (!setup.steered) {
    const [faults, users] = ["faults", "users"].map(name => String(form.get(name)));
    return { name: setup.name, values, faults, users, seed: numberOf("seed"), millis: numberOf("millis") };
  }
  const raised = Object.keys(BUDGETS).filter(name => form.has(name) && numberOf(name) !== allowed[name]);
  return { ...setup, values, world: { ...setup.world, ...Object.fromEntries(raised.map(name => [name, numberOf(name)])) } };
}

/** @param {Setup} setup A run without users would do nothing, so it gets the commands of its algorithm's first run. */
function scriptFor({ name, users }) {
  const first = algorithmOf(name);
  return users === "none" && first?.users === "none" && first.moves ? { branches: [first.moves], at: 0 } : {};
}

/** @param {Backend} backend */
export function openSettings(backend) {
  const { about, saved, notice } = backend;
  if (!about || !saved) return;
  /** @type {Record<string, number>} */
  const allowed = about.faults ?? {};
  const { setup } = saved;
  const budgets = Object.entries(BUDGETS).filter(([name]) => (allowed[name] ?? 10) < 10);
  // Some scenarios have their own parameters for the faults that are allowed.
  const parameters = about.parameters.filter(({ name }) => !setup.steered || !budgets.some(([budget]) => budget === name));
  const refusal = make("b", { class: "bad", role: "alert" });
  /** @param {SubmitEvent} event */
  async function submit(event) {
    event.preventDefault();
    const changed = setupOf(new FormData(/** @type {HTMLFormElement} */ (event.target)), setup, parameters, allowed);
    const keepsSteps = setup.steered && JSON.stringify(changed.values) === JSON.stringify(setup.values);
    const next = setup.steered ? { branches: keepsSteps ? backend.whole?.branches : undefined } : scriptFor(changed);
    if (await start(backend, { setup: changed, ...next })) {
      if (!setup.steered) {
        notice.tell(); // Other settings may well end the script early.
        backend.playback.play();
      }
      return sheet.close();
    }
    put(refusal, notice.sentence);
    notice.tell();
  }
  const sheet = openSheet(`Settings of ${setup.name}`, make("form", { submit },
    make("p", { class: "hint" }, about.paper),
    setup.steered ? budgets.map(([name, meaning]) => field(name, meaning, numberInput(name, allowed[name], 0, 9))) : watchFields(setup),
    parameters.length > 0 && make("h3", {}, "Its parameters"),
    parameters.map(({ name, summary, usual, min, max, isSwitch }) => field(name, summary, isSwitch
      ? make("input", { name: `set ${name}`, type: "checkbox", value: 1, checked: Boolean(setup.values?.[name] ?? usual) && "" })
      : numberInput(`set ${name}`, setup.values?.[name] ?? usual, min, max))),
    refusal,
    make("div", { class: "head" }, make("button", { class: "primary" }, "Apply"),
      make("span", { class: "hint" }, setup.steered ? "Other parameters start the run anew." : "The run starts anew."))));
}
