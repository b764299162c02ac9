// Connects the buttons and keys, and shows each frame.
import { act, revive, savePlan, saveScript } from "./actions.js";
import { connectStage, showCluster, stage } from "./cluster.js";
import { $, button, clock, letDialogsClose, make, say, update } from "./dom.js";
import { elementsOf } from "./forms.js";
import { follow, lab, leader } from "./lab.js";
import { openCommands, openFaults, openHelp, openMutants, openNodeMenu, openScenarios } from "./menus.js";
import { openDiagram } from "./past.js";
import { showState } from "./state.js";
import { showTime } from "./time.js";
import { Traffic } from "./traffic.js";
import { setLoad, showUsers } from "./users.js";
import { showVerdict } from "./verdict.js";

let traffic = new Traffic(), trafficOf;

function showFrame(frame) {
  const names = frame.scenarios.map(one => one.name);
  lab.frame = frame;
  lab.scenario = frame.scenarios.find(one => one.name === lab.wanted) ?? frame.scenarios[0];
  document.querySelector("main").hidden = false;
  document.body.classList.toggle("application", frame.isApplication);
  document.body.classList.toggle("watching", lab.offers.onlyWatches);
  document.body.classList.toggle("program", frame.isProgram);
  for (const id of ["open-scenarios", "open-mutants"]) $(id).hidden = frame.isApplication || frame.isProgram;
  $("open-diagram").hidden = frame.isApplication;
  update($("tabs"), names, () => names.map(name => button(name, () => { sessionStorage.setItem("scenario", lab.wanted = name); showFrame(lab.frame); })));
  [...$("tabs").children].forEach((tab, i) => tab.setAttribute("aria-current", names[i] === lab.scenario.name));
  $("open-diagram").disabled = !lab.scenario;
  showConnection(null);
  $("experiment").hidden = !frame.experiment.length;
  update($("figures"), frame.experiment, () => frame.experiment.map(elementsOf));
  showState();
  showUsers();
  showTime();
  if (!$("past").open) showStage(frame, lab.scenario);
}

function showStage(frame, { name, parts = [], time, traits } = {}) {
  if (trafficOf !== name) {
    traffic = new Traffic();
    trafficOf = name;
    say($("moment"), "");
  }
  showCluster(time ?? traffic.add(parts, frame.millis));
  say($("traffic"), traffic.sentence || (traits?.messages.length === 0 ? "Akka's own messages, such as its gossip, are not drawn" : "No messages between nodes"));
  const highlight = parts.flatMap(part => part.highlights.map(({ text }) => `${clock(frame.now)} ${part.node}: ${text}`)).at(-1);
  if (highlight) say($("moment"), highlight);
}

function showConnection(trouble) {
  $("notice").hidden = !document.body.classList.toggle("offline", trouble !== null);
  say($("notice"), trouble ?? "");
  for (const id of ["tabs", "menus", "cluster", "load"]) $(id).inert = trouble !== null;
  showVerdict(trouble === null);
}

const clicks = {
  "open-scenarios": openScenarios, "open-faults": openFaults, "open-commands": openCommands, "open-mutants": openMutants,
  "open-diagram": openDiagram, "open-help": openHelp, "save-script": saveScript, "save-plan": savePlan, "revive": revive,
  "kill-leader": () => act("node", "kill", { nodes: leader().node }),
  "heal": () => act("partition", "heal"),
  "toggle-load": () => setLoad(!lab.scenario.load),
};
for (const [id, click] of Object.entries(clicks)) $(id).addEventListener("click", () => click());

$("load").addEventListener("submit", event => { event.preventDefault(); if (!lab.scenario.load) setLoad(true); });
$("rate").addEventListener("change", () => lab.scenario.load && setLoad(true));

letDialogsClose();
connectStage(address => make("code", {}, `${lab.scenario.path}/${address.split("/")[1]}`));

addEventListener("keydown", event => {
  if (event.ctrlKey || event.metaKey || event.altKey || event.repeat || document.querySelector("dialog[open], .offline, main input:focus")) return;
  if (lab.offers.onlyWatches && event.key !== "d") return;
  const node = /^[1-9]$/.test(event.key) && lab.frame.nodes[event.key - 1];
  const target = document.querySelector(`[aria-keyshortcuts="${CSS.escape(event.key)}"]:not([hidden])`);
  if (node || target) event.preventDefault();
  if (node) openNodeMenu(node.name, stage.querySelector(`.node[data-node=${node.name}]`) ?? stage);
  if (!target?.closest("[hidden]")) target?.click();
});

// A new link that is pasted into this tab changes only the fragment.
addEventListener("hashchange", () => location.reload());

follow(showFrame, showConnection);
