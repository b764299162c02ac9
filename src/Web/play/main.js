// Opens what the address names, and connects the buttons and keys.
import { act, revive } from "../live/actions.js";
import { connectStage } from "../live/cluster.js";
import { letDialogsClose, make, openSheet, put } from "../live/dom.js";
import { preferFigure } from "../live/figure.js";
import { part } from "../live/held.js";
import { leader } from "../live/lab.js";
import { openCommands } from "../live/menus.js";
import { openDiagram } from "../live/past.js";
import "./views.js";
import "./branches.js";
import "./puzzle.js";
import { checker } from "./checker.js";
import { isCodeShown, runCode, setWork, showCode } from "./code.js";
import { Stopped } from "./engine.js";
import { playExample } from "./example.js";
import { showFigurePanel, toggleFigurePanel } from "./figure-panel.js";
import { gallery } from "./gallery.js";
import { enterEntry } from "./history.js";
import { inspect } from "./inspector.js";
import { readLink } from "./links.js";
import { onFrame, open, session, useCode } from "./session.js";
import { openSettings } from "./settings.js";
import { onFileOpened, openShare } from "./share.js";
import { algorithmOf, puzzleOf, tell } from "./site.js";
import { pause, play } from "./transport.js";
import { colourByValency } from "./valency.js";
import { Work } from "./work.js";

/** @typedef {import("./types.js").Link} Link */

const main = /** @type {HTMLElement} */ (document.querySelector("main"));
const isWide = matchMedia("(min-width: 1200px)");
let hasExample = false;
let visits = 0;
let leaving = new AbortController();

/** @param {"gallery" | "lesson" | "waiting" | "run"} screen While it waits for a run, only the code can be shown. */
function showScreen(screen) {
  part("gallery").hidden = screen !== "gallery";
  main.hidden = part("menus").hidden = screen === "gallery" || screen === "lesson";
  part("what").hidden = screen !== "run";
  document.body.dataset.screen = screen;
  if (screen === "gallery" && !hasExample) {
    hasExample = true;
    playExample(part("example"), "paxos").catch(console.debug);
  }
}

/** @param {string} name Of a scenario or model. */
function folderOf(name) {
  const algorithm = algorithmOf(name);
  return algorithm ? { kind: "classic", name: algorithm.name } : { kind: "model", name };
}

/** @param {string} text */
const hashOf = text => [...text].reduce((hash, letter) => (Math.imul(hash, 31) + letter.charCodeAt(0)) | 0, 0).toString(36);

/**
 * @param {Link} link
 * @param {boolean} resumes Whether the link is what this entry of the history showed before.
 */
async function show({ saved, folder = folderOf(saved?.setup.name ?? ""), edits, puzzle, shows, valency, hidesFigure }, resumes) {
  const visit = visits;
  const work = new Work(folder, edits && hashOf(location.hash), edits);
  const needsCompiler = Boolean(edits) || folder.kind === "own" || folder.kind === "exercise";
  setWork(work, saved);
  preferFigure(shows?.[0] ?? "");
  const isShared = saved && /^#(\d+|figure)\//.test(location.hash);
  showFigurePanel(isShared || document.body.matches(".embedded") ? !hidesFigure : undefined);
  showScreen("waiting");
  put(part("done"));
  session.puzzle = await puzzleOf(puzzle);
  if (visit !== visits) return;
  const codeShown = showCode(needsCompiler || (resumes && work.isChanged) || (folder.kind === "model" && isWide.matches));
  document.body.classList.toggle("loading", !needsCompiler);
  if (needsCompiler) {
    await codeShown;
    if (edits) tell("This link carries code. Read it: it runs only when you press Run.");
    else if (!work.isChanged && folder.kind === "own" && visit === visits) await runCode();
  } else if (saved && await open(saved)) {
    if (!saved.setup.steered && !saved.branches) play();
    if (valency && saved.setup.steered) colourByValency();
  } else if (visit === visits) {
    showScreen("gallery");
  }
}

/** @param {string} name Of a lesson. */
async function learn(name) {
  leaving = new AbortController();
  const { signal } = leaving;
  showScreen("lesson");
  await (await import("./lesson.js")).openLesson(name, signal);
}

/** @param {Link} [dropped] A file's run, which has no address. */
async function visitAddress(dropped) {
  const visit = ++visits;
  const kept = enterEntry();
  pause();
  tell();
  checker.stop();
  leaving.abort();
  useCode(undefined).catch(error => error instanceof Stopped || tell(error));
  try {
    if (!dropped && location.hash.length < 2) throw new Stopped();
    if (location.hash.startsWith("#lesson/")) return await learn(location.hash.slice("#lesson/".length));
    const link = dropped ?? (kept && location.hash === "#file" ? {} : await readLink(location.hash.slice(1)));
    if (visit === visits) await show({ ...link, ...kept }, Boolean(kept));
  } catch (error) {
    if (!(error instanceof Stopped)) tell(error);
    document.title = "ActorLab playground";
    showScreen("gallery");
  }
}

function openHelp() {
  const keys = [...document.querySelectorAll("[aria-keyshortcuts]")].map(one => make("tr", {},
    make("td", {}, make("kbd", {}, one.getAttribute("aria-keyshortcuts"))), make("td", {}, one.ariaLabel ?? one.textContent)));
  openSheet("Help",
    make("p", {}, make("b", {}, "Watch: "), "the simulator runs the algorithm. Each card is an actor, and the bar under it is its next timer. Messages travel between the cards."),
    make("p", {}, make("b", {}, "Be the network: "), "you choose each step, among all that the model checker would try. Settings allows more faults."),
    make("p", {}, "In both, drag the slider back and do something else. That begins a branch, and the old one stays."),
    make("table", {}, keys));
}

const clicks = {
  "open-settings": openSettings,
  "open-figure": toggleFigurePanel,
  "open-code": () => {
    if (!isCodeShown()) showFigurePanel(false); // the editor needs the whole height
    showCode(!isCodeShown());
  },
  "open-diagram": () => openDiagram(),
  "open-share": openShare,
  "open-help": openHelp,
  "open-commands": () => openCommands(),
  "kill-leader": () => act("node", "kill", { nodes: leader().node }),
  "heal": () => act("partition", "heal"),
  "revive": revive,
};
for (const [id, click] of Object.entries(clicks)) part(id).addEventListener("click", () => click());

addEventListener("keydown", event => {
  const isTyping = event.target instanceof Element && event.target.closest("input, select, textarea, #editor, dialog");
  if (event.ctrlKey || event.metaKey || event.altKey || isTyping) return;
  const target = document.querySelector(`[aria-keyshortcuts="${CSS.escape(event.key)}"]`);
  if (!(target instanceof HTMLElement) || !target.offsetParent) return;
  event.preventDefault();
  target.click();
});

document.body.classList.toggle("embedded", new URLSearchParams(location.search).has("embed"));
letDialogsClose();
connectStage(inspect);
onFrame(({ about }) => about && showScreen("run"));
onFileOpened(saved => {
  history.pushState(null, "", "#file");
  return visitAddress({ saved });
});
addEventListener("hashchange", () => visitAddress());
put(part("gallery"), gallery());
visitAddress();
