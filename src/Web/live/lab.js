// The connection to the lab, and what the page knows of it.
// The playground replaces the engine: see play/backend.js.
import { clock } from "./dom.js";

export const lab = {
  frame: null, scenario: null, wanted: sessionStorage.getItem("scenario"), palettes: [], offers: null,
  engine: { execute, diagram, diagramPage, when: clock, isSimulated: false },
};

const SILENCE_MS = 4000, RETRY_MS = 1500;

export class Refusal extends Error {
  constructor(status, sentence) { super(sentence); this.status = status; }
}

async function ask(path, body, signal) {
  const response = await fetch(`/live/${path}`, {
    method: body === undefined ? "GET" : "POST",
    headers: { "Authorization": `Bearer ${sessionStorage.getItem("token")}`, "Content-Type": "application/json" },
    body: JSON.stringify(body), credentials: "omit", signal,
  });
  if (!response.ok) throw new Refusal(response.status, (await response.json().catch(() => ({}))).error ?? `The lab answered ${response.status}.`);
  return response;
}

// The lines of a response, as many at a time as have arrived.
async function* batches(response) {
  const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
  for (let rest = "", part; !(part = await reader.read()).done;) {
    const lines = (rest + part.value).split("\n");
    rest = lines.pop();
    if (lines.length) yield lines;
  }
}

// The outputs of a console command as they come. The last has its exit code.
async function* execute(call, signal) {
  for await (const lines of batches(await ask("api/pbm/execute", call, signal))) yield* lines.map(line => JSON.parse(line));
}

// The data of a space-time diagram, as JSON text: up to now, or up to the violation of a property.
async function diagram(scenario, property, signal) {
  return (await ask(`api/diagram?${new URLSearchParams({ scenario, property: property ?? "" })}`, undefined, signal)).text();
}

// The HTML that shows such data.
async function diagramPage() {
  return (await ask("diagram.html")).text();
}

async function signIn() {
  const code = location.hash.slice(1), hasSession = sessionStorage.getItem("token") !== null;
  history.replaceState(null, "", location.pathname);
  if (!code && !hasSession) throw new Refusal(401, "This tab has no session.");
  try {
    if (code) sessionStorage.setItem("token", (await (await ask("session", code)).json()).token);
  } catch (error) {
    if (!hasSession) throw error;
  }
}

// Reads frames until the session ends. Whenever the last frame is no longer the present, onTrouble gets the reason.
export async function follow(onFrame, onTrouble) {
  for (let silence; ; await new Promise(resume => setTimeout(resume, RETRY_MS))) {
    const reading = new AbortController();
    try {
      await signIn();
      lab.palettes = (await (await ask("api/pbm/definitions")).json()).palettes;
      lab.offers = await (await ask("api/offers")).json();
      for await (const lines of batches(await ask("api/frames", undefined, reading.signal))) {
        clearTimeout(silence);
        silence = setTimeout(onTrouble, SILENCE_MS, "The lab is not answering. This is the last that it sent.");
        onFrame(JSON.parse(lines.at(-1)));
      }
      onTrouble("The lab closed the connection.");
    } catch (error) {
      if (error.status === 400 || error.status === 401) return onTrouble(`${error.message} For a new link, run: pbm ${location.host} live link`);
      onTrouble(error.status ? error.message : "The lab has ended, or cannot be reached. Start it with lab up, which prints a new link.");
      console.debug(error);
    } finally {
      clearTimeout(silence);
      reading.abort();
    }
  }
}

export const hasCommand = (palette, command) => lab.palettes.some(one => one.name === palette && one.commands.some(({ name }) => name === command));

export const lifeOf = name => lab.frame.nodes.find(node => node.name === name).life;

export const nodesThatAre = life => lab.frame.nodes.filter(node => node.life === life).map(node => node.name);

// Of the running nodes that believe they lead, the one with the highest term.
export const leader = () => lab.scenario?.parts
  .filter(part => part.leads !== undefined && lifeOf(part.node) === "running").sort((a, b) => b.leads - a.leads)[0];
