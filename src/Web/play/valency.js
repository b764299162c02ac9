// Colours a steered run by valency, and lets the reader play the adversary. It has a worker of its own, which keeps all worlds.
import { part } from "../live/held.js";
import { showState } from "../live/state.js";
import { Engine, Stopped } from "./engine.js";
import { showFigurePanel } from "./figure-panel.js";
import { movesSoFar, onFrame, session, tryTo, whichCode } from "./session.js";
import { tell } from "./site.js";
import { pause } from "./transport.js";

const SECONDS_TO_EXPLORE = 180;

const explorer = new Engine([], () => [whichCode()]);
let isOn = false;

export function colourByValency() {
  const wasOn = isOn;
  isOn = true;
  showFigurePanel(true);
  if (!wasOn && session.frame) colour(session.frame);
}

/** @param {import("./types.js").Frame} frame */
async function colour(frame) {
  const own = frame.scenarios[0].figures ?? [];
  /** @param {import("./types.js").Figure[]} figures */
  function show(figures) {
    frame.scenarios[0].figures = [...figures, ...own];
    if (session.frame === frame) showState();
  }
  /** @param {string} text */
  const onProgress = text => show([{ title: "Valency", says: `The checker explores: ${text}.`, arrows: [] }]);
  onProgress("a moment");
  try {
    const request = { do: "valency", setup: frame.play.saved.setup, moves: movesSoFar() };
    show((await explorer.ask(request, { seconds: SECONDS_TO_EXPLORE, onProgress })).figures);
  } catch (error) {
    if (error instanceof Stopped) return;
    turnOff();
    show([]);
    if (session.frame && session.frame !== frame) await tryTo({ do: "go", to: session.frame.play.at });
    tell(error);
  }
}

function turnOff() {
  isOn = false;
  explorer.stop();
}

onFrame(frame => {
  if (frame.about) turnOff();
  else if (isOn) colour(frame);
});

part("idea").addEventListener("move", event => {
  pause();
  tryTo({ do: "take", move: /** @type {CustomEvent} */ (event).detail });
});
