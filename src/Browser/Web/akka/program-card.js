// One actor of a program on the stage: its shape, its name and state, its mailbox and its stash. A stream shows its stages instead.
import { fill, make, update } from "../base/dom.js";
import { counted, number } from "../base/words.js";
import { queueOf } from "../stage/actor.js";
import { inkOf } from "../stage/inks.js";

/** @typedef {import("../run/frames.js").ShownActor} ShownActor */

/** So many letters fit into a disc. */
const MAX_FACE = 6;
/** @type {Partial<Record<ShownActor["kind"], string>>} */
const SHAPES = { code: "square", journal: "cylinder", shard: "tile", nowhere: "tile", stream: "tile" };

/** @type {Map<string, string>} */
const COLOURS = new Map(Object.entries({ blue: "blue", red: "pink", pink: "pink", green: "teal", orange: "orange", purple: "purple" }));

/** @param {ShownActor} actor A field that names a colour fills it, and an empty one leaves it hollow. Otherwise its behaviour decides. */
function paintOf({ kind, behaviour, event, hasStopped, fields = [] }) {
  if (kind !== "own" || hasStopped) return "dim";
  if (event?.ink === "bad") return "bad filled";
  const colour = fields.map(field => COLOURS.get(field.text.replace(/^\[(\w+)\]$/, "$1"))).find(Boolean);
  if (colour) return `${colour} filled`;
  if (!behaviour && (fields[0]?.text.startsWith("[") || fields.some(field => field.text === "none"))) return "plain";
  return `${behaviour ? inkOf([...behaviour].reduce((sum, letter) => sum + letter.charCodeAt(0), 0)) : "blue"} filled`;
}

/** @type {(name: string, queue: import("../run/frames.js").QueueFrame | undefined) => unknown} */
const namedQueue = (name, queue) => queue && make("span", { class: `waiting ${name}` }, make("span", { class: "role" }, name), queueOf(queue));

/** @type {(stage: import("../run/frames.js").StreamStage, isLast: boolean) => unknown} */
function stageOf({ name, hasDemand, buffered, capacity }, isLast) {
  const isFull = capacity > 0 && buffered >= capacity;
  const box = make("span", { class: isFull ? "stream-stage full" : "stream-stage" }, name,
    capacity > 0 && make("b", {}, `${number(buffered)} of ${number(capacity)}`));
  box.style.setProperty("--share", String(capacity ? buffered / capacity : 0));
  const link = hasDemand
    ? make("span", { class: "good", title: "The next stage has asked for an element" }, "→")
    : make("span", { class: "warn", title: "No demand: the next stage has not asked for an element" }, "⊣");
  return [box, !isLast && link];
}

/** @param {ShownActor} actor */
function bodyOf({ kind, name, fields = [], folded, stages }) {
  if (stages) return make("span", { class: "body stages" }, stages.map((stage, place) => stageOf(stage, place === stages.length - 1)));
  if (kind === "nowhere") return make("span", { class: "body" }, name);
  if (kind === "shard") return make("span", { class: "body" }, name, folded > 0 && make("b", {}, `${number(folded)} ${folded === 1 ? "entity" : "entities"}`));
  const face = fields[0]?.text ?? "";
  return make("span", { class: "body" }, face.length <= MAX_FACE && face !== "none" && face !== "[]" && make("b", {}, face));
}

/** @param {ShownActor} actor */
function labelOf({ kind, name, behaviour, event, fields = [], folded, mailbox, stash }) {
  const isTile = SHAPES[kind] === "tile";
  return make("span", { class: "label" },
    !isTile && make("span", { class: "title" }, make(kind === "own" ? "b" : "span", {}, name), behaviour && [" ", make("i", {}, behaviour)]),
    event && make("b", { class: `event ${event.ink}` }, event.text),
    fields.map(field => make("span", { class: "fact" }, make("span", { class: "role" }, `${field.name} `), field.text)),
    folded > 0 && !isTile && make("span", { class: "role" }, `and ${counted(folded, "more actor")}`),
    namedQueue("mailbox", mailbox), namedQueue(kind === "own" ? "stash" : "buffer", stash));
}

/**
 * @param {HTMLElement} element
 * @param {ShownActor} actor
 * @param {boolean} isOpen
 */
export function drawProgramActor(element, actor, isOpen) {
  const { kind, hasStopped, isAside, event } = actor;
  element.className = ["actor", `of-${kind}`, SHAPES[kind], paintOf(actor), hasStopped ? "down" : "running", isAside && "aside",
    isOpen && "open", event && `has-${event.text}`].filter(Boolean).join(" ");
  update(element, { ...actor, isAside: false }, () => [fill(bodyOf(actor), { "data-part": actor.name }), labelOf(actor)]);
}
