// Answers the views' requests with the engine in the browser, as live/lab.js does with a running lab.
import { lineOf } from "../live/actions.js";
import { lab, Refusal } from "../live/lab.js";
import { askPlayer, move, onFrame, session } from "./session.js";
import { load } from "./site.js";
import { pause, timeShown } from "./transport.js";

/** @typedef {{outputs: object[], id?: string}} Reply It has an id while its command waits. */
/** @typedef {{about?: object, reply?: Reply, play: {at: number, waiting?: string[]}}} Frame */

const SECONDS_TO_DRAW = 120;
const SECONDS_TO_REPLY = 10;

/** @type {Set<(frame: Frame) => void>} One for each command that waits. */
const watchers = new Set();

/** @param {unknown} error */
const refusalOf = error => new Refusal(400, /** @type {Error} */ (error).message);

/**
 * Resolves at the first frame in which a command no longer waits.
 * @param {string} id
 * @param {AbortSignal} [signal]
 * @returns {Promise<void>}
 */
function endOf(id, signal) {
  return new Promise((resolve, reject) => {
    /** @param {Frame} frame */
    function watch({ about, play }) {
      if (play.waiting?.includes(id)) return;
      watchers.delete(watch);
      if (about) reject(new Error("Another run was opened before the answer came."));
      else resolve();
    }
    watchers.add(watch);
    signal?.addEventListener("abort", () => reject(new Error("Stopped waiting. The operation may still take effect.")));
    if (session.frame) watch(session.frame);
  });
}

/**
 * @param {{palette?: string, command?: string, arguments?: Record<string, unknown>, line?: string}} call
 * @param {AbortSignal} [signal]
 */
async function* execute(call, signal) {
  try {
    const line = call.line ?? lineOf(call.palette, call.command, call.arguments);
    if (line.trim() === "time pause") {
      pause();
      yield { exit: 0 };
      return;
    }
    await move({ do: "command", line, time: timeShown() });
    let reply = /** @type {Frame} */ (session.frame).reply;
    while (reply) {
      yield* reply.outputs;
      if (!reply.id) return;
      await endOf(reply.id, signal);
      reply = await askPlayer({ do: "reply", id: reply.id }, SECONDS_TO_REPLY);
    }
  } catch (error) {
    throw refusalOf(error);
  }
}

async function diagram() {
  pause();
  try {
    return (await askPlayer({ do: "draw" }, SECONDS_TO_DRAW)).text;
  } catch (error) {
    throw refusalOf(error);
  }
}

const diagramPage = async () => (await load("live/diagram.html")).text();

onFrame(frame => {
  for (const watch of watchers) watch(frame);
});

Object.assign(lab, { engine: { execute, diagram, diagramPage, when: () => session.frame?.play.name, isSimulated: true } });
