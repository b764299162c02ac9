// The run that is open: the engine that has it, and its last frame.
import { lab } from "../live/lab.js";
import { Engine, Lost, Stopped } from "./engine.js";
import { index, openingOf, tell } from "./site.js";

/** @typedef {import("./types.js").Frame} Frame */

const SECONDS_TO_MOVE = 10;
const SECONDS_TO_OPEN = 30;
/** A long run is taken again step by step, and the lab's own code does not loop. */
const SECONDS_TO_REPLAY = 180;

export const session = {
  /** @type {Frame | undefined} */
  frame: undefined,
  /** @type {import("./types.js").About | undefined} */
  about: undefined,
  /** @type {import("./types.js").Compiled | undefined} The reader's code, if that is what runs. */
  compiled: undefined,
  /** @type {import("./types.js").Puzzle | undefined} */
  puzzle: undefined,
};

/** @type {((frame: Frame) => void)[]} */
const listeners = [];
let opens = 0;
let waiting = 0;
/** @type {Frame[] | undefined} The recorded frames that are still to show. While there is such a list, the engine is behind the page. */
let recorded;

/** What tells an engine which algorithms are meant. */
export const whichCode = () => ({ do: "use", holders: index.holders, ...session.compiled });

export const player = new Engine([], next => {
  const saved = session.frame?.play.saved;
  return next.do === "use" ? [] : saved && next.do !== "open" ? [whichCode(), { do: "open", saved }] : [whichCode()];
});

/** @param {(frame: Frame) => void} listener */
export const onFrame = listener => listeners.push(listener);

/** The moves that lead to the moment that is shown, in a run that the reader steers. */
export function movesSoFar() {
  const play = session.frame?.play;
  return play?.saved.branches?.[play.branch].slice(0, play.at) ?? [];
}

/**
 * Changes whose code runs. Nothing is open until the next call of open.
 * @param {import("./types.js").Compiled | undefined} compiled
 * @returns {Promise<{scenarios: string[], models: string[]}>} What the reader's own program or solution has.
 */
export function useCode(compiled) {
  opens++;
  Object.assign(session, { compiled, frame: undefined });
  if (waiting) player.stop();
  return player.ask(whichCode(), { seconds: SECONDS_TO_OPEN });
}

/**
 * @param {import("./types.js").Saved} saved
 * @returns {Promise<boolean>} Whether it opened. If not, the reader has been told why, and the run before stays open.
 */
export async function open(saved) {
  const opened = ++opens;
  const [first, ...rest] = session.compiled ? [] : await openingOf(saved).catch(() => []);
  if (opened !== opens) return false;
  if (!first) return await tryTo({ do: "open", saved }, session.compiled ? SECONDS_TO_OPEN : SECONDS_TO_REPLAY);
  recorded = rest;
  show(first);
  // Once the engine is ready, it makes the frames. If it cannot start, the first request that needs it says so.
  player.ask({ do: "open", saved }, { seconds: SECONDS_TO_REPLAY }).then(() => rest.splice(0), () => {});
  return true;
}

/**
 * Asks the engine about the run as it is shown.
 * @param {Record<string, unknown>} request
 * @param {number} seconds
 */
export function askPlayer(request, seconds) {
  const saved = recorded && session.frame?.play.saved;
  recorded = undefined;
  if (saved) player.ask({ do: "open", saved }, { seconds: SECONDS_TO_REPLAY }).catch(() => {});
  return player.ask(request, { seconds });
}

/**
 * Asks for a move, and shows the frame after it. A refusal is thrown.
 * @param {Record<string, unknown>} request
 * @param {number} [seconds]
 */
export async function move(request, seconds = SECONDS_TO_MOVE) {
  const known = request.do === "next" && recorded?.shift();
  if (known) return show(known);
  const opened = opens;
  waiting++;
  document.body.classList.add("busy");
  /** @type {Frame} */
  const frame = await askPlayer(request, seconds).finally(() => document.body.classList.toggle("busy", --waiting > 0));
  if (opened !== opens) throw new Stopped("Another run is open.");
  show(frame);
}

/** @param {Frame} frame */
function show(frame) {
  const about = frame.about ?? session.about;
  Object.assign(session, { frame, about });
  Object.assign(frame.scenarios[0], { traits: { messages: about?.messages } });
  Object.assign(lab, { frame, scenario: frame.scenarios[0], palettes: about?.palettes });
  if (frame.trouble) tell(frame.trouble);
  for (const listener of listeners) listener(frame);
}

/**
 * The same, but the reader is told of a refusal.
 * @param {Record<string, unknown>} request
 * @param {number} [seconds]
 */
export async function tryTo(request, seconds) {
  try {
    await move(request, seconds);
    return true;
  } catch (error) {
    if (!(error instanceof Stopped)) tell(error instanceof Lost ? `${error.message} Your code and your steps are kept.` : error);
    return false;
  }
}
