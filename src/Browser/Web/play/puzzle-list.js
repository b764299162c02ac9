// The puzzles of a topic: a few from easy to hard, and then the rest.
import { make } from "../base/dom.js";
import { counted } from "../base/words.js";
import { applicationList } from "./akka-applications.js";
import { readProgress } from "./progress.js";
import { AKKA } from "./site.js";
import { allTopics, featuredOf, puzzleAddress, puzzlesOf, puzzleTitle } from "./topics.js";

const LEVELS = ["Start here", "Harder", "Hardest"];

/** @type {(topic: import("./types.js").Topic, solved: string[]) => unknown} */
function listOf(topic, solved) {
  const featured = featuredOf(topic);
  const rest = puzzlesOf(topic).filter(({ name }) => !featured.includes(name));
  /** @param {string} name */
  const markOf = name => solved.includes(name) && make("span", { class: "good" }, " ✓ Solved");
  return [
    make("ol", { class: "featured" }, featured.map((name, place) => make("li", {}, make("a", { class: "panel", href: puzzleAddress(name) },
      make("span", { class: "dim" }, LEVELS[place]), make("b", {}, puzzleTitle(name)), markOf(name))))),
    rest.length > 0 && make("details", { open: featured.length === 0 && "" }, make("summary", {}, counted(rest.length, "more puzzle")),
      make("ol", {}, rest.map(({ name, goal }) => make("li", {}, make("a", { href: puzzleAddress(name) }, goal),
        make("span", { class: "dim" }, ` (${name.split(":")[0]})`), markOf(name))))),
  ];
}

const listOfAkka = async () => [
  make("p", {}, "Each of these small Akka.NET applications has a common mistake, which a fault brings out. Fix the code."),
  await applicationList("puzzles"),
];

/** @type {import("./types.js").PageMaker} Without a topic's name, it lists those of all topics. */
export async function pageOf([name]) {
  const topics = allTopics().filter(topic => (topic.name === AKKA || puzzlesOf(topic).length > 0) && (!name || topic.name === name));
  if (topics.length === 0) throw new Error(`The playground has no puzzles on “${name.slice(0, 60)}”.`);
  const title = name ? `Puzzles: ${topics[0].title}` : "Puzzles";
  const { puzzles } = readProgress();
  const ofAkka = topics.some(topic => topic.name === AKKA) && await listOfAkka();
  const element = make("article", { class: "prose puzzles" }, make("h2", {}, title),
    name !== AKKA && make("p", {}, "In each puzzle the algorithm lacks one rule. You are the network: choose which message arrives, which timer expires ",
      "and which node crashes, until a promise is broken. The first hint names the missing rule."),
    topics.map(topic => [!name && make("h3", {}, topic.title), topic.name === AKKA ? ofAkka : listOf(topic, puzzles)]),
    name && make("p", {}, make("a", { href: "#puzzles" }, "The puzzles of all topics")));
  return { title, element, tab: "Learn", isOf: topic => topic.name === name };
}
