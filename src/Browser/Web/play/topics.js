// The topics of the course, and which of them a lesson, a run, a chapter or a puzzle belongs to.
import { AKKA, algorithmOf, index } from "./site.js";

/** @typedef {import("./types.js").Topic} Topic */
/** @typedef {(topic: Topic) => unknown} TopicTest */

/** @param {string} text Links and stored keys contain its result, so it must not change. */
export const hashOf = text => [...text].reduce((hash, letter) => (Math.imul(hash, 31) + letter.charCodeAt(0)) | 0, 0).toString(36);

/** @returns {Topic} */
export const akkaTopic = () => ({
  name: AKKA, title: "Akka.Cluster", opens: AKKA, idea: "The real Akka.NET runs in this tab. Split it, and watch it decide.",
  aliases: ["gossip", "failure detector", "phi", "split brain resolver", "singleton", "sharding", "hocon"],
  lessons: index.paths.find(path => path.name === AKKA)?.lessons,
});

const listedTopics = () => index.chapters.flatMap(chapter => chapter.topics);

/** @returns {Topic[]} For the algorithms that no topic opens. */
export function unlistedTopics() {
  const listed = listedTopics().map(topic => topic.opens);
  return index.algorithms.map(({ name, title, summary, scenarios }) => ({ name, title, idea: summary, opens: scenarios[0] }))
    .filter(topic => !listed.includes(topic.opens));
}

export const allTopics = () => [...listedTopics(), akkaTopic(), ...unlistedTopics()];

/** @type {(lesson: string | undefined) => string | undefined} The address of its chapter. */
export const chapterOf = lesson => index.course.find(row => row.lesson === lesson)?.chapter;

/** @param {string} lesson Gives its short name in the course. */
export const labelOf = lesson => index.course.find(row => row.lesson === lesson)?.topic ?? index.lessons.find(known => known.name === lesson)?.title;

/** @type {(name: string) => TopicTest[]} Finds the topic of a scenario, mutant or model. The best test comes first. */
export const testsForRun = name => [
  topic => index.featured[topic.name]?.[name],
  topic => topic.opens === name.split(":")[0],
  topic => algorithmOf(name)?.scenarios.includes(topic.opens),
];

/** @param {Topic} topic Gives the names of the puzzles that it puts forward, from easy to hard. */
export const featuredOf = topic => Object.keys(index.featured[topic.name] ?? {});

/** @param {Topic} topic Gives the lesson whose last levels are those puzzles. */
export const lessonOfPuzzles = ({ name, lessons = [] }) => lessons.includes(name) ? name : lessons[0];

/** @param {string} lesson Gives the names of the puzzles that are its last levels. */
export const puzzleLevelsOf = lesson => allTopics().filter(topic => lessonOfPuzzles(topic) === lesson).flatMap(featuredOf);

/** @param {Topic} topic */
export const puzzlesOf = topic => algorithmOf(topic.opens)?.puzzles ?? [];

/** @param {string} name A mutant's name tells which rule it lacks, so the page's own links use this in its place. */
export const disguiseOf = name => `${name.split(":")[0]}:${hashOf(name).replace("-", "0")}`;

/** @param {string} name Of a mutant. */
export const puzzleAddress = name => `#puzzle/${disguiseOf(name)}`;

/** @param {string} name Of a mutant. Its title states only the goal. */
export const puzzleTitle = name => Object.values(index.featured).find(titles => titles[name])?.[name]
  ?? algorithmOf(name)?.puzzles.find(puzzle => puzzle.name === name)?.goal.split(/[.,]/)[0];

/** @type {(name: string) => {href: string, text: string} | undefined} What to try when a run of this scenario has ended. */
export function suggestionAfter(name) {
  const topic = testsForRun(name).map(test => allTopics().find(test)).find(Boolean);
  const [puzzle] = topic ? featuredOf(topic) : [];
  const [lesson] = topic?.lessons ?? [];
  if (lesson) return { href: `#lesson/${lesson}`, text: "Next, break it yourself, level by level" };
  return puzzle ? { href: puzzleAddress(puzzle), text: `Next, a puzzle: ${puzzleTitle(puzzle)}` } : undefined;
}
