// The reference of the public API. PublicAPI.*.txt say what is public, and the build's XML documentation says what it means.
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { DOMParser } from "@xmldom/xmldom";
import { escaped } from "./pages.mjs";

/** @typedef {import("@xmldom/xmldom").Element} Element */
/** @typedef {Map<string, Element[]>} Comments The comments of all overloads, by their name as keyOf gives it. */

const modifiers = /^~?((static|abstract|virtual|override|sealed|const|readonly) )*/;
const madeByCompiler = /<Clone>|\.(Equals|GetHashCode|ToString|PrintMembers|Deconstruct|RegisterFormatter)\(|EqualityContract|operator [=!]=|! original\)|MemoryPack(Writer|Reader)/;

/**
 * @param {string} clone A built clone.
 * @returns {Map<string, string>} An index, and a page for each namespace.
 */
export function apiPages(clone) {
  const { lines, comments } = readProjects(join(clone, "src"));
  const types = lines.filter((line) => !line.includes(" -> ")).sort();
  const members = new Map(types.map((type) => [keyOf(type), /** @type {string[]} */ ([])]));
  for (const line of lines.filter((one) => one.includes(" -> ") && !madeByCompiler.test(one))) {
    members.get(parentOf(keyOf(line)))?.push(line);
  }

  /** @type {Map<string, string>} */
  const pages = new Map();
  for (const type of types) {
    const key = keyOf(type);
    let space = key;
    while (members.has(space)) space = parentOf(space);
    const title = escaped(type.slice(space.length + 1));
    const section = `\n## ${title}\n\n<div v-pre>${describe(comments.get(key))}${listOf(type, members.get(key) ?? [], comments)}</div>\n`;
    pages.set(space, (pages.get(space) ?? `# ${space}\n`) + section);
  }
  const index = `# Public API

Write an algorithm with [ActorLab.Core](ActorLab.Core.md), describe an application with [ActorLab.Agent](ActorLab.Agent.md), and test
either with [ActorLab.Testing](ActorLab.Testing.md). Members that every record has, such as \`Equals\`, are left out.

${[...pages.keys()].sort().map((space) => `- [${space}](${space}.md)`).join("\n")}
`;
  return pages.set("index", index);
}

/** @param {string} src */
function readProjects(src) {
  const lines = [];
  /** @type {Comments} */
  const comments = new Map();
  const folders = readdirSync(src, { withFileTypes: true }).filter((entry) => entry.isDirectory())
    .flatMap(({ name }) => [name, ...readdirSync(join(src, name)).map((inner) => join(name, inner))]);
  for (const project of folders.filter((name) => existsSync(join(src, name, "PublicAPI.Shipped.txt")))) {
    const read = (/** @type {string} */ name) => readFileSync(join(src, project, name), "utf8");
    const listed = `${read("PublicAPI.Shipped.txt")}\n${read("PublicAPI.Unshipped.txt")}`.split(/\r?\n/);
    const all = new Set(listed);
    const current = listed.filter((line) => /^[~\w]/.test(line) && !line.includes("(forwarded") && !all.has(`*REMOVED*${line}`));
    if (current.length === 0) continue;
    lines.push(...current);
    const assembly = read(`${basename(project)}.csproj`).match(/<AssemblyName>(.*?)</)?.[1] ?? basename(project);
    const xml = new DOMParser().parseFromString(read(`bin/Debug/net10.0/${assembly}.xml`), "text/xml");
    for (const member of xml.getElementsByTagName("member")) {
      const key = (member.getAttribute("name") ?? "").slice(2).replace(/(``|\().*/, "");
      comments.set(key, [...(comments.get(key) ?? []), member]);
    }
  }
  return { lines, comments };
}

/**
 * The name as the XML documentation has it, without parameters: A.Map<K, V>.Count.get -> int becomes A.Map`2.Count.
 * @param {string} line
 */
function keyOf(line) {
  return line.replace(modifiers, "").replace(/\.this\[.*/, ".Item").replace(/operator .*/, "operator")
    .replace(/(<[^<>]*>)?\(.*|(\.(get|set|init))? (->|=) .*/, "")
    .replace(/<[^>]*>/g, (parameters) => `\`${parameters.split(",").length}`);
}

/** @param {string} key */
const parentOf = (key) => key.slice(0, key.lastIndexOf("."));

/**
 * Overloads stand together, above their comments.
 * @param {string} type
 * @param {string[]} lines
 * @param {Comments} comments
 */
function listOf(type, lines, comments) {
  /** @type {Map<string, string>} */
  const terms = new Map();
  for (const line of lines.filter((one) => !/\.(set|init) -> /.test(one))) {
    const setter = ["set", "init"].find((word) => lines.includes(line.replace(/\.get -> .*/, `.${word} -> void`)));
    const short = line.replace(`${type}.`, "").replace(".get -> ", ` { get;${setter ? ` ${setter};` : ""} } -> `)
      .replace(/\b([A-Z]\w*\.)+(?=[A-Z])|!|^~| -> void$/g, "").replace(" -> ", " → ");
    terms.set(keyOf(line), `${terms.get(keyOf(line)) ?? ""}<dt>${escaped(short)} </dt>`);
  }
  return `<dl>${[...terms].map(([key, term]) => `${term}<dd>${describe(comments.get(key))}</dd>`).join("")}</dl>`;
}

/** @param {Element[]} comments */
function describe(comments = []) {
  const labels = new Map([["returns", "Returns: "], ["exception", "Throws "]]);
  return comments.flatMap((comment) => {
    const parts = /** @type {Element[]} */ ([...comment.childNodes].filter((node) => node.nodeType === node.ELEMENT_NODE));
    const isType = comment.getAttribute("name")?.startsWith("T:"); // a record's parameters are described at its properties
    return parts.filter((part) => part.hasChildNodes() && !(isType && part.nodeName === "param")).map((part) => {
      const name = nameOf(part);
      return `<p>${labels.get(part.nodeName) ?? ""}${name && `<code>${name}</code>: `}${htmlOf(part)} </p>`;
    });
  }).join("");
}

/** @param {Element} element */
function nameOf(element) {
  const name = element.getAttribute("cref") ?? element.getAttribute("name") ?? element.getAttribute("langword") ?? "";
  return escaped(name.replace(/\(.*|`+\d+/g, "").replace(/.*[.:]/, ""));
}

/**
 * @param {import("@xmldom/xmldom").Node} node
 * @returns {string}
 */
function htmlOf(node) {
  if (node.nodeType !== node.ELEMENT_NODE) return escaped(node.textContent ?? "").replace(/\s+/g, " ");
  if (node.nodeName === "code") return `<samp>${escaped(node.textContent ?? "").trim().replace(/\r?\n/g, "<br>")}</samp>`;
  if (!node.hasChildNodes()) return `<code>${nameOf(/** @type {Element} */ (node))}</code>`;
  const inner = [...node.childNodes].map(htmlOf).join("");
  if (node.nodeName === "c") return `<code>${inner}</code>`;
  return ["para", "item"].includes(node.nodeName) ? `<br>${inner}` : inner;
}
