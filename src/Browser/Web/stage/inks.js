// The colours of the stage. A value has one colour there: in the shape that holds it, on a message that carries it, and in the caption.
import { make } from "../base/dom.js";

/** @typedef {Map<string, string>} Inks By value. */

/** The colours of Box.InkOf. */
const INKS = ["blue", "orange", "purple", "teal", "pink"];
/** A number or a single letter would be found in texts that do not mean the value. */
const VALUE = /^\p{L}[\p{L}\d]+$/u;
const BETWEEN_WORDS = /([^\p{L}\d]+)/u;

/** @param {number} number */
export const inkOf = number => INKS[Math.abs(number) % INKS.length];

/** @type {(actors: import("./view.js").Actor[]) => Inks} */
export const inksOf = actors =>
  new Map(actors.flatMap(({ face }) => face && VALUE.test(face.text) && INKS.includes(face.ink) ? [[face.text, face.ink]] : []));

/** @type {(text: string, inks: Inks) => string | undefined} That of the first value that the text names. */
export const inkIn = (text, inks) => text.split(BETWEEN_WORDS).map(word => inks.get(word)).find(Boolean);

/** @type {(text: string, inks: Inks) => unknown} */
export const withInks = (text, inks) => text.split(BETWEEN_WORDS).map(word => inks.has(word) ? make("b", { class: inks.get(word) }, word) : word);
