// A chapter of the course. The build has turned its Markdown into a tree of elements.
import { fill, make } from "../base/dom.js";
import { index, loadJson } from "./site.js";
import { allTopics, chapterOf, puzzleAddress, puzzleTitle } from "./topics.js";

/** @typedef {string | {tag: keyof HTMLElementTagNameMap, attributes?: Record<string, string>, children: Part[]}} Part */

/** @type {(attributes: Record<string, string>, text: unknown) => HTMLElement} */
function linkOf({ href, file, manual }, text) {
  if (file) {
    // Only a site that is published with the manual has the repository's other pages and files.
    const home = document.querySelector("link[rel=help]")?.getAttribute("href");
    return home ? make("a", { href: home.replace("index.html", manual) }, text) : make("span", { title: `In the repository: ${file}` }, text);
  }
  const [kind, name] = href.split("/");
  const title = kind === "#puzzle" ? puzzleTitle(name) : kind === "#lesson" && index.lessons.find(known => known.name === name)?.title;
  const link = make("a", { href: kind === "#puzzle" && title ? puzzleAddress(name) : href }, text);
  if (title && link.textContent === href) link.textContent = title;
  return link;
}

/** @type {(part: Part) => HTMLElement | string} */
function build(part) {
  if (typeof part === "string") return part;
  const { tag, attributes = {} } = part;
  const children = part.children.map(build);
  if (tag === "a") return linkOf(attributes, children);
  const figure = attributes["data-figure"];
  if (figure) return make("iframe", { class: "still", src: `embed.html#figure/${figure}`, title: attributes.alt, loading: "lazy" });
  const element = make(tag, attributes, children);
  if (tag === "table") return make("div", { class: "table", tabindex: 0 }, element);
  return tag === "pre" ? fill(element, { tabindex: 0 }) : element;
}

/** @type {(name: string) => string[]} A chapter and perhaps an anchor. The name of a lesson or a topic also finds its chapter. */
function placeOf(name) {
  if (index.readings.includes(name)) return [name];
  const address = chapterOf(name) ?? chapterOf(allTopics().find(topic => topic.name === name)?.lessons?.[0]);
  if (!address) throw new Error(`The playground has no chapter called “${name.slice(0, 60)}”.`);
  return address.split("/").slice(1);
}

/** @type {import("./types.js").PageMaker} */
export async function pageOf([typed, asked]) {
  const [name, usual] = placeOf(typed || "course");
  /** @type {Part[]} */
  const parts = await loadJson(`read/${name}.json`);
  const article = make("article", { class: "prose" }, parts.map(build));
  const headings = [.../** @type {NodeListOf<HTMLElement>} */ (article.querySelectorAll("[data-anchor]"))];
  const contents = make("nav", { "aria-label": "In this chapter" }, headings.filter(heading => heading.tagName === "H3")
    .map(heading => make("a", { href: `#read/${name}/${heading.dataset.anchor}` }, heading.textContent)));
  const lessons = index.course.filter(row => row.chapter.split("/")[1] === name).map(row => row.lesson);
  // A picture that came later would push the heading out of view.
  await Promise.allSettled([...article.querySelectorAll("img")].map(image => image.decode()));
  return {
    title: headings[0]?.textContent ?? name,
    element: make("div", { class: "reader" }, contents, article),
    target: headings.find(heading => encodeURI(heading.dataset.anchor ?? "").toLowerCase() === (asked ?? usual)),
    tab: "Read",
    lessons,
    isOf: topic => topic.name === name || topic.lessons?.some(lesson => lessons.includes(lesson)),
  };
}
