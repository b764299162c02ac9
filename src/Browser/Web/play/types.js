// What links, the site's index and the engine's other answers hold. Fields that are null there are missing here.

/**
 * @typedef {{name: string, steered?: boolean, values?: Record<string, number>, seed?: number, faults?: string, users?: string,
 *   millis?: number, world?: Record<string, number | boolean>, file?: string, origin?: object, hocon?: string,
 *   properties?: string[], cluster?: object, answersFrom?: number}} Setup
 * @typedef {{setup: Setup, branches?: string[][], branch?: number, at?: number}} Saved A run, as links keep it.
 * @typedef {{holds?: boolean, sentence: string, way: string[], values: string[]}} Answer What the checker found.
 * @typedef {{file: string, line: number, column: number, endLine: number, endColumn: number, text: string, isWarning?: boolean,
 *   isOfTab?: boolean, id?: string}} Mistake
 * @typedef {{name: string, path: string, source?: string, command?: string, isChosen: boolean, isLeftOut: boolean}} Program
 *   A project that can be started, with the file to show for it.
 * @typedef {NonNullable<import("../run/requests.js").Use["kind"]>} CodeKind
 * @typedef {{kind: CodeKind, assembly: string, task?: string, packs?: string[]}} Compiled
 *
 * @typedef {{name: string, goal: string, property: string, watched: Setup, steered?: Setup, solution?: string[]}} Puzzle
 *   The settings in which the simulator and the checker catch a mutant. It is a level if a solution is known.
 * @typedef {{name: string, summary: string, paper: string, scenarios: string[], values: Record<string, number>, nodes: number, role?: string,
 *   title: string, aliases: string[], seed: number, users?: string, moves?: string[], at?: number,
 *   puzzles: {name: string, goal: string}[]}} Algorithm
 * @typedef {{name: string, title: string, opens: string, idea: string, lessons?: string[], aliases?: string[], actors?: string}} Topic
 *   A card of the front page. It `opens` a scenario or a model. `actors` is an example that has its algorithm as ordinary actors.
 * @typedef {{name: string, summary: string, paper: string, hasRoles: boolean, isLock: boolean}} Model
 * @typedef {{file: string, assemblies: string[]}} Pack
 * @typedef {{akkaVersion: string, holders: Record<string, string>, algorithms: Algorithm[], models: Model[], exercises: {name: string, summary: string}[],
 *   chapters: {title: string, topics: Topic[]}[], paths: Path[], featured: Record<string, Record<string, string>>,
 *   course: {lesson: string, topic: string, chapter: string}[], readings: string[], programs: {name: string}[],
 *   lessons: {name: string, title: string, steps: number, releasedSteps?: number, levels: number[], levelTitles: string[],
 *     runsPrograms: boolean, terms: string}[],
 *   packs: Record<string, Pack>}} Index
 *   `featured` has the titles of puzzles, by topic and mutant. `readings` are the names that may follow #read/.
 * @typedef {{name: string, title: string, summary: string, lessons: string[], finale: {href: string, title: string}}} Path
 * @typedef {{title: string, element: HTMLElement, target?: HTMLElement, tab?: "Learn" | "Read", isOf?: (topic: Topic) => unknown,
 *   lessons?: string[]}} Page Something to read. It opens at its `target`.
 * @typedef {(parts: string[], left: AbortSignal) => Promise<Page>} PageMaker It gets the parts of the address after the first.
 *
 * @typedef {{name: string, topic: string, title: string, answer: string, values?: Record<string, number>, settings?: string[],
 *   script: string[], shows: string}} Question About Akka.Cluster. Each line of its script is a time in seconds and a command, and the last
 *   has only a time. A spec looks for the words of `shows` on the page.
 * @typedef {{name: string, title: string, summary: string, values?: Record<string, number>, settings?: string[], script?: string[],
 *   answersFrom?: number, hint?: string, fix?: {file: string, wrong: string, right: string}, topic?: string,
 *   opening?: string[], attack?: string[]}} Application
 *   A program that a reader can edit. One with a script, like that of a question, is a puzzle. One with an attack has a
 *   mistake that those moves bring out.
 * @typedef {{kind: CodeKind | "model" | "actors", name: string}} Folder Whose source is meant.
 * @typedef {{saved?: Saved, folder?: Folder, edits?: import("./work.js").Edits, puzzle?: string, shows?: string[], valency?: boolean,
 *   hidesFigure?: boolean, showsCode?: boolean, question?: Question,
 *   lesson?: {name: string, text: string}, drop?: {name: string, files?: Record<string, string>, remarks?: string[]}}} Link
 *   What an address asks for. A figure of the course `shows` the figures with these titles. A `drop` has files when it is new.
 */

export {};
