// The page in a report that plays an application's failure: the stage, the trace and the source line.
import { button, calm, make, say } from "../base/dom.js";
import { AkkaCluster } from "../run/akka-cluster.js";
import { AkkaStory } from "../run/akka-story.js";
import { listenToKeys } from "../run/page.js";
import { RunTransport } from "../run/transport.js";
import { viewOf } from "../stage/view.js";
import { actorsOf } from "./actors.js";
import { FailedRun } from "./failed-run.js";
import { sourceOf, traceOf } from "./trace.js";

/** Undoes PackedJson. */
function readData() {
  const items = JSON.parse(document.getElementById("data")?.textContent ?? "");
  for (const item of items) {
    for (const [key, value] of Object.entries(item)) {
      if (Array.isArray(value)) item[key] = items[value[0]];
    }
  }
  return items.at(-1);
}

/**
 * @type {{frames: import("./failed-run.js").Frame[], rows: import("./failed-run.js").Row[], files: import("./trace.js").SourceFile[],
 *   opensOnActors: boolean}}
 */
const { frames, rows, files, opensOnActors } = readData();
const run = new FailedRun(frames, rows);
const hasCluster = frames[0].akka?.nodes.some(node => node.view);
const brokenLinks = make("p", { class: "bad" });
const actors = actorsOf(run);
const cluster = make("div", { class: "stack" }, new AkkaCluster(run));
const firstAction = rows.findIndex(row => row.scene?.acting);
/** @type {boolean | undefined} Undefined until the reader chooses a view. */
let wantsActors;
const otherView = button("", () => {
  wantsActors = Boolean(actors.hidden);
  showView();
}, { hidden: firstAction < 0 || (opensOnActors && !hasCluster) });

/** Until the first actor acts, a cluster has more to show. */
function showView() {
  const isOfActors = wantsActors ?? (opensOnActors && (!hasCluster || run.moment.row >= firstAction));
  actors.hidden = !isOfActors;
  cluster.hidden = isOfActors;
  say(otherView, isOfActors ? "Show the cluster" : "Show the actors");
}

document.body.append(make("main", {},
  new RunTransport(run),
  make("div", { class: "cluster panel" },
    make("div", { class: "stack" }, actors, cluster, make("div", { class: "head" }, brokenLinks, otherView)),
    hasCluster && new AkkaStory(run)),
  traceOf(run), sourceOf(run, files)));
run.frames.add(frame => {
  const links = viewOf(frame, undefined).cuts.map(link => link.replace(">", " → "));
  say(brokenLinks, links.length > 0 ? `Links that are down: ${links.join(", ")}` : "");
  showView();
});
showView();
listenToKeys();

// Until its frame is in view, the page may have no size, and nobody would see it play.
new IntersectionObserver((changes, observer) => {
  if (!changes.some(change => change.intersectionRect.height > 0)) return;
  observer.disconnect();
  if (calm.matches) {
    run.showRow(rows.findIndex(row => row.isMishap || row.isMarked));
  } else {
    run.tryTo({ do: "go", to: 0 });
    run.playback.play();
  }
}, { threshold: [0, 0.05, 0.5, 1] }).observe(document.body);
