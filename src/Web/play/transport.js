// Playing, stepping and going back. Quiet stretches of a watched run pass quickly, and a message's way slowly.
import "./timeline.js";
import { stage } from "../live/cluster.js";
import { say } from "../live/dom.js";
import { part, scenario } from "../live/held.js";
import { onFrame, session, tryTo } from "./session.js";

/** A millisecond of the run takes this many of the reader's, but no wait takes more than MAX_WAIT_MS. */
const SLOW_MOTION = 700;
const MAX_WAIT_MS = 1100;
/** After this many steps that changed nothing, such as a round of gossip, time passes so much faster until one does. */
const ROUTINE_STEPS = 4;
const ROUTINE_SPEED = 5;
const STEERED_STEP_MS = 1000;
/** The stage moves on by itself for half a second after it was shown. */
const REDRAW_MS = 300;

const slider = /** @type {HTMLInputElement} */ (part("slider"));
const speed = /** @type {HTMLSelectElement} */ (part("speed"));
const timeline = /** @type {import("./timeline.js").RunEvents} */ (part("events"));
let isPlaying = false;
let stopsAtEnd = false;
let timer = 0;
let shownAt = 0;
/** @type {number | undefined} Where the slider is, while the engine has not got there yet. */
let wanted;

/** The time of the run that the stage shows, in microseconds. */
export function timeShown() {
  const time = scenario()?.time;
  const passed = time?.slow ? (performance.now() - shownAt) * 1000 / time.slow : 0;
  return Math.floor(Math.min((time?.now ?? 0) + passed, (session.frame?.play.nextDue ?? Infinity) - 1));
}

/** @param {boolean} [onlyThisBranch] Whether it stops at the end of the branch, instead of going on from there. */
export function play(onlyThisBranch = false) {
  isPlaying = true;
  stopsAtEnd = onlyThisBranch;
  schedule();
}

export function pause() {
  isPlaying = false;
  schedule();
}

function schedule() {
  const time = scenario()?.time;
  const frame = session.frame;
  clearTimeout(timer);
  if (frame?.play.at === frame?.play.length && (stopsAtEnd || frame?.play.ending)) isPlaying = false;
  say(part("play"), isPlaying ? "Pause" : "Play");
  if (!frame || !time) return;
  const { nextDue, saved } = frame.play;
  time.now = Math.max(time.now, timeShown());
  time.slow = undefined;
  shownAt = performance.now();
  if (isPlaying && saved.setup.steered) {
    timer = setTimeout(next, STEERED_STEP_MS / Number(speed.value));
  } else if (isPlaying && nextDue !== undefined) {
    const gap = Math.max(1, nextDue - frame.now);
    const isRoutine = time.steps.length > 0 && time.steps.slice(-ROUTINE_STEPS).every(({ turn }) => !turn.why && !turn.isAsked);
    time.slow = Math.min(SLOW_MOTION, MAX_WAIT_MS * 1000 / gap) / Number(speed.value) / (isRoutine ? ROUTINE_SPEED : 1);
    const left = (nextDue - time.now) * time.slow / 1000;
    timer = left > REDRAW_MS ? setTimeout(schedule, REDRAW_MS) : setTimeout(next, left);
  }
  stage.setClock(time);
}

async function next() {
  const before = session.frame?.play;
  const hasMoved = await tryTo({ do: "next" });
  if (session.frame?.play.saved.setup.name === before?.saved.setup.name && (!hasMoved || session.frame?.play.at === before?.at)) pause();
}

/** A drag asks for many moments. Only the last one that is wanted when the engine is free is shown. */
async function slide() {
  const isBusy = wanted !== undefined;
  wanted = slider.valueAsNumber;
  pause();
  if (isBusy) return;
  for (let shown; shown !== wanted;) {
    shown = wanted;
    await tryTo({ do: "go", to: shown });
  }
  wanted = undefined;
}

/** @param {string} direction */
function stepBy(direction) {
  pause();
  tryTo({ do: direction });
}

onFrame(({ events, play: { at, length, name, ending, nextDue, saved } }) => {
  requestAnimationFrame(() => timeline.show(events, length)); // by then a new run has its screen
  slider.max = String(length);
  if (wanted === undefined) slider.valueAsNumber = at;
  slider.setAttribute("aria-valuetext", name);
  say(part("clock"), name);
  const isIdle = !saved.setup.steered && nextDue === undefined;
  say(part("ending"), ending ?? (isIdle ? "Nothing more will happen by itself. Ask for an operation, restart a node, or go back." : ""));
  schedule();
});

part("play").addEventListener("click", async () => {
  if (isPlaying) return pause();
  if (session.frame?.play.ending) await tryTo({ do: "go", to: 0 });
  play();
});
part("step").addEventListener("click", () => stepBy("step"));
part("back").addEventListener("click", () => stepBy("back"));
slider.addEventListener("input", slide);
timeline.addEventListener("jump", event => {
  slider.valueAsNumber = /** @type {CustomEvent} */ (event).detail;
  slide();
});
speed.addEventListener("change", schedule);
