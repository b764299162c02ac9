// Keeps the open run. Each entry of the browser's history notes its run, for Back and a reload. A run in which the reader has done
// something is a version too, which stays until another one has all of its steps.
import { counted } from "../base/words.js";
import { addVersion, Draft, newKey, pageAt, RUN, versionsOf } from "./kept-work.js";
import { hasAllOf, haveSameSteps, stepCountOf } from "./saved-runs.js";
import { parseStored } from "./storage.js";

/** @typedef {import("./types.js").Saved} Saved */
/** @typedef {{saved: Saved, left?: Saved[]}} KeptRun With the runs that were left for another scenario or mode. */

/** @type {(content: string | undefined) => KeptRun | undefined} */
function runIn(content) {
  const kept = parseStored(content);
  return typeof kept?.saved?.setup?.name === "string" ? kept : undefined;
}

/** @param {Saved} saved A puzzle's address hides the name of its mutant, and so does this. */
function summaryOf(saved) {
  const { setup, branches = [] } = saved;
  const steps = counted(stepCountOf(saved), setup.steered ? "step" : "command");
  return `${setup.name.split(":")[0]}, ${setup.steered ? "steered" : "watched"}: ${steps}${branches.length > 1 ? `, ${branches.length} branches` : ""}`;
}

/** Gives the present entry of the history the key that its notes are under. */
export function markEntry() {
  if (!history.state?.key) history.replaceState({ ...history.state, key: newKey(RUN) }, "");
}

export class RunHistory {
  /** @type {Draft | undefined} */
  #draft;
  /** @type {Saved | undefined} As the last frame had it. */
  #open;
  /** @type {Saved[]} The runs that the page has begun by itself. */
  #openings = [];
  #leftRuns;

  /** @param {() => Saved[]} leftRuns */
  constructor(leftRuns) {
    this.#leftRuns = leftRuns;
    addEventListener("pagehide", () => this.leave());
  }

  /** @param {import("./engine-backend.js").EngineBackend} backend Of all that are watched, at most one has an open run. */
  watch(backend) {
    backend.frames.add(() => backend.whole && this.#follow(backend.whole));
  }

  /** @returns {KeptRun | undefined} What the entry that has just been entered showed before. */
  enter() {
    this.#draft = new Draft({ kind: "run", ...pageAt(location.hash) });
    this.#open = undefined;
    this.#openings = [];
    return runIn(this.#draft.content);
  }

  /** Notes the moment that is shown. A version that the reader has removed does not come back. */
  leave() {
    const saved = this.#open;
    if (!saved) return;
    this.#note(saved);
    if (this.#versions().some(known => haveSameSteps(known.saved, saved))) this.#keep(saved);
  }

  /** @param {Saved} saved */
  #follow(saved) {
    const before = this.#open;
    const isSame = before && haveSameSteps(before, saved);
    const isOtherVariant = saved.setup.name !== before?.setup.name || saved.setup.steered !== before.setup.steered;
    if (!before || (isOtherVariant && stepCountOf(saved) <= 1)) this.#openings.push(saved); // A steered run may take its first step itself.
    if (before && !isSame && !hasAllOf(saved, before)) this.leave();
    this.#open = saved;
    if (!before || isSame) return;
    this.#note(saved);
    if (!this.#openings.some(opening => hasAllOf(opening, saved))) this.#keep(saved);
  }

  /** @param {Saved} saved */
  #note(saved) {
    this.#draft?.note(JSON.stringify({ saved, left: this.#leftRuns() }));
  }

  #versions() {
    const versions = this.#draft ? versionsOf(this.#draft.subject) : [];
    return versions.flatMap(version => [runIn(version.content)].flatMap(kept => kept ? [{ version, saved: kept.saved }] : []));
  }

  /** @param {Saved} saved */
  #keep(saved) {
    const versions = this.#versions();
    if (!this.#draft || versions.some(known => hasAllOf(known.saved, saved) && !hasAllOf(saved, known.saved))) return;
    const outgrown = versions.filter(known => hasAllOf(saved, known.saved)).map(known => known.version);
    addVersion(this.#draft.subject, JSON.stringify({ saved }), summaryOf(saved), outgrown);
  }
}
