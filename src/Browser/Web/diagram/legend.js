// How to read the diagram: its legend and its help.
import { openSheet } from "../base/dialogs.js";
import { draw, make } from "../base/dom.js";
import { HIGHLIGHTS } from "./data.js";

const DOT = "M3 7a4 4 0 1 0 8 0a4 4 0 1 0-8 0";
const SQUARE = "M3 3h8v8H3z";
const BAR = "M0 4h14v6H0z";
const KEYS = [
  ["← → p n", "previous, next event"],
  ["↑ ↓", "previous, next event of the same lane"],
  ["j", "to the violation"],
  ["h", "to the next election, decision or recorded state"],
  ["Home End", "first, last event"],
  ["space", "play, pause"],
  ["+ - 0", "zoom in, out, show all; also Ctrl and the wheel"],
  ["t i c", "time axis, collapse idle stretches, causality"],
  ["f", "filter by nodes and messages"],
  ["Esc", "close the filter; in a saved diagram, also clear the selection"],
];

/** @type {(ink: string, d: string) => SVGElement} */
const filled = (ink, d) => draw("path", { d, fill: `var(--${ink})` });

/** @type {(ink: string, d: string, dashes?: string) => SVGElement} */
const stroked = (ink, d, dashes) =>
  draw("path", { d, "fill": "none", "stroke": `var(--${ink})`, "stroke-width": 1.8, "stroke-dasharray": dashes });

/** @type {(name: string, ...shapes: SVGElement[]) => HTMLElement} */
const entry = (name, ...shapes) =>
  make("li", {}, shapes.length > 0 && draw("svg", { "viewBox": "0 0 14 14", "aria-hidden": "true" }, shapes), name);

/**
 * The signs that this picture uses, then the colours that show how events relate to the chosen one.
 * @param {import("./scene.js").Scene} scene
 */
export function legend({ trace: { kinds, inFlight, lostCount, illustration, data }, words }) {
  return make("ul", { "class": "legend hint", "aria-label": "Legend" },
    kinds.has("deliver") && entry("receipt", filled("deliver", DOT)),
    kinds.has("step") && entry("step", filled("deliver", DOT)),
    kinds.has("expire") && entry("timer", filled("expire", "M7 1 13 7 7 13 1 7z")),
    kinds.has("operation") && entry("operation", filled("operation", SQUARE)),
    (kinds.has("boot") || kinds.has("restart")) && entry("boot", stroked("boot", DOT)),
    kinds.has("crash") && entry("crash", stroked("crash", "M2 2 12 12M12 2 2 12")),
    kinds.has("stop") && entry("stop", stroked("soft", SQUARE)),
    inFlight.length > 0 && entry(`message ${words.inFlight}`,
      stroked("flight", "M0 2 6 6", "2 1.5"), stroked("flight", "M6 9a3 3 0 1 0 6 0a3 3 0 1 0-6 0")),
    lostCount > 0 && entry("lost message", stroked("message", "M0 2 8 8", "3 1.6"), stroked("crash", "M6 6 12 12M12 6 6 12")),
    illustration.lies.length > 0 && entry("lie", stroked("bad", "M1 2 13 12")),
    kinds.has("duplicate") && entry("×2 second copy"),
    kinds.has("fault") && entry("fault", filled("fault", "M7 12 12 3 2 3z")),
    HIGHLIGHTS.map(({ sign, name }, kind) => data.highlights.some(row => row[1] === kind) && entry(`${sign} ${name}`)),
    make("li", { class: "relations" }, "with an event selected:"),
    entry("its past", filled("past", BAR)),
    entry("its future", filled("future", BAR)),
    entry("concurrent", filled("concurrent", BAR)));
}

export function openHelp() {
  openSheet("How to read the diagram",
    make("p", {}, "Every role has a lane; time runs to the right. An arrow is a message, from the turn that sent it to the turn that ",
      "received it. Select an event: its past (blue) is what could have caused it, its future (orange) what it could have caused; ",
      "pale events are concurrent with it."),
    make("table", {}, make("tbody", {}, KEYS.map(([keys, meaning]) =>
      make("tr", {}, make("td", {}, keys.split(" ").map(key => [make("kbd", {}, key), " "])), make("td", {}, meaning))))));
}
