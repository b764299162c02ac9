// Shows each frame with the live page's own modules, and answers what those would ask a running lab.
import { lineOf, record } from "../live/actions.js";
import { showCluster } from "../live/cluster.js";
import { make, put, say, update } from "../live/dom.js";
import { part } from "../live/held.js";
import { lab, Refusal } from "../live/lab.js";
import { showState } from "../live/state.js";
import { showSteps } from "../live/steps.js";
import { showVerdict } from "../live/verdict.js";
import { askPlayer, move, onFrame, session } from "./session.js";
import { load } from "./site.js";
import { pause, timeShown } from "./transport.js";

const SECONDS_TO_DRAW = 120;
const line = /** @type {HTMLInputElement} */ (part("line"));

/**
 * @param {string} path
 * @param {{palette: string, command: string, arguments: Record<string, unknown>, line?: string}} body
 */
async function ask(path, body) {
  try {
    if (path === "diagram.html") return new Response(await load("live/diagram.html"));
    if (path.startsWith("api/diagram")) {
      pause();
      return new Response((await askPlayer({ do: "draw" }, SECONDS_TO_DRAW)).text);
    }
    const typed = body.line ?? lineOf(body.palette, body.command, body.arguments);
    if (typed.trim() === "time pause") pause();
    else await move({ do: "command", line: typed, time: timeShown() });
    return new Response('{"exit":0}\n');
  } catch (error) {
    throw new Refusal(400, /** @type {Error} */ (error).message);
  }
}

Object.assign(lab, { engine: { ask, when: () => session.frame?.play.name, isSimulated: true } });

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
  showState();
  showSteps();
  showVerdict(true);
  update(part("variables"), variables, () => variables.map(({ name, value, hasChanged }) =>
    make("div", { class: hasChanged && "changed" }, make("span", { class: "dim" }, name), make("b", {}, value))));
});

part("console").addEventListener("submit", async event => {
  event.preventDefault();
  const typed = (line.value.trim() || line.placeholder).replace(/^pbm\s+/, "");
  if (await record(typed, { line: typed })) line.value = "";
});
