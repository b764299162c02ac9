// <akka-player> is Akka.Cluster in the browser: one run, its settings, and a comparison with other settings.
import { openSheet } from "../base/dialogs.js";
import { button, make, put, say } from "../base/dom.js";
import { messageOf } from "../base/words.js";
import { promptOf } from "../run/console.js";
import { helpButton, PageNotice } from "../run/page.js";
import { RunTransport } from "../run/transport.js";
import { RunView } from "../run/view.js";
import { AkkaBackend } from "./akka-backend.js";
import { openAkkaComparison } from "./akka-comparison.js";
import { openQuestions } from "./akka-questions.js";
import { AkkaSettings } from "./akka-settings.js";
import { branchesOf } from "./branches.js";
import { linkField } from "./share.js";

/** @typedef {import("./types.js").Saved} Saved */

const HOW = "Click a node or a shard. Drag a line between nodes to partition them.";
const HELP = [
  "Each box is a node with its own actor system. Click a node to stop, pause or starve it. Drag a line between nodes to partition them.",
  "A box shows what its node believes. ✓ marks the members that have seen the newest gossip. The moving dots are heartbeats. "
    + "Phi rates the silence since the last one: past the mark on its bar, that member is unreachable.",
  "Akka waits a lot. “Next event” hurries through a wait. Drag the slider back and do something else: that begins a branch.",
];
const DIFFERENCES = [
  "Time is virtual, and work takes none of it. A node starts at once, and is never slow unless you starve it.",
  "All nodes share one thread, so settings of dispatchers have no effect. They also share static fields.",
  "Packets go through memory in about a millisecond, with no TCP, TLS or DNS. A partition drops them, as the lab does on processes.",
  "The journal is in the page's memory, and all nodes always reach it. On processes it is Akka.Persistence.Sql.",
];

export class AkkaPlayer extends HTMLElement {
  bar = make("div", { class: "bar" });
  #ending = make("p", { class: "bad ending" });
  #question = make("div", { class: "question" });
  #progress = make("p", { class: "progress", role: "status" });
  /** @type {Saved | undefined} The run of a link whose settings the reader has yet to accept. */
  #waiting;
  #view;
  #settings;

  /** @param {PageNotice} [notice] */
  constructor(notice = new PageNotice()) {
    super();
    const backend = new AkkaBackend(notice);
    const transport = new RunTransport(backend);
    this.backend = backend;
    this.#view = new RunView(backend);
    this.#settings = new AkkaSettings(backend, {
      run: (setup, keepsFaults) => this.#rerun(setup, keepsFaults),
      compare: setup => backend.saved && openAkkaComparison(backend.saved, setup),
    });
    put(this.bar, make("div", { class: "buttons" }, make("b", {}, "Akka.Cluster"), button("What is real here?", () => this.#explain())),
      make("div", { class: "buttons" }, button("Questions", openQuestions, { "aria-keyshortcuts": "q" }), this.#settings.opener,
        button("Share", () => this.#share(), { "aria-keyshortcuts": "l" }), helpButton(...HELP)));
    transport.steps.append(button("Next event", () => this.#hurry(), { "aria-keyshortcuts": "n" }));
    this.#view.about.after(this.#question);
    this.#view.verdict.append(this.#ending);
    this.#view.console.head.append(promptOf(backend));
    this.#view.centre.append(make("p", { class: "hint" }, HOW), transport, branchesOf(backend, { canCompare: false }));
    this.#view.extras.append(this.#settings);
    this.append(this.bar, this.#view, this.#progress);
    backend.onProgress = text => say(this.#progress, text);
    backend.busy.add(isBusy => { this.ariaBusy = String(isBusy); });
    backend.frames.add(frame => this.#show(frame));
  }

  /** Leaves the open run. */
  reset() {
    this.backend.close();
    this.#waiting = undefined;
  }

  /** @type {(link: import("./types.js").Link, visit?: {isTrusted?: boolean}) => Promise<boolean>} */
  async open({ saved, question }, { isTrusted } = {}) {
    if (!saved) return false;
    // Settings can name types, so those of a stranger are read first.
    const mustBeRead = saved.setup.hocon !== undefined && !isTrusted;
    this.#setPhase(mustBeRead ? "editing" : "loading");
    this.#settings.begin(saved.setup, mustBeRead);
    put(this.#question, question && make("details", { open: "" }, make("summary", {}, question.title), question.answer));
    this.#view.about.hidden = this.#question.hasChildNodes();
    if (mustBeRead) {
      this.#waiting = saved;
      this.backend.notice.tell("This link carries settings. Read them: they run only when you press Run.");
      return true;
    }
    return await this.#run(saved);
  }

  /** @param {Saved} saved A new run plays at once. Nothing can be seen of it before its nodes have started. */
  async #run(saved) {
    if (!await this.backend.open(saved)) return false;
    if (!saved.branches && await this.backend.tryTo({ do: "next" })) this.backend.playback.play();
    return true;
  }

  /** @param {"loading" | "editing" | "running"} phase */
  #setPhase(phase) {
    this.className = phase;
    for (const part of [this.#view.side, this.#view.centre]) part.hidden = phase !== "running";
  }

  /** @param {import("../run/backend.js").Frame} frame */
  #show({ about, play }) {
    say(this.#ending, play?.ending);
    if (!about) return;
    this.#setPhase("running");
    this.#view.console.clear();
    say(this.#view.about, about.summary);
  }

  /** @type {(setup: import("./types.js").Setup, keepsFaults: boolean) => Promise<boolean>} */
  async #rerun(setup, keepsFaults) {
    const saved = { ...keepsFaults && (this.#waiting ?? this.backend.saved), setup };
    this.backend.notice.tell();
    this.backend.pause();
    if (!await this.#run(saved)) return false;
    this.#waiting = undefined;
    put(this.#question);
    return true;
  }

  #hurry() {
    const newestEvent = () => Math.max(0, ...this.backend.frame?.akka?.events.map(event => event.number) ?? []);
    const before = newestEvent();
    const limit = (this.backend.frame?.now ?? 0) + 60e6;
    this.backend.playback.hurry(frame => newestEvent() !== before || frame.now >= limit);
  }

  #explain() {
    openSheet("What is real here?",
      make("p", {}, `This page runs the published assemblies of ${this.backend.about?.paper ?? "Akka.NET"}, unchanged: remoting, gossip, `
        + "the failure detector, the resolver, singletons, sharding and persistence. The stage only reads their state."),
      make("h3", {}, "What differs from processes"), DIFFERENCES.map(text => make("p", {}, text)),
      make("p", {}, make("code", {}, "lab up --run akka"), " starts the same application on real processes."));
  }

  async #share() {
    this.backend.pause();
    const body = make("div", { class: "stack" }, "Making the link…");
    openSheet("Share this run", body);
    try {
      const { traceHash } = await this.backend.report();
      const saved = /** @type {Saved} */ (this.backend.saved);
      const { forLink: hocon } = await this.backend.examine(saved.setup.hocon);
      put(body, make("p", {}, "The link holds the settings and the commands of all branches. No server keeps any of it."),
        await linkField({ saved: { ...saved, setup: { ...saved.setup, hocon } } }),
        make("p", { class: "hint" }, "Every browser takes the same steps. Their trace hash at this moment: ", make("code", {}, traceHash)),
        hocon && [make("p", {}, "Of your HOCON, it has only the keys that take effect here, with secrets masked:"), make("pre", {}, hocon)]);
    } catch (error) {
      put(body, make("p", { class: "bad" }, messageOf(error)));
    }
  }
}

customElements.define("akka-player", AkkaPlayer);
