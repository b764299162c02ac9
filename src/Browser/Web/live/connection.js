// Requests to the lab that serves this page, with the token of this tab.

export class Refusal extends Error {
  /**
   * @param {number} status
   * @param {string} sentence
   */
  constructor(status, sentence) {
    super(sentence);
    this.status = status;
  }
}

/** @type {(path: string, body?: unknown, signal?: AbortSignal) => Promise<Response>} */
export async function ask(path, body, signal) {
  const response = await fetch(`/live/${path}`, {
    method: body === undefined ? "GET" : "POST",
    headers: { "Authorization": `Bearer ${sessionStorage.getItem("token")}`, "Content-Type": "application/json" },
    body: JSON.stringify(body),
    credentials: "omit",
    signal,
  }).catch(() => Promise.reject(new Error("The lab did not answer.")));
  if (response.ok) return response;
  const { error = `The lab answered ${response.status}.` } = await response.json().catch(() => ({}));
  throw new Refusal(response.status, error);
}

/** @param {Response} response Yields its lines, as many at a time as have arrived. */
export async function* batchesOf({ body }) {
  if (!body) return;
  const reader = body.pipeThrough(new TextDecoderStream()).getReader();
  let rest = "";
  for (let part = await reader.read(); !part.done; part = await reader.read()) {
    const lines = (rest + part.value).split("\n");
    rest = lines.pop() ?? "";
    if (lines.length > 0) yield lines;
  }
}

/** @type {import("../run/backend.js").Backend["execute"]} Runs a command in the lab's console. */
export async function* executeInLab({ palette, command, arguments: values = {} }, signal) {
  try {
    const response = await ask("api/pbm/execute", { palette, command, arguments: values }, signal);
    for await (const lines of batchesOf(response)) yield* lines.map(line => JSON.parse(line));
  } catch (error) {
    if (error instanceof Refusal) throw error;
    throw new Error(`${signal?.aborted ? "Stopped" : "The lab did not answer"}. It is unknown whether this took effect.`);
  }
}

/** Exchanges the code in the address for a token. */
export async function signIn() {
  const code = location.hash.slice(1);
  const hasSession = sessionStorage.getItem("token") !== null;
  history.replaceState(null, "", location.pathname);
  if (!code && !hasSession) throw new Refusal(401, "This tab has no session.");
  try {
    if (code) sessionStorage.setItem("token", (await (await ask("session", code)).json()).token);
  } catch (error) {
    if (!hasSession) throw error;
  }
}
