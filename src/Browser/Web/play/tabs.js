// <topic-tabs> names the open topic in the header, and leads to its lesson, run, code and chapter.
import { make, put } from "../base/dom.js";
import { AKKA, index } from "./site.js";
import { allTopics, chapterOf, labelOf, puzzlesOf } from "./topics.js";

export class TopicTabs extends HTMLElement {
  /** @type {import("./types.js").Topic | undefined} */
  #topic;
  /** The lesson that was open last. A topic may have several. */
  lesson = "";

  constructor() {
    super();
    this.role = "navigation";
    this.ariaLabel = "Topic";
    this.hidden = true;
  }

  /**
   * @param {"Learn" | "Explore" | "Read"} current
   * @param {import("./topics.js").TopicTest[]} tests Topics share lessons and runs, so the open topic stays if it fits as well as any.
   * @param {HTMLElement} [codeOpener] An open run shows its code beside it, and keeps its steps.
   */
  show(current, tests, codeOpener) {
    const candidates = this.#topic ? [this.#topic, ...allTopics()] : allTopics();
    const topic = tests.map(test => candidates.find(test)).find(Boolean);
    const lesson = topic?.lessons?.includes(this.lesson) ? this.lesson : topic?.lessons?.[0];
    /** @type {(label: string, href: unknown) => unknown} */
    const tab = (label, href) => href && make("a", { href, "aria-current": label === current && "page" }, label);
    this.#topic = topic;
    this.hidden = !topic && !codeOpener;
    // A lesson on programs has its own code and runs, which are not those of its topic.
    if (current === "Learn" && lesson && index.lessons.find(known => known.name === lesson)?.runsPrograms) {
      return put(this, make("b", {}, labelOf(lesson)), tab("Learn", `#lesson/${lesson}`), tab("Read", chapterOf(lesson)));
    }
    put(this, !topic ? codeOpener : [
      topic.name === AKKA && current === "Explore" ? undefined : make("b", {}, topic.title),
      tab("Learn", lesson ? `#lesson/${lesson}` : puzzlesOf(topic).length > 0 && `#puzzles/${topic.name}`),
      tab("Explore", `#${topic.opens}`),
      codeOpener ?? tab("Code", `#code/${topic.opens}`),
      tab("As actors", topic.actors && `#${AKKA}/${topic.actors}`),
      tab("Read", chapterOf(lesson)),
    ]);
  }
}

customElements.define("topic-tabs", TopicTabs);
