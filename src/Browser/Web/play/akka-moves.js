// The built-in bank takes `bank` commands, and a program `client` commands. A run keeps its requests when its code changes between them.

/** @typedef {import("./types.js").Saved} Saved */
/** @typedef {[RegExp, string][]} Dictionary */

/** The bank's description has the keys account-0 to account-29. */
const ACCOUNT = "(account-[12]?\\d)";

/** @type {Dictionary} */
const TO_CLIENT = [
  [new RegExp(`^bank deposit ${ACCOUNT} (\\d+)$`), "client write $1 $2"], [new RegExp(`^bank balance ${ACCOUNT}$`), "client read $1"],
  [/^bank ticket$/, "client write tickets-0 1"], [/^bank (visit|display)$/, "client call $1"],
];

/** @type {Dictionary} */
const TO_BANK = [
  [new RegExp(`^client write ${ACCOUNT} (\\d+)$`), "bank deposit $1 $2"], [new RegExp(`^client read ${ACCOUNT}$`), "bank balance $1"],
  [/^client write tickets-0 1$/, "bank ticket"], [/^client call (visit|display)$/, "bank $1"],
];

/** @type {(line: string, dictionary: Dictionary) => string | undefined} Only `bank` has a timeout, and both name a node alike. */
function translate(line, dictionary) {
  const plain = line.replaceAll('"', "");
  const node = plain.match(/\s--node[\s=]+(\w+)/)?.[1];
  const bare = plain.replace(/\s--(node|timeout)[\s=]+\S+/g, "").replace(/\s+/g, " ").trim();
  const entry = dictionary.find(([pattern]) => pattern.test(bare));
  return entry && `${bare.replace(...entry)}${node ? ` --node ${node}` : ""}`;
}

/**
 * @param {Saved} saved
 * @param {boolean} isProgram Whether a program will take its steps.
 * @returns {{saved: Saved, leftOut: string[]}} Where a command has no counterpart, only its time is kept.
 */
export function translated(saved, isProgram) {
  const foreign = isProgram ? /^(@\d+)\s+(bank\s.*)$/ : /^(@\d+)\s+((?:client|program)\s.*)$/;
  /** @type {Set<string>} */
  const leftOut = new Set();
  const branches = saved.branches?.map(moves => moves.map(move => {
    const [, time, line] = move.match(foreign) ?? [];
    if (!line) return move;
    const counterpart = translate(line, isProgram ? TO_CLIENT : TO_BANK);
    if (!counterpart) leftOut.add(line);
    return counterpart ? `${time} ${counterpart}` : time;
  }));
  return { saved: branches ? { ...saved, branches } : saved, leftOut: [...leftOut] };
}
