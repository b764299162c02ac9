// Which scenario or mutant runs, who chooses its steps, and with which parameters and faults.
import { make, openSheet, put } from "../live/dom.js";
import { part } from "../live/held.js";
import { onFrame, open, session, tryTo } from "./session.js";
import { puzzleOf, tell } from "./site.js";
import { pause, play } from "./transport.js";

/** @typedef {import("./types.js").Setup} Setup */

const SECONDS_TO_TAKE_OVER = 120;
const BUDGETS = { crashes: "how often a node may crash", drops: "how many messages may be lost", duplicates: "how many may be repeated" };
const USERS = { calm: "calm: now and then", busy: "busy: as in lab simulate", none: "none: only you" };
const variant = /** @type {HTMLSelectElement} */ (part("variant"));

const sheet = /** @type {HTMLDialogElement} */ (part("sheet"));

const setupNow = () => /** @type {Setup} */ (session.frame?.play.saved.setup);

/** @type {Map<string, import("./types.js").Saved>} The runs that were left for another scenario or mode, by name and mode. */
const left = new Map();

/** @param {Setup} setup */
const keyOf = ({ name, steered }) => `${name} ${Boolean(steered)}`;

/** @param {import("./types.js").Saved} saved */
async function start(saved) {
  tell();
  const puzzle = session.puzzle;
  session.puzzle = undefined;
  if (!await open(saved)) {
    session.puzzle = puzzle;
    return false;
  }
  if (saved.setup.steered || saved.branches) pause();
  else play();
  return true;
}

/**
 * @param {string} name
 * @param {string} meaning
 * @param {Element} input
 */
const field = (name, meaning, input) => make("label", { class: "field" }, make("span", {}, name), input, make("span", { class: "hint" }, meaning));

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
 * @param {import("./types.js").Parameter[]} parameters Those that the form has.
 * @returns {Setup}
 */
function setupOf(form, parameters) {
  const setup = setupNow();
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
  const raised = Object.keys(BUDGETS).filter(name => form.has(name) && numberOf(name) !== session.about?.faults?.[name]);
  return { ...setup, values, world: { ...setup.world, ...Object.fromEntries(raised.map(name => [name, numberOf(name)])) } };
}

export function openSettings() {
  const { about, frame } = session;
  if (!about || !frame) return;
  const { setup, branches } = frame.play.saved;
  const budgets = Object.entries(BUDGETS).filter(([name]) => (about.faults?.[name] ?? 10) < 10);
  // Some scenarios have their own parameters for the faults that are allowed.
  const parameters = about.parameters.filter(({ name }) => !setup.steered || !budgets.some(([budget]) => budget === name));
  const refusal = make("b", { class: "bad", role: "alert" });
  /** @param {SubmitEvent} event */
  async function submit(event) {
    event.preventDefault();
    const changed = setupOf(new FormData(/** @type {HTMLFormElement} */ (event.target)), parameters);
    const keepsSteps = setup.steered && JSON.stringify(changed.values) === JSON.stringify(setup.values);
    if (await start({ setup: changed, branches: keepsSteps ? branches : undefined })) return sheet.close();
    put(refusal, part("notice").firstChild?.textContent);
    tell();
  }
  openSheet(`Settings of ${setup.name}`, make("form", { submit },
    make("p", { class: "hint" }, about.paper),
    setup.steered ? budgets.map(([name, meaning]) => field(name, meaning, numberInput(name, about.faults?.[name], 0, 9))) : watchFields(setup),
    parameters.length > 0 && make("h3", {}, "Its parameters"),
    parameters.map(({ name, summary, usual, min, max, isSwitch }) => field(name, summary, isSwitch
      ? make("input", { name: `set ${name}`, type: "checkbox", value: 1, checked: Boolean(setup.values?.[name] ?? usual) && "" })
      : numberInput(`set ${name}`, setup.values?.[name] ?? usual, min, max))),
    refusal,
    make("div", { class: "head" }, make("button", { class: "primary" }, "Apply"),
      make("span", { class: "hint" }, setup.steered ? "Other parameters start the run anew." : "The run starts anew."))));
}

onFrame(({ about, play: { saved: { setup } } }) => {
  if (!about) return;
  put(variant, about.variants.map(name => make("option", { selected: name === setup.name && "" }, name)));
  part("modes").hidden = !about.hasRoles;
  part("watch").setAttribute("aria-current", String(!setup.steered));
  part("steer").setAttribute("aria-current", String(Boolean(setup.steered)));
});

/**
 * A mutant shows its mistake only in some settings, so it starts with those.
 * @param {string} name
 * @param {boolean} steered
 */
async function switchTo(name, steered) {
  const before = setupNow();
  const puzzle = await puzzleOf(name);
  const kept = name === before.name && !puzzle ? { ...before, file: undefined, origin: undefined } : {};
  const setup = { ...kept, ...(steered ? puzzle?.steered : puzzle?.watched), name, steered };
  if (session.frame) left.set(keyOf(before), session.frame.play.saved);
  if (!await start(left.get(keyOf(setup)) ?? { setup })) variant.value = before.name;
}

/** Goes on from the moment that is shown, with the reader as the network. Watch leads back to the run as it was. */
export async function takeOver() {
  pause();
  tell();
  if (session.frame) left.set(keyOf(setupNow()), session.frame.play.saved);
  const controls = ["side", "centre", "what"].map(part);
  for (const control of controls) control.inert = true;
  put(part("answer"), "Taking over: the checker follows the run so far…");
  await tryTo({ do: "take-over" }, SECONDS_TO_TAKE_OVER);
  put(part("answer"));
  for (const control of controls) control.inert = false;
}

addEventListener("hashchange", () => left.clear());
variant.addEventListener("change", () => switchTo(variant.value, Boolean(setupNow().steered)).catch(tell));
part("watch").addEventListener("click", () => switchTo(setupNow().name, false).catch(tell));
part("steer").addEventListener("click", () => switchTo(setupNow().name, true).catch(tell));
