// Code of the kind "actors" has a class Branch and no Main. Links and browsers still keep it, and so does the built-in bank.
import { loadJson } from "./site.js";

const REQUESTS = ["Deposit", "BalanceOf", "TakeTickets", "LastTicket", "Visit", "KnownVisits", "DisplayedTicket", "Stall"];

/** @param {Record<string, string>} files Gives the methods of their Branch that customers call. */
export function requestsIn(files) {
  const source = Object.values(files).filter(text => /\bclass Branch\b/.test(text)).join("\n").replace(/\/\/.*|\/\*[\s\S]*?\*\//g, "");
  return REQUESTS.filter(name => new RegExp(`public\\s+(async\\s+)?Task<long>\\s+${name}\\s*\\(`).test(source));
}

/** @type {(sources: Record<string, string>, hocon: string, nodes: number) => Promise<Record<string, string>>} Makes a program of it. */
export async function projectAround(sources, hocon, nodes) {
  /** @type {Record<string, string>} */
  const files = await loadJson("akka-project.json");
  const requests = requestsIn(sources);
  /** @param {string} line Of the description, which has a workload on each line. */
  const isServed = line => [...line.matchAll(/At\(node\)\.(\w+)/g)].every(([, method]) => requests.includes(method));
  files["BankTest.cs"] = files["BankTest.cs"].replace("{nodes}", `${nodes}`).split("\n").filter(isServed).join("\n");
  files["Bank/bank.hocon"] = hocon;
  for (const [name, text] of Object.entries(sources)) files[`Bank/Actors/${name}`] = text;
  return files;
}
