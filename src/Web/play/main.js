// The playground's page. It opens what the address names: the front page, a lesson or a run.
import { make, put } from "../base/dom.js";
import { headerOf, listenToKeys } from "../run/page.js";
import { AkkaPlayer } from "./akka-player.js";
import { LessonDetour } from "./detour.js";
import { listenForFiles, readRun } from "./files.js";
import { gallery } from "./gallery.js";
import { RunHistory } from "./history.js";
import { openLesson } from "./lesson.js";
import { readLink } from "./links.js";
import { RunPlayer } from "./player.js";
import { AKKA, loadIndex } from "./site.js";

const TITLE = "ActorLab playground";
const LESSON = "#lesson/";

/** @param {string} text */
const hashOf = text => [...text].reduce((hash, letter) => (Math.imul(hash, 31) + letter.charCodeAt(0)) | 0, 0).toString(36);

function closeDialogs() {
  for (const dialog of document.querySelectorAll("dialog")) dialog.close();
}

class Playground {
  #player = new RunPlayer();
  #akka = new AkkaPlayer(this.#player.notice);
  #front = make("div", { class: "gallery" });
  #lesson = make("div", { class: "classroom stack" });
  #detour = new LessonDetour(this.#player.backend);
  #history = new RunHistory(this.#player.backend, this.#akka.backend);
  #isEmbedded = new URLSearchParams(location.search).has("embed");
  #leaving = new AbortController();

  async start() {
    const { bar, notice, backend } = this.#player;
    this.#show(undefined);
    document.body.classList.toggle("embedded", this.#isEmbedded);
    document.body.append(headerOf("#", bar), notice, this.#detour, make("main", {}, this.#front, this.#lesson, this.#player));
    try {
      await loadIndex();
    } catch (error) {
      return notice.tell(error);
    }
    backend.frames.add(({ about }) => {
      if (about) document.title = `${backend.saved?.setup.name} · ${TITLE}`;
    });
    listenToKeys();
    listenForFiles(file => this.#openFile(file));
    addEventListener("hashchange", () => this.#visit());
    this.#visit();
  }

  /** @param {HTMLElement | undefined} screen */
  #show(screen) {
    for (const part of [this.#front, this.#lesson, this.#player, this.#akka]) part.hidden = part !== screen;
    const [player, other] = screen === this.#akka ? [this.#akka, this.#player] : [this.#player, this.#akka];
    other.replaceWith(player);
    other.bar.replaceWith(player.bar);
    player.bar.hidden = player.hidden;
    if (screen === this.#front || screen === this.#player) this.#player.warmUp();
    if (screen !== this.#front) return;
    document.title = TITLE;
    if (!screen.hasChildNodes()) put(screen, gallery());
  }

  /** @param {import("./types.js").Link} [dropped] A file's run, which has no address. */
  async #visit(dropped) {
    const { hash } = location;
    const kept = this.#history.enter();
    this.#leaving.abort();
    this.#leaving = new AbortController();
    const left = this.#leaving.signal;
    closeDialogs();
    this.#player.reset();
    this.#akka.reset();
    this.#detour.show(history.state.lesson);
    try {
      if (hash.toLowerCase().startsWith(LESSON)) {
        this.#show(this.#lesson);
        return await openLesson(this.#lesson, hash.slice(LESSON.length), left);
      }
      if (hash.length > 1) {
        const link = dropped ?? (kept && hash === "#file" ? {} : await readLink(hash.slice(1)));
        if (left.aborted || await this.#openRun({ ...link, ...kept }, Boolean(kept))) return;
      }
    } catch (error) {
      if (!left.aborted) this.#player.notice.tell(error);
    }
    if (!left.aborted) this.#show(this.#front);
  }

  /** @type {(link: import("./types.js").Link, resumes: boolean) => Promise<boolean>} */
  #openRun(link, resumes) {
    const isShared = link.saved && /^#(\d+|figure)\//i.test(location.hash);
    if (link.saved?.setup.name === AKKA && !link.folder) {
      this.#show(this.#akka);
      document.title = `Akka.Cluster · ${TITLE}`;
      return this.#akka.open(isShared ? { saved: link.saved } : link, { isTrusted: resumes || !isShared || !this.#detour.hidden });
    }
    const showsFigure = isShared || this.#isEmbedded ? !link.hidesFigure : undefined;
    this.#show(this.#player);
    return this.#player.open(link, { codeKey: link.edits && hashOf(location.hash), resumes, showsFigure });
  }

  /** @param {File} file */
  async #openFile(file) {
    const { backend, notice } = this.#player;
    closeDialogs();
    backend.pause();
    notice.tell("Reading the file…");
    try {
      const saved = await readRun(file);
      history.pushState(null, "", "#file");
      this.#visit({ saved });
    } catch (error) {
      notice.tell(error);
    }
  }
}

new Playground().start();
