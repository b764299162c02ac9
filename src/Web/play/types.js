// What the engine sends, beside the frame of the live page. Fields that are null there are missing here.

/**
 * @typedef {import("../live/held.js").Turn} Turn
 * @typedef {import("../live/figure-pen.js").Figure} Figure
 * @typedef {{name: string, steered?: boolean, values?: Record<string, number>, seed?: number, faults?: string, users?: string,
 *   millis?: number, world?: Record<string, number | boolean>, file?: string, origin?: object}} Setup
 * @typedef {{setup: Setup, branches?: string[][], branch?: number, at?: number}} Saved A run, as links keep it.
 * @typedef {{move: string, kind: string, about: string, turn: Turn}} Offer
 * @typedef {{file: string, number: number}} Line
 * @typedef {{at: number, length: number, name: string, ending?: string, nextDue?: number, nextCommand?: string, branch: number,
 *   branches: string[], variables: {name: string, value: string, hasChanged: boolean}[], lines: Line[], offers?: Offer[],
 *   moreOffers: number, saved: Saved}} Play
 * @typedef {{name: string, summary: string, usual: number, min: number, max: number, isSwitch: boolean}} Parameter
 * @typedef {{name: string, commands: {name: string, example: string}[]}} Palette
 * @typedef {{summary: string, paper: string, hasRoles: boolean, decides: boolean, messages: string[], givesUp?: string, variants: string[],
 *   faults?: Record<string, number>, parameters: Parameter[], palettes: Palette[]}} About What does not change during a run.
 * @typedef {import("../live/held.js").Scenario & {verdicts: {name: string, standing: string}[],
 *   figures?: Figure[]}} Scenario
 * @typedef {import("../live/stage-view.js").Cluster & {now: number, events: import("../live/stage-types.js").EventFrame[],
 *   scenarios: Scenario[], play: Play, about?: About, trouble?: string}} Frame
 * @typedef {{holds?: boolean, sentence: string, way: string[], values: string[]}} Answer What the checker found.
 * @typedef {{file: string, line: number, column: number, endLine: number, endColumn: number, text: string}} Mistake
 * @typedef {{kind: string, assembly: string, task?: string}} Compiled
 *
 * @typedef {{name: string, goal: string, property: string, watched: Setup, steered?: Setup, solution?: string[], loopsTo?: number}} Puzzle
 *   The settings in which the simulator and the checker catch a mutant.
 * @typedef {{name: string, summary: string, paper: string, scenarios: string[], values: Record<string, number>, nodes: number, role?: string,
 *   title: string, aliases: string[], seed: number, puzzles: {name: string, goal: string}[]}} Algorithm
 * @typedef {{name: string, title: string, opens: string, idea: string, lessons?: string[], aliases?: string[]}} Topic
 *   A card of the front page. It `opens` a scenario or a model.
 * @typedef {{name: string, summary: string, paper: string, hasRoles: boolean, isLock: boolean}} Model
 * @typedef {{file: string, assemblies: string[]}} Pack
 * @typedef {{holders: Record<string, string>, algorithms: Algorithm[], models: Model[], exercises: {name: string, summary: string}[],
 *   chapters: {title: string, topics: Topic[]}[],
 *   lessons: {name: string, title: string, steps: number, runnable: number}[], packs: Record<string, Pack>}} Index
 *
 * @typedef {{kind: string, name: string}} Folder Whose source is meant: its kind is classic, model, own or exercise.
 * @typedef {{saved?: Saved, folder?: Folder, edits?: Record<string, string>, puzzle?: string, shows?: string[], valency?: boolean,
 *   hidesFigure?: boolean}} Link
 *   What an address asks for. A figure of the course `shows` the figures with these titles.
 */

export {};
