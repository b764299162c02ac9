// The playground's page. It opens what the address names: the front page, a lesson, a run or a page to read.
// What a first run does not need is loaded on demand.
import { fill, make, put } from "../base/dom.js";
import { headerOf, listenToKeys, PageNotice } from "../run/page.js";
import { AlgorithmSubject } from "./algorithm-subject.js";
import { LessonDetour } from "./detour.js";
import { areSettings, lessonFileIn, listenForFiles, readRun, runFileIn } from "./files.js";
import { CATALOGUE, Gallery } from "./gallery.js";
import { markEntry, RunHistory } from "./history.js";
import { freeName, linkOfDropped } from "./kept-code.js";
import { bringBack } from "./kept-work.js";
import { addressOf, readLink } from "./links.js";
import { RunPlayer } from "./player.js";
import { AKKA, loadIndex, puzzleOf } from "./site.js";
import { TopicTabs } from "./tabs.js";
import { hashOf, testsForRun } from "./topics.js";
import { workControls } from "./work-button.js";

/** @typedef {import("./kept-work.js").Version} Version */
/** @typedef {import("./classroom.js").LessonVisit} LessonVisit */

const TITLE = "ActorLab playground";

/** By the first part of their addresses. */
const PAGES = new Map([
  ["read", () => import("./reader.js")],
  ["puzzles", () => import("./puzzle-list.js")],
  ["compare", () => import("./compare.js")],
]);

function closeDialogs() {
  for (const dialog of document.querySelectorAll("dialog")) dialog.close();
}

/** In another page's iframe, a link to a tab of its own takes the place of the site's navigation. */
function enterFrame() {
  const leave = make("a", { "class": "unframe", "href": "./", "target": "_blank", "aria-label": "Open in a tab of its own" }, "Open in a tab ↗");
  for (const type of ["focus", "pointerdown"]) leave.addEventListener(type, () => { leave.href = `./${location.hash}`; });
  document.body.classList.add("framed");
  queueMicrotask(() => document.querySelector("body > header h1")?.after(leave));
}

/** @param {string} key A presenter's clicker sends the keys of pages, or else arrows. */
function targetOfClicker(key) {
  const isForward = key === "PageDown" || (key === "ArrowRight" && document.body.classList.contains("projected"));
  const selector = isForward ? ".lesson .steer .forward" : key === "PageUp" && ".lesson .steer [aria-keyshortcuts=ArrowLeft]";
  return selector ? /** @type {HTMLElement | null} */ (document.querySelector(selector)) : null;
}

class Playground {
  #notice = new PageNotice();
  #algorithms = new AlgorithmSubject(this.#notice);
  #player = new RunPlayer(this.#algorithms);
  /** @type {RunPlayer | undefined} A second player, whose subject is loaded on demand. */
  #akka;
  #tabs = new TopicTabs();
  #front = new Gallery();
  #page = make("div", { "class": "document", "data-empty": "Loading…" });
  #lesson = make("div", { class: "classroom stack" });
  #detour = new LessonDetour();
  #history = new RunHistory(() => this.#algorithms.leftRuns);
  #isEmbedded = new URLSearchParams(location.search).has("embed");
  #leaving = new AbortController();

  async start() {
    const { bar, backend } = this.#player;
    const notice = this.#notice;
    this.#show(undefined);
    document.body.classList.toggle("embedded", this.#isEmbedded);
    if (new URLSearchParams(location.search).has("framed")) enterFrame();
    const { opener, warning } = workControls(() => this.#openWork().catch(error => notice.tell(error)));
    document.body.append(headerOf("#", this.#tabs, bar, opener), warning, notice, this.#detour,
      make("main", {}, this.#front, this.#page, this.#lesson, this.#player));
    this.#history.watch(backend);
    try {
      await loadIndex();
    } catch (error) {
      return notice.tell(error);
    }
    backend.frames.add(({ about }) => {
      if (about) document.title = `${backend.saved?.setup.name} · ${TITLE}`;
    });
    // A page is built only after the browser has tried to restore its place, so the place is kept when a link is followed.
    this.#page.addEventListener("click", () => history.replaceState({ ...history.state, scrollY }, ""));
    listenToKeys(targetOfClicker);
    listenForFiles(items => this.#openFiles(items));
    addEventListener("hashchange", () => this.#visit());
    this.#visit();
  }

  /** @param {HTMLElement | undefined} screen */
  #show(screen) {
    for (const part of [this.#front, this.#page, this.#lesson, this.#player, this.#akka]) part?.toggleAttribute("hidden", part !== screen);
    const [player, other] = this.#akka && screen === this.#akka ? [this.#akka, this.#player] : [this.#player, this.#akka];
    put(this.#page);
    this.#tabs.hidden = true;
    other?.replaceWith(player);
    other?.bar.replaceWith(player.bar);
    player.bar.hidden = player.hidden;
    if (screen === this.#front || screen === this.#player) this.#algorithms.warmUp();
    if (screen !== this.#front) return;
    document.title = TITLE;
    this.#front.show(location.hash === `#${CATALOGUE}`);
  }

  async #openWork() {
    const { openWork } = await import("./work-sheet.js");
    const player = [this.#player, this.#akka].find(one => one && !one.hidden);
    player?.backend.pause();
    openWork({
      isHere: ({ kind, name }) => name === (kind === "code" ? player?.code.work?.name : location.hash),
      open: (version, address) => {
        // Code and Settings open beside the run that is here. Another run gets an entry of its own, so that Back returns to this one.
        if (version.kind === "run" || address !== location.hash) history.pushState(null, "", address);
        this.#visit({ version });
      },
    });
  }

  /** @param {{dropped?: import("./types.js").Link, version?: Version}} brought From files or from the kept work, not from the address. */
  async #visit({ dropped, version } = {}) {
    const { hash } = location;
    const [kind, ...parts] = hash.slice(1).toLowerCase().split("/");
    const arrival = version ? "version" : this.#front.hidden ? undefined : "front";
    this.#history.leave();
    markEntry();
    if (version) bringBack(version);
    const kept = this.#history.enter();
    this.#leaving.abort();
    this.#leaving = new AbortController();
    const left = this.#leaving.signal;
    closeDialogs();
    this.#player.reset();
    this.#akka?.reset();
    this.#detour.show(history.state.lesson);
    try {
      if (kind === "lesson") return await this.#openLesson(parts, { left, arrival });
      const loadPage = PAGES.get(kind);
      if (loadPage) {
        this.#show(this.#page);
        const page = await (await loadPage()).pageOf(parts, left);
        if (!left.aborted) this.#showPage(page);
        return;
      }
      if (hash.length > 1 && hash !== `#${CATALOGUE}`) {
        const link = dropped ?? (kept && hash === "#file" ? {} : await readLink(hash.slice(1)));
        if (link.lesson) return await this.#openOwnLesson(link.lesson, { left, arrival });
        if (await this.#openPuzzle(link, { left, arrival })) return;
        const showsCode = version?.kind === "code" || link.showsCode;
        if (left.aborted || await this.#openRun({ ...link, saved: kept?.saved ?? link.saved, showsCode }, { kept, version, left })) return;
      }
    } catch (error) {
      if (!left.aborted) this.#notice.tell(error);
    }
    if (!left.aborted) this.#show(this.#front);
  }

  /** @type {(address: string[], visit: LessonVisit) => Promise<void>} */
  async #openLesson(address, visit) {
    const [name = ""] = address;
    const { openLesson } = await import("./classroom.js");
    if (visit.left.aborted) return;
    this.#show(this.#lesson);
    this.#tabs.lesson = name;
    this.#tabs.show("Learn", [topic => topic.lessons?.includes(name)]);
    await openLesson(this.#lesson, address, visit);
  }

  /** @type {(lesson: {name: string, text: string}, visit: LessonVisit) => Promise<void>} */
  async #openOwnLesson(lesson, visit) {
    const notice = this.#notice;
    notice.tell("Reading the lesson…");
    const { openOwnLesson, readOwnLesson } = await import("./classroom.js");
    const file = await readOwnLesson(lesson);
    if (visit.left.aborted) return;
    notice.tell();
    this.#show(this.#lesson);
    await openOwnLesson(this.#lesson, file, visit);
  }

  /**
   * A puzzle that has no known solution opens as a run, and so does a link that brings somebody's steps.
   * @type {(link: import("./types.js").Link, visit: LessonVisit) => Promise<boolean>}
   */
  async #openPuzzle(link, visit) {
    const puzzle = await puzzleOf(link.puzzle);
    if (!puzzle?.solution || link.edits || link.saved?.branches?.some(moves => moves.length > 1)) return false;
    const { openPuzzle } = await import("./classroom.js");
    if (visit.left.aborted) return true;
    this.#show(this.#lesson);
    this.#tabs.show("Learn", testsForRun(puzzle.name));
    await openPuzzle(this.#lesson, puzzle, visit);
    return true;
  }

  /** @type {(page: import("./types.js").Page) => void} */
  #showPage({ title, element, target, tab, isOf, lessons = [] }) {
    put(this.#page, element);
    document.title = `${title} · ${TITLE}`;
    if (lessons.length > 0 && !lessons.includes(this.#tabs.lesson)) this.#tabs.lesson = lessons[0];
    if (tab && isOf) this.#tabs.show(tab, [isOf]);
    if (history.state.scrollY !== undefined) scrollTo(0, history.state.scrollY);
    else if (target) target.scrollIntoView();
    else scrollTo(0, 0);
    fill(target ?? element, { tabindex: -1 }).focus({ preventScroll: true });
  }

  /** @type {(link: import("./types.js").Link, visit: {kept?: import("./history.js").KeptRun, version?: Version, left: AbortSignal}) => Promise<boolean>} */
  async #openRun(link, { kept, version, left }) {
    const resumes = Boolean(kept);
    const tests = testsForRun(link.saved?.setup.name ?? "");
    const isShared = link.saved && /^#(\d+|figure)\//i.test(location.hash);
    if (link.folder ? ["actors", "program"].includes(link.folder.kind) : link.saved?.setup.name === AKKA) {
      const { AkkaSubject } = await import("./akka-subject.js");
      if (left.aborted) return false;
      if (!this.#akka) {
        this.#akka = new RunPlayer(new AkkaSubject(this.#notice));
        this.#history.watch(this.#akka.backend);
      }
      this.#show(this.#akka);
      this.#tabs.show("Explore", tests, this.#akka.code.opener);
      const codeKey = link.edits || (isShared && link.folder) ? hashOf(location.hash) : undefined;
      const isTrusted = resumes || !isShared || !this.#detour.hidden;
      const showsSettings = version?.kind === "settings";
      return this.#akka.open(isShared ? { ...link, question: undefined } : link, { left, isTrusted, codeKey, showsSettings });
    }
    const showsFigure = isShared || this.#isEmbedded ? !link.hidesFigure : undefined;
    this.#show(this.#player);
    this.#tabs.show("Explore", tests, this.#player.code.opener);
    return this.#player.open(link, { left, codeKey: link.edits && hashOf(location.hash), resumes, leftRuns: kept?.left, showsFigure });
  }

  /** @param {import("./files.js").Brought[]} items If they are refused, what is open stays open. */
  async #openFiles(items) {
    const { backend } = this.#player;
    const notice = this.#notice;
    const runFile = runFileIn(items);
    closeDialogs();
    backend.pause();
    notice.tell(runFile ? "Reading the file…" : "Reading the files…");
    try {
      const lessonFile = lessonFileIn(items);
      if (lessonFile) {
        const { keepOwnLesson, lessonIn, readOwnLesson } = await import("./classroom.js");
        const lesson = await lessonIn(lessonFile);
        const file = await readOwnLesson(lesson);
        history.pushState(null, "", await addressOf({ lesson }));
        keepOwnLesson(file, lesson.name);
        return this.#visit();
      }
      if (areSettings(items)) return await this.#openSettings(items);
      if (runFile) {
        const saved = await readRun(runFile);
        history.pushState(null, "", "#file");
        return this.#visit({ dropped: { saved } });
      }
      const { name, files, remarks } = await (await import("./drop.js")).readProgram(items);
      const link = linkOfDropped({ name: freeName(name), files, remarks });
      history.pushState(null, "", `#dropped/${link.drop?.name}`);
      this.#visit({ dropped: link });
    } catch (error) {
      notice.tell(error);
    }
  }

  /** @param {import("./files.js").Brought[]} items */
  async #openSettings(items) {
    const code = this.#akka?.hidden ? undefined : this.#akka?.code;
    const work = code?.work;
    if (!code || work?.codeKind !== "program") throw new Error("These are only settings. Open their program first, or drop them with it.");
    await work.load();
    const files = await (await import("./drop.js")).readSettings(items, work);
    if (work !== code.work) return;
    this.#notice.tell();
    await code.putFiles(files, "Settings dropped", Object.keys(files)[0]);
  }
}

new Playground().start();
