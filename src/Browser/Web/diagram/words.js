// Events and messages in words.
import { number } from "../base/words.js";
import { NO_EFFECT } from "./data.js";

/** @param {number} micros */
export function duration(micros) {
  if (micros >= 1e6) return `${(micros / 1e6).toFixed(2)} s`;
  return micros >= 1000 ? `${(micros / 1000).toFixed(micros < 1e4 ? 1 : 0)} ms` : `${micros} µs`;
}

/** @param {string} text A message, which may begin with the number that a reliable link gave it. */
const inFull = text => text.replace(/^(\d+): (.*)/s, "$2 (number $1 on its link)");

/** @param {string} text A user's operation says what its command says. A long text has lost its end. */
const commandIn = text => /^Invoke \{ Operation = \d+, Command = (.*?)(?:(?:, Limit = [^ ]+)? \})?$/s.exec(text)?.[1] ?? text;

/** @param {string} label It is followed by its first word, unless that word says nothing alone. */
const withFirstWord = label => /^(the|an?|I|no|who) /.test(label) ? [label] : [label, label.split(/[ :]/)[0]];

/** @param {string} text A record as C# prints it. Its labels are its type with two fields, with one, and alone. */
function labelsOfRecord(text) {
  const type = text.split(/[ {(]/, 1)[0];
  if (!text.startsWith(`${type} {`)) return text.length > 30 ? [type] : [...new Set([text, type])];
  /** @type {{name: string, value: string}[]} */
  const fields = [];
  for (const [, name, printed] of text.matchAll(/[{,] (\w+) = ("[^"]*"|[^\s{}[\],"]+)(?=,| })/g)) {
    const value = printed.replaceAll('"', "");
    const isRepeated = value.length > 2 && fields.some(field => field.value === value);
    if (isRepeated || /^(Operation|Sent)$/.test(name) || /^(null|true|false)$/i.test(printed)) continue;
    fields.push({ name: name.toLowerCase(), value });
  }
  const [first, second] = fields;
  const endings = [];
  if (second && /\D/.test(first.value + second.value)) endings.push(`${first.value} ${second.value}`);
  else if (second) endings.push(`${first.name} ${first.value}, ${second.name} ${second.value}`);
  if (first && !/\D/.test(first.value)) endings.push(`${first.name} ${first.value}`);
  if (first) endings.push(first.value);
  return endings.map(ending => `${type} ${ending}`).filter(label => label.length <= 32).concat(type);
}

export class Words {
  #trace;
  #labels;

  /** @param {import("./trace.js").Trace} trace */
  constructor(trace) {
    this.#trace = trace;
    this.#labels = new Map(trace.illustration.labels.map(([message, label]) => [message, withFirstWord(label)]));
    // A node may have been killed before it saved the trace of a receipt, so cluster traces cannot tell that a message is still coming.
    this.inFlight = trace.data.source === "cluster" ? "without a known receipt" : "still in flight";
  }

  /** @param {number} event */
  time(event) {
    const at = this.#trace.events.at[event];
    if (this.#trace.countsSteps) return `step ${at}`;
    if (at >= 1e6) return `${(at / 1e6).toFixed(at % 1000 ? 6 : 3)} s`;
    return at >= 1000 ? `${(at / 1000).toFixed(3)} ms` : `${at} µs`;
  }

  /** @param {number} event Those that the diagram folds into others have numbers too in lab replay. */
  position(event) {
    const { count, data, events } = this.#trace;
    const inReplay = data.source === "simulator" ? ` (${number(events.index[event])} in lab replay)` : "";
    return `event ${number(event + 1)} of ${number(count)}${inReplay}, ${this.time(event)}`;
  }

  /** @param {number} event */
  place(event) {
    const trace = this.#trace;
    const lane = trace.events.lane[event];
    if (lane >= 0) return trace.laneName(lane);
    return trace.data.nodes[trace.nodeOf(lane)] ?? (trace.kindOf(event) === "step" ? "" : "network");
  }

  /** @param {number} event Its longest label comes first, and the diagram shows the first that fits. */
  labels(event) {
    const text = this.#trace.text(this.#trace.events.text[event]);
    const kind = this.#trace.kindOf(event);
    if (this.#trace.data.sentences && kind !== "drop") return withFirstWord(text);
    switch (kind) {
      case "deliver": case "operation": case "send": return this.messageLabels(text);
      case "note": return [6, 4, 3, 2, 1].map(words => text.split(" ", words).join(" "));
      case "expire": return [text];
      case "step": return [text.replace(/^.*?: /s, "")];
      case "drop": case "duplicate": return [];
      default: return [kind];
    }
  }

  /** @param {string} text */
  messageLabels(text) {
    const labels = this.#labels.get(text) ?? labelsOfRecord(commandIn(text.replace(/^\d+: /, "")));
    this.#labels.set(text, labels);
    return labels;
  }

  /** @param {number} event */
  sentence(event) {
    const trace = this.#trace;
    if (trace.data.sentences) return trace.data.sentences[event];
    const text = inFull(trace.text(trace.events.text[event]));
    const message = this.message(trace.events.message[event]);
    const peer = trace.laneName(trace.events.peer[event]);
    const reason = text && `: ${text}`;
    switch (trace.kindOf(event)) {
      case "deliver": return `receives ${text} from ${peer}`;
      case "operation": return `is asked for ${text}`;
      case "expire": return `timer ${text} expires`;
      case "drop": return `${text}: ${message} to ${peer}`;
      case "duplicate": return `${message} to ${peer} gets a second copy`;
      case "boot": return `boots${reason}`;
      case "crash": return `crashes${reason}`;
      case "stop": return `stops${reason}`;
      case "restart": return "restarts";
      case "pause": return "pauses";
      case "resume": return "goes on";
      case "send": return `sends ${text}`;
      default: return text;
    }
  }

  /** @param {number} event */
  placeAndSentence(event) {
    return this.#trace.data.sentences ? this.sentence(event) : `${this.place(event)} ${this.sentence(event)}`;
  }

  /** @param {number} message */
  message(message) {
    return message < 0 ? "" : inFull(this.#trace.text(this.#trace.messages.text[message]));
  }

  /** @param {number} message */
  fate(message) {
    const { messages, events, countsSteps } = this.#trace;
    if (messages.lost[message] === NO_EFFECT) return "without effect";
    if (messages.to[message] < 0) return this.inFlight;
    if (messages.lost[message]) return "lost";
    const at = events.at[messages.to[message]];
    return countsSteps ? `received at step ${at}` : `received after ${duration(at - messages.sent[message])}`;
  }
}
