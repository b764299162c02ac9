// Downloads the files of the editor as a zip, and says how to run them.
import { openSheet } from "../base/dialogs.js";
import { download, make } from "../base/dom.js";
import { isSource } from "./work.js";
import { zipOf } from "./zip.js";

/** @typedef {Record<string, string>} Files */
/** @typedef {import("./types.js").Program} Program */

const PROJECT_ADVICE = "Several files need a project first: put a .csproj beside them, with OutputType Exe and the packages that they use.";
const FRAMEWORK_ADVICE = "dotnet run cannot build a project of .NET Framework: open it in Visual Studio.";
const PACKAGE_ADVICE = "First name its packages at the top of the file, in lines such as “#:package Akka@1.5.*”, "
  + "and add the line “#:property PublishAot=false”.";
const WEB_ADVICE = " A web application also needs the line “#:sdk Microsoft.NET.Sdk.Web”.";
const TEST_ADVICE = "Tests need a project first: put these files into a project of xunit that has Akka.NET's test kit, and run dotnet test.";

/** @param {string} path */
const quoted = path => /^[\w./-]+$/.test(path) ? path : `"${path}"`;

/** @type {(files: Files, compiled: Program[]) => {commands: string[][], advice?: string}} Each command comes with what it does. */
function commandsFor(files, compiled) {
  const paths = Object.keys(files);
  const description = paths.find(path => isSource(path) && /^#:project /m.test(files[path]));
  const sources = paths.filter(path => isSource(path) && path !== description);
  const projects = paths.filter(path => path.endsWith(".csproj"));
  // The compiler has evaluated the projects. Before it has run, or with a description, their text must do.
  const known = compiled.filter(({ path }) => projects.includes(path));
  const programs = known.length > 0 ? known : projects
    .filter(path => /Exe\s*<\/OutputType>|Sdk\.(Web|Worker)/i.test(files[path]) && !/Test\.Sdk|xunit/.test(files[path]))
    .map(path => ({ path, command: /<Project[^>]*Sdk=/.test(files[path]) ? `dotnet run --project ${quoted(path)}` : undefined }));
  const hasCluster = paths.some(path => /WithClustering|ProviderSelection\.Cluster|ClusterActorRefProvider|provider\s*[=:]\s*[\\"]*cluster/i.test(files[path]));
  const hasText = (/** @type {RegExp} */ pattern) => sources.some(path => pattern.test(files[path]));
  if (projects.length === 0 && hasText(/\[(Fact|Theory)\b/)) return { commands: [], advice: TEST_ADVICE };
  if (projects.length === 0 && sources.length > 1) return { commands: [["dotnet run", ""]], advice: PROJECT_ADVICE };
  const commands = projects.length > 0
    ? programs.flatMap(({ command }) => command ? [[command, hasCluster ? "one node, without the lab" : ""]] : [])
    : [[`dotnet run ${quoted(sources[0] ?? "Program.cs")}`, ""]];
  if (programs.length > 0 && commands.length === 0) return { commands, advice: FRAMEWORK_ADVICE };
  const app = description ?? (programs.length === 1 ? programs[0].path : undefined);
  if (hasCluster && app) commands.push([`lab up --app ${quoted(app)}`, "processes, with a console for faults"]);
  if (hasCluster && app) commands.push([`lab simulate --app ${quoted(app)} --runs 20`, "simulation, with random faults"]);
  const lacksPackages = projects.length === 0 && !/^#:package /m.test(files[sources[0]] ?? "");
  return { commands, advice: lacksPackages ? PACKAGE_ADVICE + (hasText(/WebApplication\./) ? WEB_ADVICE : "") : undefined };
}

/**
 * @param {import("./akka-work.js").AkkaWork} work
 * @param {string} name Of the zip.
 * @param {Program[]} programs As they were last compiled.
 * @param {string} [hocon] The settings as a link would hold them, if they were edited.
 */
export function downloadWork(work, name, programs, hocon) {
  const files = work.filesWith(hocon);
  const { commands, advice } = commandsFor(files, programs);
  const width = Math.max(...commands.map(([command]) => command.length));
  const ofSettings = work.hasSettingsFile
    ? "Your Settings are in bank.hocon. As in a link, it has only these keys that take effect here, with secrets masked:"
    : "Your Settings are not in these files. To keep them, give them to the program with AddHocon, or in its own HOCON:";
  download(`${name}.zip`, zipOf(files));
  const lines = commands.map(([command, what]) => what ? `${command.padEnd(width)}   # ${what}` : command).join("\n");
  openSheet("Run it on your machine", make("p", {}, `Unpack ${name}.zip. ${lines && "With the .NET 11 SDK, run in its folder:"}`),
    lines !== "" && make("pre", {}, lines),
    advice && make("p", {}, advice), hocon ? [make("p", { class: "warn" }, ofSettings), make("pre", {}, hocon)] : undefined);
}
