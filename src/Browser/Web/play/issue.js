// A run as the text of a bug report, in Markdown.
import { checkName, seconds } from "../base/words.js";
import { AKKA, index } from "./site.js";
import { withoutRemoved } from "./work.js";

/** @typedef {import("./engine-backend.js").EngineBackend} Backend */
/** @typedef {import("./types.js").Link} Link */

/** @type {Record<string, string>} */
const LANGUAGES = { cs: "csharp", csproj: "xml", props: "xml", json: "json", hocon: "hocon", conf: "hocon" };
const MAX_STEPS = 200;

/** @type {(text: string, language?: string) => string} Its fence is longer than any within the text, so the text stays text. */
function fenced(text, language = "text") {
  const fence = "`".repeat((text.match(/`+/g) ?? []).reduce((longest, run) => Math.max(longest, run.length + 1), 3));
  return `${fence}${language}\n${text.trimEnd()}\n${fence}`;
}

/** @param {Backend} backend */
function troublesOf({ frame, scenario }) {
  const verdicts = scenario?.verdicts ?? [];
  const found = [
    ...verdicts.filter(({ verdict }) => verdict === "broken").map(({ name, sentence }) => `${checkName(name)} is broken. ${sentence}`),
    ...verdicts.filter(({ verdict }) => verdict === "undecided").map(({ name, sentence }) => `${name} is undecided. ${sentence}`),
    ...scenario?.parts.flatMap(({ node, trouble }) => trouble ? [`${node}: ${trouble}`] : []) ?? [],
    ...frame?.akka?.actors?.troubles.map(({ at, text }) => `At ${seconds(at)}: ${text}`) ?? [],
    ...frame?.akka?.explanation.filter(({ topic }) => topic !== "calm").map(({ text }) => text) ?? [],
  ];
  if (!frame) return "It has not run.";
  const ending = frame.play?.ending ? [frame.play.ending] : [];
  return found.length > 0 ? fenced([...found, ...ending].join("\n")) : "The playground has found nothing so far. Say here what you expected.";
}

/** @type {(backend: Backend, link: Link) => string[]} A move of a watched run is a time in microseconds, and perhaps a command. */
function stepsOf({ frame, moves }, { saved }) {
  const play = frame?.play;
  if (play?.saved.setup.steered) return moves.slice(1);
  return (saved?.branches?.[play?.branch ?? 0] ?? []).map(move => move.match(/^@(\d+) (.+)/s))
    .flatMap(match => match && Number(match[1]) <= (frame?.now ?? 0) ? [`${(Number(match[1]) / 1e6).toFixed(3)} s  ${match[2]}`] : []);
}

/** @type {(backend: Backend, link: Link) => string} A program has its own nodes and data, whatever the values of its run say. */
function subjectOf({ about, frame }, { saved, folder }) {
  const { name, values = {}, seed, faults = "none" } = saved?.setup ?? {};
  const isProgram = name === AKKA && folder;
  return fenced([
    folder?.name ?? name,
    name === AKKA ? `Akka.NET ${index.akkaVersion}` : about?.paper,
    about?.givesUp && `Wrong on purpose. It ignores this rule: ${about.givesUp}`,
    ...isProgram ? [frame && `nodes = ${frame.nodes.length}`] : Object.entries(values).map(([key, value]) => `${key} = ${value}`),
    seed && `seed = ${seed}`,
    faults !== "none" && `faults = ${faults}`,
  ].filter(Boolean).join("\n"));
}

/** @type {(backend: Backend, link: Link) => string[]} */
function faultsOf(backend, { saved }) {
  const steps = stepsOf(backend, { saved });
  const shown = steps.length > MAX_STEPS ? [...steps.slice(0, MAX_STEPS), "… and more, which the link has"] : steps;
  const parts = (saved?.setup.faults ?? "none") === "none" ? [] : ["Random faults, which the seed above decides."];
  if (steps.length > 0) parts.push(fenced(shown.join("\n")));
  return parts.length > 0 ? parts : ["None."];
}

/**
 * @param {Backend} backend
 * @param {Link} link What its address holds, so with secrets masked.
 * @param {boolean} [hasSecrets] Then the run's own words may repeat them.
 * @returns {(address: string) => string}
 */
export const issueFor = (backend, link, hasSecrets) => address => {
  const files = Object.entries(withoutRemoved(link.edits ?? {}));
  const hocon = link.saved?.setup.hocon;
  return [
    `[Open this run in the ActorLab playground](${address})`,
    `### What went wrong, at ${backend.frame?.play?.name ?? "the start"}`,
    hasSecrets ? "Say here what happened. The run's messages are left out, because they may repeat a masked secret." : troublesOf(backend),
    "### What ran", subjectOf(backend, link), hocon && fenced(hocon, "hocon"),
    "### Faults and commands", ...faultsOf(backend, link),
    "### Code",
    files.length === 0 && "It is the playground's own, unchanged. The link shows it.",
    ...files.map(([path, text]) => `\`${path}\`\n${fenced(text, LANGUAGES[path.replace(/.*\./, "")])}`),
  ].filter(Boolean).join("\n\n");
};
