// Asks the model checker what can still happen. It has a worker of its own, so the reader can go on meanwhile, or stop it.
import { button, make, put } from "../live/dom.js";
import { preferFigure } from "../live/figure.js";
import { part } from "../live/held.js";
import { Engine, Stopped } from "./engine.js";
import { movesSoFar, onFrame, open, player, session, tryTo, whichCode } from "./session.js";
import { takeOver } from "./settings.js";
import { play } from "./transport.js";
import { colourByValency } from "./valency.js";

/** @typedef {import("./types.js").Answer} Answer */

const SILENT_SECONDS = 10;

export const checker = new Engine([], next => next.do === "use" ? [] : [whichCode()]);
/** @type {string | undefined} The moment that the last question was about. */
let askedAt;
/** @type {unknown} The code that the checker's worker has. */
let knownCode;
let isAsking = false;

function placeNow() {
  const setup = session.frame?.play.saved.setup;
  return JSON.stringify([setup, setup?.steered && movesSoFar()]);
}

/**
 * Gives the checker's worker a long task, which ends the one before.
 * @param {Record<string, unknown>} request
 * @param {(text: string) => void} [onProgress]
 */
export function setToWork(request, onProgress) {
  if (isAsking) checker.stop();
  for (const pack of player.packs) checker.packs.add(pack);
  // A worker that did not take the new code must not answer for the old.
  if (knownCode !== session.compiled) checker.ask(whichCode()).catch(() => checker.stop());
  knownCode = session.compiled;
  isAsking = true;
  return checker.ask(request, { onProgress }).then(answer => {
    isAsking = false;
    return answer;
  });
}

/**
 * Shows the progress of a search, which can be stopped.
 * @param {string} who
 * @param {Record<string, unknown>} request
 * @returns {ReturnType<typeof setToWork>} Nothing if it was stopped or failed, which has been shown.
 */
async function search(who, request) {
  const progress = make("span");
  let silence = 0;
  /** @param {string} text */
  function report(text) {
    put(progress, text);
    clearTimeout(silence);
    if (session.compiled) silence = setTimeout(() => put(progress, `${text}; silent for ${SILENT_SECONDS} s, so a role may loop`), SILENT_SECONDS * 1000);
  }
  report("starting");
  askedAt = placeNow();
  put(part("answer"), make("span", { class: "dim" }, `${who}: `, progress, " "), button("Stop", () => checker.stop()));
  try {
    return await setToWork({ ...request, setup: session.frame?.play.saved.setup }, report);
  } catch (error) {
    const sentence = error instanceof Stopped ? `Stopped, so it is undecided (${progress.textContent}).` : /** @type {Error} */ (error).message;
    if (progress.isConnected) put(part("answer"), make("b", { class: "warn" }, sentence));
  }
}

/**
 * @param {{values?: boolean, value?: string}} question About the moment that is shown. Without a field: can a property break?
 * @returns {Promise<Answer | undefined>}
 */
export const askChecker = question => search("The checker explores", { do: "check", moves: movesSoFar(), ...question });

/** Lets the simulator try one seed after the other. */
export async function huntSeeds() {
  const setup = session.frame?.play.saved.setup;
  /** @type {{seed?: number, sentence: string} | undefined} */
  const found = await search("The simulator tries seeds", { do: "hunt" });
  if (!found || !setup) return;
  const show = () => open({ setup: { ...setup, seed: found.seed }, branches: [[`@${Number.MAX_SAFE_INTEGER}`]] });
  put(part("answer"), make("b", { class: found.seed === undefined ? "dim" : "bad" }, found.sentence), " ",
    found.seed !== undefined && button("Show that run", show, { class: "primary" }));
}

/** @param {string[]} moves From the moment that is shown. They become a branch. */
export async function playWay(moves) {
  if (await tryTo({ do: "add", moves }, 60)) play(true);
}

/** @param {{values?: boolean, value?: string}} question */
export async function askAndShow(question) {
  const answer = await askChecker(question);
  if (!answer) return;
  put(part("answer"), make("b", { class: answer.holds === undefined ? "warn" : answer.holds ? "good" : "bad" }, answer.sentence), " ",
    answer.way.length > 0 && button("Play it", () => playWay(answer.way), { class: "primary" }),
    answer.values.map(value => button(`The way to ${value}`, () => askAndShow({ value }))));
}

export function forgetAnswer() {
  askedAt = undefined;
  if (isAsking) checker.stop();
  put(part("answer"));
}

// An answer is true of one moment only.
onFrame(({ about, play: { saved: { setup } } }) => {
  if (about && setup.steered) {
    put(part("questions"), make("span", { class: "hint" }, "Ask the checker:"), button("Can it still break?", () => askAndShow({})),
      about.decides && button("Which values can be chosen?", () => askAndShow({ values: true })),
      about.decides && button("Colour by valency", () => {
        preferFigure("");
        colourByValency();
      }));
  } else if (about) {
    put(part("questions"), button("Take over from here", takeOver, { title: "Choose the next steps yourself, or ask the checker" }),
      !setup.file && (setup.users === "busy" || setup.faults === "mutant") && button("Try many seeds", huntSeeds));
  }
  if (askedAt !== undefined && (about || askedAt !== placeNow())) forgetAnswer();
});
