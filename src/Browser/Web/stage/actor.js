// An actor on the stage: a shape for its kind, a fill for its value, marks for what it is or suffers, and beside those its words and its log.
import { draw, make, update } from "../base/dom.js";
import { logOf } from "./log.js";

/** @typedef {import("./view.js").Actor} Actor */

/** Paths in a square of 24 units. */
const MARKS = {
  leader: "M2 20L0 5l7 6l5-9l5 9l7-6l-2 15z",
  traitor: "M3 24C-1 15 0 7 3 1c1 7 3 11 7 14zM21 24c4-9 3-17 0-23c-1 7-3 11-7 14z",
  down: "M3 3L21 21M21 3L3 21",
  paused: "M8 3V21M16 3V21",
};
const MAX_PIPS = 7;

/** @param {keyof typeof MARKS} name */
const markOf = name => draw("svg", { "class": `mark ${name}`, "viewBox": "0 0 24 24", "aria-hidden": "true" }, draw("path", { d: MARKS[name] }));

/** @param {{life: string, leads: boolean, isTraitor?: boolean}} actor */
export const marksOf = ({ life, leads, isTraitor }) =>
  [life === "running" && leads && markOf("leader"), isTraitor && markOf("traitor"), (life === "down" || life === "paused") && markOf(life)];

/** @param {{items: {text: string, ink: string}[], length: number}} queue Its first items, and how many it has in all. */
export const queueOf = ({ items, length }) => make("span", { class: "queue", title: `A queue of ${length}` },
  items.map(({ text, ink }) => make("b", { class: ink }, text)), length > items.length && `+${length - items.length}`);

/** @param {Actor} actor */
function statusOf({ life, isTraitor, status }) {
  if (life !== "running") return life === "silent" ? "no answer" : life;
  return isTraitor ? "traitor" : status;
}

/** @param {Actor} actor Gives its ink, and whether that fills its shape. */
function paintOf({ life, isTraitor, face, ink }) {
  if (life !== "running") return [];
  if (isTraitor) return ["bad", "filled"];
  const own = face?.ink ?? ink;
  return [own, own !== "plain" && own !== "dim" && !face?.isHollow && "filled"];
}

/** @param {NonNullable<Actor["tally"]>} tally What it waits for. */
function tallyOf({ what, has, needs }) {
  const pips = needs <= MAX_PIPS && Array.from({ length: needs }, (_, place) => make("span", { class: place < has ? "pip full" : "pip" }));
  return make("span", { "class": "tally", "data-part": what }, pips, ` ${what} ${has} of ${needs}`);
}

/** @param {boolean | undefined} survivesCrash Known only where the reader may cause a crash. */
const storageOf = survivesCrash =>
  survivesCrash !== undefined && [" ", make("small", { class: survivesCrash ? "kept" : "kept volatile" }, survivesCrash ? "on disk" : "in memory")];

/** @type {(actor: Actor, isPerson: boolean) => HTMLElement} */
const bodyOf = ({ node, life, face, leads, isTraitor }, isPerson) => make("span", { class: "body" }, marksOf({ life, leads, isTraitor }),
  !isPerson && [make("span", { class: "name" }, node), face?.text && make("b", { "class": "face", "data-part": "face" }, face.text)]);

/** @type {(actor: Actor, isPerson: boolean, showsFields: boolean) => HTMLElement} */
function labelOf(actor, isPerson, showsFields) {
  const { role, title = role, node, life, face, fields, tally, queue, trouble } = actor;
  /** @type {(Actor["fields"][number] & {title?: string})[]} */
  const shown = showsFields || !face ? fields : [];
  return make("span", { class: "label" },
    make("span", { class: "title" }, make("span", { class: "role" }, title, isPerson && ` ${node}`, trouble && " ⚠"), " ",
      make("i", { "data-part": "status" }, statusOf(actor))),
    shown.map(({ name, title: heading = name, text, ink, survivesCrash }) =>
      make("span", { "class": "fact", "data-part": name }, name && make("span", {}, `${heading} `), make("b", { class: ink }, text),
        life === "running" && storageOf(survivesCrash))),
    life === "running" && tally && tallyOf(tally), queue && queueOf(queue));
}

/**
 * @param {HTMLElement} element
 * @param {Actor} actor
 * @param {{logWindow: import("./log.js").LogWindow, showsFields: boolean}} style An actor with a face shows its fields only on request.
 */
export function drawActor(element, actor, { logWindow, showsFields }) {
  const { role, life, fields, log } = actor;
  const shape = actor.shape ?? (role === "client" ? "person" : "disc");
  const isPerson = shape === "person";
  const isIdle = isPerson && fields.length === 0 && life === "running";
  element.className = ["actor", shape, life, ...paintOf(actor), actor.isMain && "node", log && "logged", isIdle && "idle"].filter(Boolean).join(" ");
  update(element, [actor, log && logWindow, showsFields], () =>
    [bodyOf(actor, isPerson), labelOf(actor, isPerson, showsFields), log && logOf(log, logWindow)]);
}
