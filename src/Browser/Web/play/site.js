// The files of the site.

/** The name of the run of Akka.Cluster, in links. */
export const AKKA = "akka";

/** @type {Map<string, Promise<Blob>>} */
const downloads = new Map();

/**
 * Each file is loaded once. One that failed is tried again.
 * @param {string} path From the site's root.
 */
export function load(path) {
  // The index names the packs, and each deployment renames those, so a cached index would survive a reload and name none.
  // The worker reads the packs, so it must be as new as they are.
  const cache = path === "gallery.pack" || path === "play/worker.js" ? "no-cache" : "default";
  const download = downloads.get(path) ?? fetch(`./${path}`, { cache })
    .then(response => response.ok ? response.blob() : Promise.reject())
    .catch(() => {
      downloads.delete(path);
      throw new Error(`The page could not load ${path}: check the connection, and reload.`);
    });
  downloads.set(path, download);
  return download;
}

/** @param {string} text JSON, whose nulls are left out as frames leave them out. A reviver is slow, so only a text with nulls gets one. */
export const parse = text => text.includes("null") ? JSON.parse(text, (_, value) => value ?? undefined) : JSON.parse(text);

/** @param {string} path */
export const loadJson = async path => parse(await (await load(path)).text());

/** The HOCON that Akka.Cluster starts with. */
export const loadSettings = async () => (await load("bank.hocon")).text();

/** @param {string} path Of JSON that is compressed with gzip. */
export async function loadPacked(path) {
  const pack = await load(path);
  return parse(await new Response(pack.stream().pipeThrough(new DecompressionStream("gzip"))).text());
}

/** What the site offers, once loadIndex has resolved. */
export const index = /** @type {import("./types.js").Index} */ ({});

export async function loadIndex() {
  const missing = ["WebAssembly", "DecompressionStream"].filter(feature => !Reflect.get(globalThis, feature));
  if (missing.length > 0) {
    throw new Error(`The playground needs ${missing.join(" and ")}, which this browser lacks or has turned off. Try a current browser.`);
  }
  Object.assign(index, await loadPacked("gallery.pack"));
}

/**
 * A deployment since the page was opened has renamed the packs. Then the engine is taken from the new deployment.
 * @param {string[]} names Of packs.
 * @returns {Promise<Blob[]>} The worker's script, and then the packs.
 */
export async function loadEngine(names) {
  const loadAll = () => Promise.all(["play/worker.js", ...names.map(name => index.packs[name].file)].map(load));
  try {
    return await loadAll();
  } catch {
    downloads.delete("gallery.pack");
    await loadIndex();
    downloads.delete("play/worker.js");
    return await loadAll();
  }
}

/** @param {string} scenario Or one of its mutants. */
export const algorithmOf = scenario => index.algorithms.find(one => one.scenarios.includes(scenario.split(":")[0]));

/**
 * @param {string} [name] Of a mutant.
 * @returns {Promise<import("./types.js").Puzzle | undefined>}
 */
export async function puzzleOf(name = "") {
  const algorithm = name.includes(":") && algorithmOf(name);
  /** @type {import("./types.js").Puzzle[]} */
  const puzzles = algorithm ? await loadJson(`puzzles/${algorithm.name}.json`) : [];
  return puzzles.find(one => one.name === name);
}

/**
 * @param {import("./types.js").Algorithm} algorithm
 * @returns {import("./types.js").Saved} The run that its bare name opens.
 */
export const firstRunOf = ({ values, seed, users, moves, at, scenarios: [name] }) =>
  ({ setup: { values, seed, name, steered: false, ...users && { users } }, ...moves && { branches: [moves], at } });

/** @param {import("./types.js").Saved} saved */
export function isFirstRun(saved) {
  const algorithm = algorithmOf(saved.setup.name);
  return algorithm !== undefined && JSON.stringify(saved) === JSON.stringify(firstRunOf(algorithm));
}

/**
 * @param {import("./types.js").Saved} saved
 * @returns {Promise<import("../run/frames.js").Frame[]>} Its first frames, which the build has recorded if the gallery starts this run.
 */
export async function openingOf(saved) {
  if (JSON.stringify(saved) === JSON.stringify({ setup: { name: AKKA } })) return loadPacked(`openings/${AKKA}.pack`);
  const algorithm = algorithmOf(saved.setup.name);
  if (!algorithm?.nodes || !isFirstRun(saved)) return [];
  return loadPacked(`openings/${algorithm.name}.pack`);
}
