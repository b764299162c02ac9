// A run as the text of a bug report, in Markdown.
import { seconds } from "../base/words.js";
import { AKKA, index } from "./site.js";
import { withoutRemoved } from "./work.js";

/** @typedef {import("./engine-backend.js").EngineBackend} Backend */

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
    ...verdicts.filter(({ standing }) => standing === "broken").map(({ name, sentence }) => `${name} is broken. ${sentence}`),
    ...verdicts.filter(({ standing }) => standing === "notJudged").map(({ name, sentence }) => `${name} is undecided. ${sentence}`),
    ...scenario?.parts.flatMap(({ node, trouble }) => trouble ? [`${node}: ${trouble}`] : []) ?? [],
    ...frame?.akka?.actors?.troubles.map(({ at, text }) => `At ${seconds(at)}: ${text}`) ?? [],
    ...frame?.akka?.explanation.filter(({ topic }) => topic !== "calm").map(({ text }) => text) ?? [],
  ];
  if (!frame) return "It has not run.";
  const ending = frame.play?.ending ? [frame.play.ending] : [];
  return found.length > 0 ? fenced([...found, ...ending].join("\n")) : "The playground has found nothing so far. Say here what you expected.";
}

/** @param {Backend} backend A move of a watched run is a time in microseconds, and perhaps a command. */
function stepsOf({ frame, moves }) {
  const play = frame?.play;
  if (play?.saved.setup.steered) return moves.slice(1);
  return (play?.saved.branches?.[play.branch] ?? []).map(move => move.match(/^@(\d+) (.+)/s))
    .flatMap(match => match && Number(match[1]) <= (frame?.now ?? 0) ? [`${(Number(match[1]) / 1e6).toFixed(3)} s  ${match[2]}`] : []);
}

/**
 * @param {Backend} backend
 * @param {import("./types.js").Link} link What its address holds, so with secrets masked.
 * @returns {(address: string) => string}
 */
export const issueFor = (backend, { saved, folder, edits = {} }) => address => {
  const { name, values = {}, seed, faults = "none", hocon } = saved?.setup ?? {};
  const steps = stepsOf(backend);
  const files = Object.entries(withoutRemoved(edits));
  const settings = [...Object.entries(values).map(([key, value]) => `${key} = ${value}`), seed && `seed = ${seed}`, faults !== "none" && `faults = ${faults}`];
  return [
    `[Open this run in the ActorLab playground](${address})`,
    `### What went wrong, at ${backend.frame?.play?.name ?? "the start"}`, troublesOf(backend),
    "### What ran", fenced([folder?.name ?? name, name === AKKA ? `Akka.NET ${index.akkaVersion}` : backend.about?.paper, ...settings].filter(Boolean).join("\n")),
    hocon && fenced(hocon, "hocon"),
    "### Faults and commands",
    steps.length > 0 ? fenced([...steps.slice(0, MAX_STEPS), steps.length > MAX_STEPS && "… and more, which the link has"].filter(Boolean).join("\n")) : "None.",
    "### Code",
    files.length === 0 && "It is the playground's own, unchanged. The link shows it.",
    ...files.map(([path, text]) => `\`${path}\`\n${fenced(text, LANGUAGES[path.replace(/.*\./, "")])}`),
  ].filter(Boolean).join("\n\n");
};
