// The page in a report that plays an application's failure: the stage, the trace and the source line.
import { calm, make, say } from "../base/dom.js";
import { AkkaCluster } from "../run/akka-cluster.js";
import { AkkaStory } from "../run/akka-story.js";
import { listenToKeys } from "../run/page.js";
import { RunTransport } from "../run/transport.js";
import { viewOf } from "../stage/view.js";
import { FailedRun } from "./failed-run.js";
import { sourceOf, traceOf } from "./trace.js";

const FLIGHT_MS = 900;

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

/** @param {import("./failed-run.js").Action} action The middle of its actor on the stage, or else of its node. */
function placeOf({ node, actor }) {
  const card = document.querySelector(`.node[data-node="${CSS.escape(node)}"]`);
  const box = ([...card?.querySelectorAll(".held b") ?? []].find(name => name.textContent === actor) ?? card)?.getBoundingClientRect();
  return box && `calc(${box.x + box.width / 2}px - 50%) calc(${box.y + box.height / 2}px - 50%)`;
}

/** @param {import("./failed-run.js").Action} [action] If it receives a message, that travels from its sender. */
function showFlight(action) {
  if (!action?.sending || calm.matches) return;
  const [from, to] = [action.sending, action].map(placeOf);
  if (!from || !to) return;
  const pill = document.body.appendChild(make("span", { class: "travelling" }, action.sending.text));
  pill.animate({ translate: [from, to] }, { duration: FLIGHT_MS, easing: "ease" }).onfinish = () => pill.remove();
}

/** @type {{frames: import("./failed-run.js").Frame[], rows: import("./failed-run.js").Row[], files: import("./trace.js").SourceFile[]}} */
const { frames, rows, files } = readData();
const run = new FailedRun(frames, rows);
const hasCluster = frames[0].akka?.nodes.some(node => node.view);
const brokenLinks = make("p", { class: "bad" });

document.body.append(make("main", {},
  new RunTransport(run),
  make("div", { class: "cluster panel" }, make("div", { class: "stack" }, new AkkaCluster(run), brokenLinks), hasCluster && new AkkaStory(run)),
  traceOf(run), sourceOf(run, files)));
run.frames.add(frame => {
  const links = viewOf(frame, undefined).cuts.map(link => link.replace(">", " → "));
  say(brokenLinks, links.length > 0 ? `Links that are down: ${links.join(", ")}` : "");
  if (run.moment.isOfRow) showFlight(rows[run.moment.row].action);
});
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
