// Shows each frame with the live page's own modules.
import "./backend.js";
import "./console.js";
import { showCluster } from "../live/cluster.js";
import { make, put, say, update } from "../live/dom.js";
import { part } from "../live/held.js";
import { lab } from "../live/lab.js";
import { showSteps } from "../live/steps.js";
import { showVerdict } from "../live/verdict.js";
import { onFrame } from "./session.js";

const line = /** @type {HTMLInputElement} */ (part("line"));

/**
 * @param {import("./types.js").About} about
 * @param {import("./types.js").Frame} frame
 */
function showAbout(about, { play, scenarios: [{ name }] }) {
  const isSteered = Boolean(play.saved.setup.steered);
  const examples = about.palettes.flatMap(palette => palette.commands.map(command => command.example));
  Object.assign(lab, { offers: { scenarios: [{ name, firstCommand: examples[0] }] } });
  document.title = `${play.saved.setup.name} · ActorLab playground`;
  document.body.classList.toggle("steered", isSteered);
  document.body.classList.toggle("model", !about.hasRoles);
  put(part("about"), about.givesUp && make("b", { class: "bad" }, "Wrong on purpose. It ignores this rule: "), about.givesUp ?? about.summary);
  part("about").title = about.paper;
  say(part("how"), !about.hasRoles ? "" : isSteered
    ? "Nothing happens until you choose it. Click a message or an actor, or choose from the list."
    : "Click an actor or a message. Drag a line between nodes to partition them.");
  put(part("examples"), examples.map(value => make("option", { value })));
  line.placeholder = examples[0];
  part("variables").hidden = about.hasRoles;
}

onFrame(frame => {
  const { variables } = frame.play;
  const { time } = frame.scenarios[0];
  if (frame.about) showAbout(frame.about, frame);
  if (time) showCluster(time);
  showSteps();
  showVerdict(true);
  update(part("variables"), variables, () => variables.map(({ name, value, hasChanged }) =>
    make("div", { class: hasChanged && "changed" }, make("span", { class: "dim" }, name), make("b", {}, value))));
});
