// A reader's actors as an ordinary Akka.NET solution, with a description for the lab.
import { requestsIn } from "./akka-backend.js";
import { loadJson } from "./site.js";
import { zipOf } from "./zip.js";

/** @type {(sources: Record<string, string>, hocon: string, nodes: number) => Promise<Blob>} */
export async function projectOf(sources, hocon, nodes) {
  /** @type {Record<string, string>} */
  const files = await loadJson("akka-project.json");
  const requests = requestsIn(sources);
  /** @param {string} line Of the description, which has a workload on each line. */
  const isServed = line => [...line.matchAll(/At\(node\)\.(\w+)/g)].every(([, method]) => requests.includes(method));
  files["BankTest.cs"] = files["BankTest.cs"].replace("{nodes}", `${nodes}`).split("\n").filter(isServed).join("\n");
  files["Bank/bank.hocon"] = hocon;
  for (const [name, text] of Object.entries(sources)) files[`Bank/Actors/${name}`] = text;
  return zipOf(files);
}
