// Each entry of the browser's history keeps its run, so that Back and a reload lose no steps.
import { session } from "./session.js";

const PREFIX = "actorlab.run.1 ";

/** The key of the entry whose run is open. */
let current = "";

/** @returns {import("./types.js").Link | undefined} What the entry that has just been entered showed before. */
export function enterEntry() {
  keepRun();
  if (!history.state?.key) history.replaceState({ key: `${PREFIX}${Date.now()} ${Math.random()}` }, "");
  current = history.state.key;
  try {
    return JSON.parse(sessionStorage.getItem(current) ?? "null") ?? undefined;
  } catch {
    return undefined;
  }
}

function keepRun() {
  if (!session.frame) return;
  try {
    sessionStorage.setItem(current, JSON.stringify({ saved: session.frame.play.saved, puzzle: session.puzzle?.name }));
  } catch (error) {
    console.debug("The browser does not keep this run.", error);
  }
}

addEventListener("pagehide", keepRun);
