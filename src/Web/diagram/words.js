// Events and messages in words.
const typeOf = i => E.message[i] >= 0 ? M.type[E.message[i]] : -1;

function timeText(at) {
  if (isSteps) return "step " + at;
  return at >= 1e6 ? (at / 1e6).toFixed(at % 1000 ? 6 : 3) + " s" : at >= 1000 ? (at / 1000).toFixed(3) + " ms" : at + " µs";
}

function spanText(micros) {
  return micros >= 1e6 ? (micros / 1e6).toFixed(2) + " s" : micros >= 1000 ? (micros / 1000).toFixed(micros < 1e4 ? 1 : 0) + " ms" : micros + " µs";
}

// Labels for the diagram, the longest first: it shows the first that fits.
function labels(i) {
  const said = text(E.text[i]);
  switch (kindOf(i)) {
    case "deliver": case "operation": case "send": return gistsOf(said);
    case "note": return [6, 4, 3, 2, 1].map(words => said.split(" ").slice(0, words).join(" "));
    case "expire": return [said];
    case "step": return [said.includes(": ") ? said.slice(said.indexOf(": ") + 2) : said];
    case "drop": case "duplicate": return [];
    default: return [kindOf(i)];
  }
}

// What a message carries, without the number that a reliable link gave it.
const carried = said => said.replace(/^\d+: /, "");
// A user's operation says what its command says. A long text has lost its end.
const commandIn = said => /^Invoke \{ Operation = \d+, Command = (.*?)(?:(?:, Limit = [^ ]+)? \})?$/s.exec(said)?.[1] ?? said;
// A label and its first word, unless that word says nothing alone.
const shortened = label => /^(the|an?|I|no|who) /.test(label) ? [label] : [label, label.split(/[ :]/)[0]];
const gists = new Map();
function gistsOf(said) {
  if (!gists.has(said)) gists.set(said, ownLabels.has(said) ? shortened(ownLabels.get(said)) : gist(commandIn(carried(said))));
  return gists.get(said);
}

function gist(said) {
  const type = said.split(/[ {(]/, 1)[0];
  if (!said.startsWith(type + " {")) return said.length > 30 ? [type] : [...new Set([said, type])];
  const fields = [];
  for (const [, name, value] of said.matchAll(/[{,] (\w+) = ("[^"]*"|[^\s{}[\],"]+)(?=,| })/g)) {
    const plain = value.replace(/"/g, ""), isKnown = plain.length > 2 && fields.some(field => field[1] === plain);
    if (!/^(Operation|Sent)$/.test(name) && !/^(null|true|false)$/i.test(value) && !isKnown) fields.push([name.toLowerCase(), plain]);
  }
  const [one, other] = fields, isClear = other && /\D/.test(one[1] + other[1]);
  return [
    isClear ? `${type} ${one[1]} ${other[1]}` : other && `${type} ${one.join(" ")}, ${other.join(" ")}`, one && !/\D/.test(one[1]) && `${type} ${one.join(" ")}`, one && `${type} ${one[1]}`,
  ].filter(words => words && words.length <= 32).concat(type);
}

// What happened, in words.
const inFull = said => { const number = /^(\d+): /.exec(said); return number ? `${carried(said)} (number ${number[1]} on its link)` : said; };
function sentence(i) {
  const said = inFull(text(E.text[i]));
  const letter = E.message[i] >= 0 ? inFull(text(M.text[E.message[i]])) : "";
  switch (kindOf(i)) {
    case "deliver": return "receives " + said + " from " + laneName(E.peer[i]);
    case "operation": return "is asked for " + said;
    case "expire": return "timer " + said + " expires";
    case "drop": return said + ": " + letter + " to " + laneName(E.peer[i]);
    case "duplicate": return letter + " to " + laneName(E.peer[i]) + " gets a second copy";
    case "boot": return "boots" + (said ? ": " + said : "");
    case "crash": return "crashes" + (said ? ": " + said : "");
    case "stop": return "stops" + (said ? ": " + said : "");
    case "restart": return "restarts";
    case "pause": return "pauses";
    case "resume": return "goes on";
    case "send": return "sends " + said;
    default: return said;
  }
}

const placeName = i => E.lane[i] >= 0 ? laneName(E.lane[i]) : E.lane[i] <= -2 ? D.nodes[-2 - E.lane[i]] : E.kind[i] === STEP ? "" : "network";
