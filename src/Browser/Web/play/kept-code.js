// Which of a reader's Akka.NET code this browser keeps, and the links that lead to it.
import { AKKA, index } from "./site.js";

/** @typedef {import("./types.js").Link} Link */

/** A Work stores its edits under these keys. */
const RELEASED = "actorlab.code.1 actors ";
const DROPPED = "actorlab.code.1 program dropped drop:";

/** @param {string} prefix Gives the rest of each key that begins with it. */
function keptUnder(prefix) {
  try {
    return Object.keys(localStorage).filter(key => key.startsWith(prefix)).map(key => key.slice(prefix.length)).sort();
  } catch {
    return [];
  }
}

export const droppedNames = () => keptUnder(DROPPED);

/** @param {string} name */
export const forgetDropped = name => localStorage.removeItem(DROPPED + name);

/**
 * Changes to an example that were made before it was a whole program are kept as the kind "actors". Its address leads to those.
 * @param {string} name
 * @returns {import("./types.js").Folder}
 */
export const folderOfExample = name =>
  ({ kind: index.actors.some(known => known.name === name) && keptUnder(RELEASED).includes(name) ? "actors" : "program", name });

/** @param {string} wanted Gives a name for an address that no kept program has, so that a drop replaces nothing. */
export function freeName(wanted) {
  const base = wanted.normalize("NFD").replace(/\p{M}/gu, "").toLowerCase().match(/[a-z\d]+/g)?.join("-").slice(0, 40) ?? "program";
  const taken = droppedNames();
  let name = base;
  for (let number = 2; taken.includes(name); number++) name = `${base}-${number}`;
  return name;
}

/** @type {(drop: NonNullable<Link["drop"]>) => Link} */
export function linkOfDropped(drop) {
  const { name, files } = drop;
  if (!files && !droppedNames().includes(name)) {
    throw new Error(`This browser keeps no dropped program called “${name.slice(0, 60)}”. To send one to somebody, use Share.`);
  }
  return { saved: { setup: { name: AKKA } }, folder: { kind: "program", name: "dropped" }, drop };
}
