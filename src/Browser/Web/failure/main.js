// The page in a report that plays an application's failure: the stage, the trace and the source line.
import { calm, make, say } from "../base/dom.js";
import { AkkaCluster } from "../run/akka-cluster.js";
import { AkkaStory } from "../run/akka-story.js";
import { listenToKeys } from "../run/page.js";
import { RunTransport } from "../run/transport.js";
import { viewOf } from "../stage/view.js";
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

/** @type {import("./failed-run.js").Failure & {files: import("./trace.js").SourceFile[]}} */
const failure = readData();
const run = new FailedRun(failure);
const cluster = new AkkaCluster(run);
const caption = make("p", { class: "caption" });
const brokenLinks = make("p", { class: "bad" });

document.body.append(make("main", {},
  new RunTransport(run),
  make("div", { class: "cluster panel" },
    make("div", { class: "stack" }, make("div", { class: "head" }, cluster.bar.steps, caption, brokenLinks, cluster.bar.views), cluster),
    run.hasCluster && new AkkaStory(run)),
  traceOf(run), sourceOf(run, failure.files)));
run.frames.add(frame => {
  const links = viewOf(frame, undefined).cuts.map(link => link.replace(">", " → "));
  say(brokenLinks, links.length > 0 ? `Links that are down: ${links.join(", ")}` : "");
  say(caption, run.step?.line.text ?? "");
});
listenToKeys();

// Until its frame is in view, the page may have no size, and nobody would see it play.
new IntersectionObserver((changes, observer) => {
  if (!changes.some(change => change.intersectionRect.height > 0)) return;
  observer.disconnect();
  if (calm.matches) {
    run.showRow(run.rows.findIndex(row => row.isMishap || row.isMarked));
  } else {
    run.tryTo({ do: "go", to: 0 });
    run.playback.play();
  }
}, { threshold: [0, 0.05, 0.5, 1] }).observe(document.body);
