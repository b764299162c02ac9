// The front page with a dozen topics, and the catalogue of all that can be played. Neither needs an engine.
import { make, put, say, update } from "../base/dom.js";
import { exampleOf } from "./example.js";
import { filePicker } from "./files.js";
import { pictureOf } from "./gallery-pictures.js";
import { continuationOf, pathCard, placeIn } from "./paths.js";
import { readProgress } from "./progress.js";
import { AKKA, index } from "./site.js";
import { akkaTopic, allTopics, chapterOf, featuredOf, puzzlesOf, unlistedTopics } from "./topics.js";

/** @typedef {import("./types.js").Topic} Topic */
/** @typedef {import("./progress.js").Progress} Progress */

/** The address of the catalogue. */
export const CATALOGUE = "all";

const SELECTED = [
  AKKA, "raft", "paxos", "two-phase-commit", "cap", "crdt", "logical-clocks", "chandy-lamport", "flp", "byzantine-generals", "bitcoin", "spanner",
];

/** @param {string} text Its case, accents and punctuation do not matter to a search. */
const wordsOf = text => text.normalize("NFD").toLowerCase().replace(/[\p{M}'’]/gu, "").split(/[^\p{L}\p{N}]+/u).filter(Boolean);

/**
 * @param {unknown[]} keywords What a search finds it by.
 * @param {unknown[]} children
 */
const entry = (keywords, ...children) => make("li", { "data-words": ` ${wordsOf(keywords.join(" ")).join(" ")}` }, children);

/** @type {(topic: Topic, progress: Progress) => string} */
function puzzlesLabel(topic, { puzzles }) {
  const featured = featuredOf(topic);
  const solved = featured.filter(name => puzzles.includes(name)).length;
  return solved > 0 ? `Puzzles: ${solved} of ${featured.length}` : "Puzzles";
}

/** @type {(topic: Topic, paper?: string) => HTMLElement} */
const topicLink = ({ name, title, opens, idea }, paper) =>
  make("a", { href: `#${opens}`, class: "topic", title: paper }, pictureOf(name), make("h3", {}, title), make("p", {}, idea));

/** @type {(topic: Topic, progress: Progress) => HTMLElement} */
function cardOf(topic, progress) {
  const { name, title, opens, idea, lessons = [], aliases } = topic;
  const unfinished = lessons.find(lesson => !progress.lessons[lesson]?.isFinished);
  /** @type {(label: string, href: unknown) => unknown} */
  const way = (label, href) => href && make("a", { href, "aria-label": `${label}: ${title}` }, label);
  const algorithm = index.algorithms.find(known => known.scenarios[0] === opens);
  const { paper, summary, scenarios } = algorithm ?? {};
  return entry([name, title, opens, idea, lessons, aliases, algorithm?.aliases, paper, summary, scenarios],
    topicLink(topic, paper),
    make("div", { class: "ways" },
      way(unfinished ? "Learn" : "✓ Learn", lessons.length > 0 && `#lesson/${unfinished ?? lessons[0]}`),
      way("Be the network", algorithm && `#steer/${opens}`),
      way(puzzlesLabel(topic, progress), puzzlesOf(topic).length > 0 && `#puzzles/${name}`),
      way("Read", chapterOf(lessons[0]))));
}

/**
 * @param {string} href
 * @param {{name: string, summary: string, keywords?: unknown[]}} item
 */
const rowOf = (href, { name, summary, keywords }) =>
  entry([href, name, summary, keywords], make("a", { href }, make("h3", {}, name), make("p", {}, summary)));

/** @param {boolean} isLock */
const modelRows = isLock => index.models.filter(model => model.isLock === isLock).map(model => rowOf(`#${model.name}`, model));

/** @param {Progress} progress */
const lessonRows = progress => index.lessons.map(({ name, title, steps, levelTitles, terms }, place) => rowOf(`#lesson/${name}`,
  { name: `${place + 1}. ${title}`, summary: placeIn(name, progress) ?? `${steps} steps`, keywords: [levelTitles, terms] }));

/**
 * @param {"topics" | "entries"} kind
 * @param {string} title
 * @param {unknown[]} items
 * @param {string} [text]
 * @returns {HTMLElement}
 */
const shelf = (kind, title, items, text) => make("div", { class: "shelf", hidden: items.length === 0 && "" },
  make("h2", { tabindex: "-1" }, title), text && make("p", {}, text), make("ol", { class: kind }, items));

/**
 * Shows only the entries in which each word of the query begins some word.
 * @param {HTMLElement[]} shelves
 * @param {string} query
 * @returns {string} A sentence about the result.
 */
function filter(shelves, query) {
  const words = wordsOf(query);
  let count = 0;
  for (const one of shelves) {
    const items = [...one.querySelectorAll("li")].filter(item => item.dataset.words);
    for (const item of items) item.hidden = !words.every(word => item.dataset.words?.includes(` ${word}`));
    const found = items.filter(item => !item.hidden).length;
    one.hidden = found === 0;
    count += found;
  }
  if (words.length === 0) return "";
  return count > 0 ? `${count} found` : "Nothing matches. Try a name, an author or an idea, such as Lamport or quorum.";
}

/** @param {HTMLElement} beginnings */
const welcome = beginnings => make("div", { class: "welcome" },
  make("div", {},
    make("p", { class: "lead" }, "Watch a distributed algorithm in slow motion. Then break it."),
    make("p", { class: "pitch" }, "Follow each message, crash a node, split the network, and go back in time. ",
      "The C# that runs here in your browser also runs on an Akka.NET cluster."),
    beginnings),
  exampleOf("paxos"));

/** @param {Progress} progress */
function catalogue(progress) {
  /** @param {Topic[]} topics */
  const cardsOf = topics => topics.map(topic => cardOf(topic, progress));
  const lessons = shelf("entries", "Lessons", lessonRows(progress), "The course, in its order: reach a goal, and read why.");
  const locks = shelf("entries", "Locks over shared variables", modelRows(true), "You choose which process takes the next step.");
  const own = shelf("entries", "Write your own", [
    rowOf("#new", { name: "your Akka.NET program", summary: "Start from 20 lines, paste your own, or drop a project's folder or zip on the page." }),
    rowOf("#own", { name: "your algorithm", summary: "Start from a lock server in one file." }),
    ...index.exercises.map(exercise => rowOf(`#exercise/${exercise.name}`, exercise)),
  ], "The page compiles it, and keeps your work.");
  return [
    ...index.chapters.map(({ title, topics }) => shelf("topics", title, cardsOf(topics))),
    shelf("topics", "Akka.NET itself", cardsOf([akkaTopic()])),
    shelf("topics", "Other algorithms", cardsOf(unlistedTopics())),
    lessons, locks, shelf("entries", "Textbook models", modelRows(false), "The examples of other model checkers."), own,
  ];
}

/** The shelf of the front page. Its cards have one link each. */
function selection() {
  const topics = SELECTED.flatMap(name => allTopics().filter(topic => topic.name === name));
  return shelf("topics", "Topics", topics.map(topic => make("li", {}, topicLink(topic))));
}

export class Gallery extends HTMLElement {
  #beginnings = make("p", { class: "begin" });
  #welcome = make("div");
  #paths = make("div", { class: "paths" });
  #query = make("input", { "type": "search", "aria-label": "Search", "placeholder": "Search: Bitcoin, Lamport, quorum…", "input": () => this.#search() });
  #whole = make("a", { href: `#${CATALOGUE}` }, "All topics, lessons and models");
  #found = make("p", { role: "status" });
  #shelves = make("div", { class: "shelves" });
  #isWhole = false;

  /** @param {boolean} isWhole Whether it is the catalogue. Draws the page, with the reader's progress as it is now. */
  show(isWhole) {
    const progress = readProgress();
    if (!this.hasChildNodes()) {
      const finder = make("div", { class: "finder", role: "search" }, this.#query, this.#whole,
        make("a", { href: "#puzzles" }, "Puzzles"), make("a", { href: "#compare" }, "Compare the protocols of agreement"), this.#found);
      this.className = "gallery";
      this.#welcome = welcome(this.#beginnings);
      put(this, this.#welcome, this.#paths, finder, this.#shelves, make("p", {}, filePicker()),
        make("p", {}, make("a", { href: "THIRD-PARTY.txt" }, "Licences of the libraries in this site")));
    }
    if (isWhole !== this.#isWhole) scrollTo(0, 0);
    this.#isWhole = isWhole;
    this.#welcome.hidden = isWhole;
    this.#whole.hidden = isWhole;
    put(this.#beginnings, continuationOf(progress), make("a", { href: "#raft" }, "Watch Raft"), make("a", { href: `#${AKKA}` }, "Split an Akka cluster"),
      make("a", { href: "#new" }, "Run your Akka.NET code"));
    update(this.#paths, [progress, isWhole], () => index.paths.map(path => pathCard(path, progress, isWhole)));
    this.#search();
  }

  /** A search looks through the whole catalogue, also from the front page. */
  #search() {
    const progress = readProgress();
    const isWhole = this.#isWhole || wordsOf(this.#query.value).length > 0;
    update(this.#shelves, isWhole && progress, () => isWhole ? catalogue(progress) : selection());
    say(this.#found, isWhole ? filter(/** @type {HTMLElement[]} */ ([...this.#shelves.children]), this.#query.value) : "");
  }
}

customElements.define("front-page", Gallery);
