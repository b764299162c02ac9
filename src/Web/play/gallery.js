// The front page: all that can be played, by topic. It needs no engine.
import { make, say } from "../base/dom.js";
import { exampleOf } from "./example.js";
import { filePicker } from "./files.js";
import { pictureOf } from "./gallery-pictures.js";
import { AKKA, index } from "./site.js";

/** @typedef {import("./types.js").Topic} Topic */

/** @type {Topic} */
const AKKA_TOPIC = {
  name: AKKA, title: "Akka.Cluster", opens: AKKA, idea: "The real Akka.NET runs in this tab. Split it, and watch it decide.",
  aliases: ["gossip", "failure detector", "phi", "split brain resolver", "singleton", "sharding", "hocon"],
};

/** @param {string} text Its case, accents and punctuation do not matter to a search. */
const wordsOf = text => text.normalize("NFD").toLowerCase().replace(/[\p{M}'’]/gu, "").split(/[^\p{L}\p{N}]+/u).filter(Boolean);

/**
 * @param {unknown[]} keywords What a search finds it by.
 * @param {unknown[]} children
 */
const entry = (keywords, ...children) => make("li", { "data-words": ` ${wordsOf(keywords.join(" ")).join(" ")}` }, children);

/** @param {import("./types.js").Algorithm} algorithm */
const puzzlesOf = ({ puzzles }) => puzzles.length > 0 && make("details", {},
  make("summary", {}, `${puzzles.length} puzzle${puzzles.length === 1 ? "" : "s"}`),
  make("p", {}, "Each is a version with one rule left out."),
  make("ol", {}, puzzles.map(({ name, goal }) =>
    make("li", {}, make("a", { href: `#puzzle/${name}` }, name.split(":")[1].replaceAll("-", " ")), " ", goal))));

/** @param {Topic} topic */
function cardOf({ name, title, opens, idea, lessons = [], aliases }) {
  const algorithm = index.algorithms.find(known => known.scenarios[0] === opens);
  const { paper, summary, scenarios } = algorithm ?? {};
  return entry([name, title, opens, idea, lessons, aliases, algorithm?.aliases, paper, summary, scenarios],
    make("a", { href: `#${opens}`, class: "topic", title: paper }, pictureOf(name), make("h3", {}, title), make("p", {}, idea)),
    make("div", { class: "ways" },
      lessons.length > 0 && make("a", { "href": `#lesson/${lessons[0]}`, "aria-label": `Lesson: ${title}` }, "Lesson"),
      algorithm && [make("a", { "href": `#steer/${opens}`, "aria-label": `Be the network: ${title}` }, "Be the network"),
        puzzlesOf(algorithm)]));
}

/** @returns {Topic[]} For the algorithms that no topic opens. */
function unlistedTopics() {
  const listed = index.chapters.flatMap(chapter => chapter.topics).map(topic => topic.opens);
  return index.algorithms.map(({ name, title, summary, scenarios }) => ({ name, title, idea: summary, opens: scenarios[0] }))
    .filter(topic => !listed.includes(topic.opens));
}

/**
 * @param {string} href
 * @param {{name: string, summary: string}} item
 */
const rowOf = (href, { name, summary }) => entry([href, name, summary], make("a", { href }, make("h3", {}, name), make("p", {}, summary)));

/** @param {boolean} isLock */
const modelRows = isLock => index.models.filter(model => model.isLock === isLock).map(model => rowOf(`#${model.name}`, model));

const lessonRows = () => index.lessons.map(({ name, title, steps }, place) =>
  rowOf(`#lesson/${name}`, { name: `${place + 1}. ${title}`, summary: `${steps} steps` }));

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

/**
 * @param {HTMLElement[]} shelves
 * @param {Record<string, HTMLElement>} shortcuts Shelves to jump to, by the labels of their buttons.
 */
function finder(shelves, shortcuts) {
  const status = make("p", { role: "status" });
  const search = () => say(status, filter(shelves, input.value));
  const input = make("input", { "type": "search", "aria-label": "Search", "placeholder": "Search: Bitcoin, Lamport, quorum…" });
  input.addEventListener("input", search);
  /** @param {HTMLElement} target */
  const jumpTo = target => {
    input.value = "";
    search();
    target.scrollIntoView();
    target.querySelector("h2")?.focus();
  };
  return make("div", { class: "finder", role: "search" }, input,
    Object.entries(shortcuts).map(([label, target]) => make("button", { type: "button", click: () => jumpTo(target) }, label)), status);
}

const welcome = () => make("div", { class: "welcome" },
  make("div", {},
    make("p", { class: "lead" }, "Watch a distributed algorithm in slow motion. Then break it."),
    make("p", { class: "pitch" }, "Follow each message, crash a node, split the network, and go back in time. ",
      "The C# that runs here in your browser also runs on an Akka.NET cluster."),
    make("p", { class: "begin" }, make("a", { href: "#raft" }, "Start with Raft"), make("a", { href: `#${AKKA}` }, "Split an Akka cluster"),
      make("a", { href: `#lesson/${index.lessons[0].name}` }, "Try a lesson"))),
  exampleOf("paxos"));

export function gallery() {
  const lessons = shelf("entries", "Lessons", lessonRows(), "The course, in its order: predict, run, and read why.");
  const locks = shelf("entries", "Locks over shared variables", modelRows(true), "You choose which process takes the next step.");
  const own = shelf("entries", "Write your own", [
    rowOf("#own", { name: "your algorithm", summary: "Start from a lock server in one file." }),
    ...index.exercises.map(exercise => rowOf(`#exercise/${exercise.name}`, exercise)),
  ], "The page compiles it, and keeps your work.");
  const shelves = [
    ...index.chapters.map(({ title, topics }) => shelf("topics", title, topics.map(cardOf))),
    shelf("topics", "Akka.NET itself", [cardOf(AKKA_TOPIC)]),
    shelf("topics", "Other algorithms", unlistedTopics().map(cardOf)),
    lessons, locks, shelf("entries", "Textbook models", modelRows(false), "The examples of other model checkers."), own,
  ];
  return [
    welcome(),
    finder(shelves, { "Lessons": lessons, "Models": locks, "Write your own": own }),
    make("div", { class: "shelves" }, shelves),
    make("p", {}, filePicker()),
    make("p", {}, make("a", { href: "THIRD-PARTY.txt" }, "Licences of the libraries in this site")),
  ];
}
