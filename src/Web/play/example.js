// The moving example of the front page: a recorded opening, on a stage of its own.
import { calm, make, put } from "../live/dom.js";
import { ActorStage } from "../live/stage.js";
import { viewOf } from "../live/stage-view.js";
import { readLink } from "./links.js";
import { openingOf } from "./site.js";

const STEP_MS = 700;

/**
 * @param {HTMLElement} place
 * @param {string} name Of a scenario.
 */
export async function playExample(place, name) {
  const { saved } = await readLink(name);
  const frames = saved ? await openingOf(saved) : [];
  const stage = new ActorStage();
  stage.inert = true;
  put(place, make("a", { href: `#${name}`, title: "Open this run" }, stage));

  /** @param {number} at */
  function show(at) {
    const frame = frames[at];
    const { time } = frame.scenarios[0];
    const slow = STEP_MS * 1000 / Math.max(1, (frame.play.nextDue ?? frame.now) - frame.now);
    if (time) stage.show(viewOf(frame, frame.scenarios[0]), { ...time, slow, horizon: STEP_MS }, frames[0].about?.messages ?? []);
    if (!calm.matches) setTimeout(show, STEP_MS, (at + 1) % frames.length);
  }
  if (frames.length > 0) show(calm.matches ? frames.length >> 1 : 0);
}
