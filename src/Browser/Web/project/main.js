// The page of lab play PATH: the player, on the user's own project.
import { openSheet } from "../base/dialogs.js";
import { button, make, say } from "../base/dom.js";
import { executeInLab } from "../live/connection.js";
import { openSpecOf } from "../live/saving.js";
import { viewWithAkka } from "../run/akka-view.js";
import { headerOf, helpButton, listenToKeys, PageNotice } from "../run/page.js";
import { Player } from "../run/player.js";
import { RequestPanel } from "../run/request-panel.js";
import { ProjectBanner } from "./banner.js";
import { ProjectBackend } from "./project-backend.js";
import { SourcePanel } from "./source-panel.js";

const HELP = [
  "Your project runs on the simulated machine: its threads, clock and network belong to the lab, so the same steps give the same run.",
  "Send a request, and follow it with Next message. Click an actor for its fields, or a message between nodes to hold or drop it.",
  "Show the cluster, and click a node to kill it. Go back with the slider: whatever you do there begins a branch.",
  "Save a file in your editor, and the same requests and faults run on the new build.",
];

class ProjectPlayer extends Player {
  /** @param {ProjectBackend} backend */
  constructor(backend) {
    const view = viewWithAkka(backend);
    const title = make("b");
    const ending = make("p", { class: "ending" });
    const find = button("Find a bug", () => backend.begin({ do: "find-bug" }), { class: "primary" });
    const notes = button("What the lab has changed", () => openSheet("What the lab has changed",
      make("ul", { class: "stack" }, backend.status?.notes.map(note => make("li", {}, note)))));
    const runTools = [
      button("Find a bug from this moment", () => backend.begin({ do: "find-bug", fromHere: true })),
      button("Start afresh", () => backend.begin({ do: "start-afresh" })), ...view.cluster.rarerActions,
    ];
    const controls = { title, button: find, tools: [notes], runTools, help: [helpButton(...HELP)], hints: [] };
    super({ name: "akka", backend, view, controls, needsColumn: () => false });
    this.backend = backend;

    const keep = button("Keep as a test", () => backend.begin({ do: "keep" }), { title: "Writes the project's description" });
    const requests = new RequestPanel(backend, keep);
    view.cluster.actions.prepend(view.actorsBar?.steps ?? "");
    view.cluster.actions.append(requests.opener, this.consoleOpener);
    view.about.after(view.actorsBar?.views ?? "");
    view.verdict.append(ending);
    view.state.hidden = true;
    view.extras.append(requests, new SourcePanel(backend));
    this.setPhase("loading");

    backend.frames.add(({ about, play }) => {
      if (about) say(view.about, about.summary);
      say(ending, play?.ending);
      ending.classList.toggle("bad", play?.exitCode !== 0);
    });
    backend.statuses.add(status => {
      say(title, status.name);
      requests.show(status.forms);
      keep.hidden = !status.canKeep;
      document.title = `${status.name} · ActorLab`;
      notes.hidden = status.notes.length === 0;
      find.disabled = status.run === 0 || Boolean(status.work);
    });
  }

  saveSpec() {
    this.backend.pause();
    openSpecOf(executeInLab);
  }
}

customElements.define("run-player", ProjectPlayer);

const notice = new PageNotice();
const project = new ProjectBackend(notice);
const player = new ProjectPlayer(project);
document.body.append(headerOf(undefined, player.bar), notice, new ProjectBanner(project), make("main", {}, player));
listenToKeys();
// A link that is pasted into this tab changes only the fragment.
addEventListener("hashchange", () => location.reload());
project.follow();
