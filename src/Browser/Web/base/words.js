// Numbers, times and errors as text.

/** @type {(text: string, max: number) => string} */
export const shorten = (text, max) => text.length > max ? `${text.slice(0, max)}…` : text;

/** @param {number} micros Since the Unix epoch. */
export const clock = micros => new Date(micros / 1000).toTimeString().slice(0, 8);

/** @param {number} micros */
export const millis = micros => micros < 1e7 ? `${(Math.max(0, micros) / 1000).toFixed(1)} ms` : `${(micros / 1e6).toFixed(3)} s`;

/** @param {number} micros */
export const seconds = micros => `${(micros / 1e6).toFixed(1)} s`;

/** @param {number} value */
export const number = value => value.toLocaleString("en", { maximumFractionDigits: value < 10 ? 1 : 0 });

/** @type {(count: number, noun: string) => string} */
export const counted = (count, noun) => `${number(count)} ${noun}${count === 1 ? "" : "s"}`;

/** @param {string} name Of a check. One that is a sentence itself gets quotes, so that another sentence can speak of it. */
export const checkName = name => name.split(/ (?=\p{Ll})/u).length > 2 ? `“${name}”` : name;

/** @param {unknown} error */
export const messageOf = error => error instanceof Error ? error.message : String(error);
