// The first screen: all that can be played. It needs no engine.
import { draw, groupClass, make } from "../live/dom.js";
import { filePicker } from "./share.js";
import { index } from "./site.js";

/**
 * An algorithm's nodes, with a message on its way.
 * @param {number} nodes
 * @param {number} colour
 */
function emblemOf(nodes, colour) {
  const points = Array.from({ length: nodes }, (_, i) => 2 * Math.PI * i / nodes).map(angle => [19 * Math.sin(angle), 2 - 19 * Math.cos(angle)]);
  return draw("svg", { "viewBox": "-27 -25 54 54", "class": groupClass(colour), "aria-hidden": "true" },
    draw("path", { d: points.flatMap((from, i) => points.slice(i + 1).map(to => `M${from}L${to}`)).join("") }),
    points.map(([cx, cy]) => draw("circle", { cx, cy, r: 5.5 })));
}

/**
 * @param {import("./types.js").Algorithm} algorithm
 * @param {number} place
 */
function cardOf({ name, summary, paper, scenarios: [first], nodes, puzzles }, place) {
  return make("li", { class: "card" },
    make("a", { href: `#${first}`, class: "main", title: paper }, emblemOf(nodes, place), make("h3", {}, name), make("p", {}, summary)),
    make("div", { class: "more" }, make("a", { href: `#steer/${first}` }, "Be the network"),
      puzzles.length > 0 && make("details", {}, make("summary", {}, `${puzzles.length} puzzle${puzzles.length === 1 ? "" : "s"}`),
        make("ol", {}, puzzles.map(puzzle => make("li", {},
          make("a", { href: `#puzzle/${puzzle.name}` }, puzzle.name.split(":")[1].replaceAll("-", " ")), " ", puzzle.goal))))));
}

/**
 * @param {string} href
 * @param {{name: string, summary: string}} entry
 */
const plainCardOf = (href, { name, summary }) =>
  make("li", { class: "card plain" }, make("a", { href, class: "main" }, make("h3", {}, name), make("p", {}, summary)));

/**
 * @param {string} title
 * @param {string} text
 * @param {unknown[]} cards
 */
const shelf = (title, text, cards) => [make("h2", {}, title, " ", make("span", { class: "hint" }, text)), make("ol", { class: "cards" }, cards)];

/** @param {boolean} isLock */
const modelsOf = isLock => index.models.filter(model => model.isLock === isLock).map(model => plainCardOf(`#${model.name}`, model));

const lessonCards = () => index.lessons.map(({ name, title, steps, runnable }, place) => plainCardOf(`#lesson/${name}`, {
  name: `${place + 1}. ${title}`,
  summary: runnable === steps ? `${steps} steps`
    : `${runnable ? steps - runnable : "All"} of its ${steps} steps need real processes: lab learn ${name}`,
}));

export const gallery = () => [
  make("p", { class: "lead" }, "Watch a distributed algorithm in slow motion. Then break it."),
  make("p", { class: "dim" }, "This is the C# that also runs on an Akka.NET cluster, with its simulator and its model checker, all in your browser."),
  shelf("Algorithms", "One click starts it. Each puzzle is a version with one rule left out.", index.algorithms.map(cardOf)),
  shelf("Lessons", "The course, in its order: predict, run, and read why.", lessonCards()),
  shelf("Locks over shared variables", "You choose which process takes the next step.", modelsOf(true)),
  shelf("Textbook models", "The examples of other model checkers.", modelsOf(false)),
  shelf("Write your own", "The page compiles it, and keeps your work.", [
    plainCardOf("#own", { name: "your algorithm", summary: "Start from a lock server in one file." }),
    ...index.exercises.map(exercise => plainCardOf(`#exercise/${exercise.name}`, exercise))]),
  make("p", {}, filePicker()),
  make("p", { class: "hint" }, make("a", { href: "THIRD-PARTY.txt" }, "Licences of the libraries in this site")),
];
