// The address of a run. It is a name, such as #raft, or #1/ and the whole run: JSON, deflated, in base64url.
// Links are stored data. A new form gets a new number, and this one is read for ever.
import { linkOfQuestion } from "./akka-questions.js";
import { folderOfExample, linkOfDropped } from "./kept-code.js";
import { DAMAGED, inflate, pack } from "./packing.js";
import { AKKA, algorithmOf, firstRunOf, index, loadJson, parse, puzzleOf } from "./site.js";
import { disguiseOf } from "./topics.js";
import { arePaths, PATH_RULE, withoutRemoved } from "./work.js";

/** @typedef {import("./types.js").Link} Link */

const VERSION = "1";
const NAMES_OF_AKKA = [AKKA, "akka.net", "akka.cluster", "akka-cluster"];

/** @param {Link} link */
export const addressOf = async link => `${location.href.split(/[?#]/)[0]}#${VERSION}/${await pack(link)}`;

/**
 * The engine checks the rest of a run.
 * @param {Link} link
 */
function isSound({ saved, folder, edits = {}, puzzle = "" }) {
  const hasFolder = typeof folder?.name === "string" && ["classic", "model", "own", "exercise", "actors", "program"].includes(folder.kind);
  return (folder ? hasFolder : saved) && (!saved || typeof saved.setup?.name === "string") && typeof puzzle === "string"
    && [...Object.values(withoutRemoved(edits)), saved?.setup.hocon ?? ""].every(text => typeof text === "string");
}

/**
 * @param {string} letters
 * @returns {Promise<Link>}
 */
async function unpack(letters) {
  const json = await inflate(letters);
  const link = parse(json);
  if (link?.edits) link.edits = JSON.parse(json).edits; // Their nulls are removed files.
  if (typeof link?.lesson?.text === "string") return { lesson: { name: `${link.lesson.name}`, text: link.lesson.text } };
  if (!link || !isSound(link)) throw new Error(DAMAGED);
  if (!arePaths(Object.keys(withoutRemoved(link.edits ?? {})))) throw new Error(PATH_RULE);
  // A link to an unchanged example of 0.5.0 means today's version.
  if (link.folder?.kind === "actors" && Object.keys(link.edits ?? {}).length === 0) link.folder.kind = "program";
  return { ...link, lesson: undefined, drop: undefined }; // Only the reader can drop a program, which then runs at once.
}

/**
 * @param {string} name Of a figure of the course.
 * @returns {Promise<Link>}
 */
async function figureOf(name) {
  const figures = await loadJson("figures.json");
  if (!Object.hasOwn(figures, name)) throw new Error(`The course has no figure called “${name.slice(0, 60)}”.`);
  return figures[name];
}

/** @param {string} name */
const slugOf = name => name.toLowerCase().replace(/%20|[ _]/g, "-").replace(/%27|'/g, "");

/**
 * The name of a scenario or model always means itself. Usual names, such as "bitcoin", come after those.
 * @param {string} typed A name, and perhaps a colon and a mutant.
 */
function scenarioNamed(typed) {
  const [name, ...mutant] = slugOf(typed).split(":");
  const isOwnName = algorithmOf(name) || index.models.some(model => model.name === name);
  const algorithm = index.algorithms.find(known => [known.name, ...known.aliases].includes(name));
  const topic = index.chapters.flatMap(chapter => chapter.topics)
    .find(known => [known.name, slugOf(known.title), ...known.aliases ?? []].includes(name));
  const found = isOwnName ? name : algorithm?.scenarios[0] ?? topic?.opens;
  return found ? [found, ...mutant].join(":") : typed;
}

/**
 * @param {string} name That of a program or a question, or empty.
 * @param {boolean} [isTodays] Whether it is today's version of the program even if this browser keeps changes to an earlier one.
 * @returns {Promise<Link>}
 */
async function linkOfAkka(name, isTodays) {
  const saved = { setup: { name: AKKA } };
  if (index.programs.some(known => known.name === name)) {
    return { saved, folder: isTodays ? { kind: "program", name } : folderOfExample(name), showsCode: true };
  }
  return name ? await linkOfQuestion(name) : { saved };
}

/**
 * @param {string} fragment Without its #.
 * @returns {Promise<Link>}
 */
export async function readLink(fragment) {
  const [typed, second = "", third = ""] = fragment.replace(/%3A/gi, ":").split("/");
  const first = typed.toLowerCase();
  if (first === VERSION) return await unpack(second);
  if (/^\d+$/.test(first)) throw new Error("This link was made by a newer playground than this one.");
  if (NAMES_OF_AKKA.includes(slugOf(first))) return await linkOfAkka(slugOf(second), slugOf(third) === "program");
  if (first === "new") return await linkOfAkka(first);
  if (first === "dropped") return linkOfDropped({ name: slugOf(second) });
  if (first === "own") return { folder: { kind: "own", name: "own" } };
  if (first === "exercise") return { folder: { kind: "exercise", name: slugOf(second) } };
  if (first === "figure") return await figureOf(slugOf(second));
  if (first === "code" && second) return { ...await readLink(second), showsCode: true };
  const named = scenarioNamed(second || typed);
  const name = algorithmOf(named)?.puzzles.find(known => disguiseOf(known.name) === named)?.name ?? named;
  const puzzle = await puzzleOf(name);
  const model = index.models.find(one => one.name === name);
  if (first === "puzzle" && puzzle) return { saved: { setup: puzzle.steered ?? puzzle.watched }, puzzle: name };
  if (!model && !algorithmOf(name)) throw new Error(`The playground has nothing called “${name.slice(0, 60)}”.`);
  const steered = first === "steer" || model?.hasRoles === false;
  const algorithm = algorithmOf(name);
  if (!steered && algorithm?.scenarios[0] === name) return { saved: firstRunOf(algorithm) };
  return { saved: { setup: { ...(steered ? puzzle?.steered : puzzle?.watched), name, steered } } };
}
