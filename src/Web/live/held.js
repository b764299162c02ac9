// What a frame says of a scenario whose time is held. Times are microseconds of that time.
import { act } from "./actions.js";
import { lab } from "./lab.js";

/**
 * @typedef {{key: {from: string}, to: string, name: string, label?: string, text: string, lostTo?: string, isLie: boolean}} Message
 * @typedef {{id: number, message: Message, left: number, due?: number, isOnLink?: boolean, isSample?: boolean,
 *   waitsForDisk?: boolean, commands?: string[]}} Flight
 *   Without `due`, it waits for the reader. `commands` are those of `time` that apply to it, if the engine knows them.
 * @typedef {{role: string, name: string, due: number, length: number}} Timer
 * @typedef {{what: string, why: string, sends: string, isAsked?: boolean, highlight?: {kind: string, text: string}}} Turn
 * @typedef {{at: number, label?: string, turn: Turn}} Step
 * @typedef {{now: number, slow?: number, until?: string, flights: Flight[], timers: Timer[], steps: Step[]}} Time
 * @typedef {{messages: string[], keepsRealTime?: string, hasHighlights: boolean}} Traits
 * @typedef {{name: string, hasLeaders: boolean, traits?: Traits, time?: Time, stage?: import("./stage-types.js").StageFrame,
 *   parts: (import("./stage-view.js").Part & {highlights: {kind: string}[]})[]}} Scenario
 */

/** @returns {Scenario | undefined} The scenario in view. */
export const scenario = () => /** @type {Scenario | undefined} */ (/** @type {unknown} */ (lab.scenario));

/** @param {number} micros */
export const millis = micros => micros < 1e7 ? `${(Math.max(0, micros) / 1000).toFixed(1)} ms` : `${(micros / 1e6).toFixed(3)} s`;

/** @param {string} id Of an element that the page has. */
export const part = id => /** @type {HTMLElement} */ (document.getElementById(id));

/**
 * @param {string} command
 * @param {Record<string, string | number>} values
 */
export const steer = (command, values = {}) => act("time", command, { ...values, scenario: scenario()?.name });
