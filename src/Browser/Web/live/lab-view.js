// The view of a run, with all that a running lab adds to it.
import { button, make, onEvent, say, update } from "../base/dom.js";
import { viewWithAkka } from "../run/akka-view.js";
import { openCommands } from "../run/command-sheet.js";
import { elementsOf } from "../run/output.js";
import { helpButton } from "../run/page.js";
import { LabTime } from "./lab-time.js";
import { LabUsers } from "./lab-users.js";
import { LabLesson } from "./lesson.js";
import { planButton, scriptButton, specButton } from "./saving.js";
import { confirmFreshStart, openFaults, openMutants, openScenarios } from "./sheets.js";

/** @typedef {import("./lab-backend.js").LabBackend} Lab */

const HELP = [
  "Each shape is an actor, and each node a real process. Start the load, kill a node, drag a line between nodes, and watch the verdict.",
  "The keys 1 to 9 open the menu of a node. Tab and Enter reach an actor or a message.",
];

/** @param {Lab} lab */
function hintOf({ frame, scenario, offers, traffic }) {
  const timers = frame?.isProgram ? " Only messages wait: the programs' own timers cannot be slowed." : "";
  if (scenario?.time) return `Click a message to ${offers.onlyWatches ? "read" : "read, deliver, drop or duplicate"} it.${timers}`;
  if (frame?.akka?.actors) return frame.akka.actors.trail ? "" : "Click a message to follow its request, or an actor to read its fields.";
  if (frame?.isApplication) return offers.onlyWatches ? "" : "Click a node or a shard. Drag a line between nodes to partition them.";
  const how = offers.onlyWatches ? "" : "Click an actor. Drag a line between nodes to partition them.";
  return `${how} ${scenario?.traits?.messages.length === 0 ? "Akka's own messages are not drawn." : traffic.sentence}${timers}`;
}

/** @type {(lab: Lab, view: import("../run/view.js").RunView, lesson: LabLesson) => HTMLElement} */
function barOf(lab, view, lesson) {
  const tabs = make("nav", { "class": "buttons", "aria-label": "Running scenarios" });
  const forRoles = make("div", { class: "buttons" },
    button("Scenarios", () => openScenarios(lab), { "aria-keyshortcuts": "s" }),
    button("Break a mutant", () => openMutants(lab), { "aria-keyshortcuts": "m" }));
  const actions = make("div", { class: "buttons" }, lesson.opener, forRoles,
    button("Faults", () => openFaults(lab), { "aria-keyshortcuts": "f" }),
    button("Commands", () => openCommands(lab), { "aria-keyshortcuts": "c" }), specButton(lab));
  const layer = button("Akka.Cluster", () => {
    lab.showsAkka = !lab.showsAkka;
    layer.ariaPressed = String(lab.showsAkka);
  }, { "aria-pressed": "false", "title": "Show the members, gossip and heartbeats under the algorithm" });
  const watching = make("span", { class: "hint" }, "This link only watches.");
  const bar = make("div", { class: "bar", hidden: "" }, tabs,
    make("div", { class: "buttons" }, watching, actions, layer, view.state.opener, view.diagramOpener, helpButton(...HELP)));
  lab.frames.add(({ scenarios, isApplication, isProgram }) => {
    const names = scenarios.map(scenario => scenario.name);
    update(tabs, names, () => names.map(name => button(name, () => lab.choose(name))));
    for (const tab of tabs.children) tab.ariaCurrent = String(tab.textContent === lab.scenario?.name);
    bar.hidden = false;
    bar.inert = !lab.isConnected;
    forRoles.hidden = Boolean(isApplication || isProgram);
    layer.hidden = forRoles.hidden;
    actions.hidden = Boolean(lab.offers.onlyWatches);
    watching.hidden = !actions.hidden;
  });
  return bar;
}

/** @param {Lab} lab */
export function labViewOf(lab) {
  const view = viewWithAkka(lab);
  const lesson = new LabLesson(lab);
  const hint = make("p", { class: "hint" });
  const news = make("div", { "class": "news panel scroll", "tabindex": 0, "role": "group", "aria-label": "News" });
  view.hidden = true;
  view.side.prepend(lesson);
  view.console.before(new LabUsers(lab));
  view.console.head.append(scriptButton(lab), planButton(lab));
  view.centre.append(hint, new LabTime(lab));
  view.extras.append(news);
  onEvent(view, "restart", () => confirmFreshStart(lab));
  lab.frames.add(({ experiment }) => {
    view.hidden = false;
    view.centre.inert = !lab.isConnected;
    say(view.about, lab.scenario?.summary ?? "No scenario is running. Start one under Scenarios.");
    say(hint, hintOf(lab));
    news.hidden = experiment.length === 0;
    update(news, experiment, () => experiment.map(elementsOf));
  });
  return { view, bar: barOf(lab, view, lesson) };
}
