// The reference of the public API. The site's program lists the signatures, and the build's XML documentation says what they mean.
import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { DOMParser } from "@xmldom/xmldom";
import { escaped } from "./pages.mjs";

/** @typedef {import("@xmldom/xmldom").Element} Element */
/** @typedef {{namespace: string, title: string, id: string, members: {id: string, signature: string}[]}} Type */

/** The assemblies that have a part of the public API, below src. */
const ASSEMBLIES = [
  ["Engines/ActorLab.Core"], ["Engines/ActorLab.Checking"], ["Engines/ActorLab.Simulation"], ["Engines/ActorLab.Models"],
  ["ActorLab.Algorithms"], ["Cluster/ActorLab.Cluster"], ["Cluster/ActorLab.Exhibits"], ["Applications/ActorLab.Agent"],
  ["ActorLab.Testing"], ["ActorLab.Lab", "lab"],
].map(([project, name = project.split("/").pop()]) => `src/${project}/obj/Debug/net11.0/${name}`);

/**
 * @param {string} clone A built clone.
 * @returns {Map<string, string>} An index, and a page for each namespace.
 */
export function apiPages(clone) {
  const comments = readComments(clone);
  /** @type {Map<string, string>} */
  const pages = new Map();
  for (const { namespace, title, id, members } of readTypes(clone).sort((one, other) => one.title.localeCompare(other.title))) {
    const terms = members.map((member) => `<dt>${escaped(member.signature)} </dt><dd>${describe(comments.get(member.id))}</dd>`);
    const section = `\n## ${escaped(title)}\n\n<div v-pre>${describe(comments.get(id))}<dl>${terms.join("")}</dl></div>\n`;
    pages.set(namespace, (pages.get(namespace) ?? `# ${namespace}\n`) + section);
  }
  const index = `# Public API

Write an algorithm with [ActorLab.Core](ActorLab.Core.md), describe an application with [ActorLab.Agent](ActorLab.Agent.md), and test
either with [ActorLab.Testing](ActorLab.Testing.md). Members that every record has, such as \`Equals\`, are left out.

${[...pages.keys()].sort().map((space) => `- [${space}](${space}.md)`).join("\n")}
`;
  return pages.set("index", index);
}

/** @type {(clone: string) => Type[]} */
function readTypes(clone) {
  const folder = mkdtempSync(join(tmpdir(), "actorlab-api-"));
  try {
    const program = resolve(clone, "src/ActorLab.Site/bin/Debug/net11.0/ActorLab.Site");
    execFileSync(program, ["api", folder, ...ASSEMBLIES.map((path) => resolve(clone, `${path}.dll`))], { stdio: "inherit" });
    return JSON.parse(readFileSync(join(folder, "api.json"), "utf8"));
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** @type {(clone: string) => Map<string, Element>} By the id of what each describes. */
function readComments(clone) {
  const files = ASSEMBLIES.map((path) => new DOMParser().parseFromString(readFileSync(join(clone, `${path}.xml`), "utf8"), "text/xml"));
  return new Map(files.flatMap((xml) => [...xml.getElementsByTagName("member")]).map((member) => [member.getAttribute("name") ?? "", member]));
}

/** @param {Element} [comment] */
function describe(comment) {
  const labels = new Map([["returns", "Returns: "], ["exception", "Throws "]]);
  const parts = /** @type {Element[]} */ ([...comment?.childNodes ?? []].filter((node) => node.nodeType === node.ELEMENT_NODE));
  const isType = comment?.getAttribute("name")?.startsWith("T:"); // a record's parameters are described at its properties
  return parts.filter((part) => part.hasChildNodes() && !(isType && part.nodeName === "param")).map((part) => {
    const name = nameOf(part);
    return `<p>${labels.get(part.nodeName) ?? ""}${name && `<code>${name}</code>: `}${htmlOf(part)} </p>`;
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
