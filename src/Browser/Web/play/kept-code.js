// Which of a reader's Akka.NET code this browser keeps, and the links that lead to it.
import { codeNamesUnder, codeOf, removeCode } from "./kept-work.js";
import { AKKA } from "./site.js";

/** @typedef {import("./types.js").Link} Link */

/** How the name of a dropped program's Work begins. */
const DROPPED = "program dropped drop:";

export const droppedNames = () => codeNamesUnder(DROPPED);

/** @param {string} name */
export const forgetDropped = name => removeCode(DROPPED + name, `#dropped/${name}`);

/**
 * Changes to an example that were made before it was a whole program are kept as the kind "actors". Its address leads to those.
 * @param {string} name
 * @returns {import("./types.js").Folder}
 */
export const folderOfExample = name => ({ kind: (codeOf(`actors ${name}`) ?? "{}") === "{}" ? "program" : "actors", name });

/** @type {(work: string) => string | undefined} By the name of a Work. That of a link's code does not hold the link. */
export function addressOfCode(work) {
  const [kind, name, ofLink] = work.split(" ");
  if (work.startsWith(DROPPED)) return `#dropped/${work.slice(DROPPED.length)}`;
  if (ofLink) return undefined;
  const ofProgram = name === "new" ? "#new" : `#${AKKA}/${name}/program`;
  return { classic: `#code/${name}`, own: "#own", exercise: `#exercise/${name}`, actors: `#${AKKA}/${name}`, program: ofProgram }[kind];
}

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
