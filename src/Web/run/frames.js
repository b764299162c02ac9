// Generated from the C# records of the same names: see FrameTypeTests.

/**
 * @typedef {{now: number, nodes: NodeFrame[], cuts: string[], rules: RuleFrame[], scenarios: ScenarioFrame[], events: EventFrame[],
 *   millis: number, flaps: boolean, bands: FaultBand[], experiment: import("./backend.js").Output[], isApplication: boolean,
 *   isProgram: boolean, play?: PlayFrame, about?: AboutFrame, trouble?: string, reply?: ReplyFrame}} Frame
 * @typedef {{path: string, type: string, disk: FieldFrame[], memory: FieldFrame[], source?: string}} ActorDetails
 * @typedef {{name: string, life: string, pid?: number, machine?: string}} NodeFrame
 * @typedef {{id: string, text: string}} RuleFrame
 * @typedef {{name: string, parameters: Record<string, number>, summary: string, legend: string, hasLeaders: boolean, parts: PartFrame[],
 *   verdicts?: VerdictFrame[], suggestedRate?: number, load?: LoadStatus, operations: LoggedOperation[], periods: PeriodFrame[],
 *   traits?: ScenarioTraits, figures?: import("../figure/pen.js").Figure[], stage?: StageFrame, path?: string,
 *   time?: TimeFrame}} ScenarioFrame
 * @typedef {{at: number, kind: string, text: string, scenario?: string}} EventFrame
 * @typedef {{from: number, to?: number, text: string}} FaultBand
 * @typedef {{at: number, length: number, name: string, branch: number, branches: string[], saved: import("../play/types.js").Saved,
 *   ending?: string, nextDue?: number, nextCommand?: string, waiting: string[], variables: VariableFrame[], lines: SourceLine[],
 *   offers?: OfferFrame[], moreOffers: number}} PlayFrame
 * @typedef {{summary: string, paper: string, hasRoles: boolean, decides: boolean, givesUp?: string, variants: string[],
 *   faults?: BudgetFrame, parameters: SettingFrame[], palettes: PaletteFrame[]}} AboutFrame
 * @typedef {{outputs: import("./backend.js").Output[], id?: string}} ReplyFrame
 * @typedef {{name: string, text: string, ink: string}} FieldFrame
 * @typedef {{node: string, caption: string, leads?: number, trouble?: string, rows: RowFrame[], actors?: ActorFrame[], sent: number,
 *   messages: SampleFrame[], highlights: Highlight[], tallies: LiveTally[], isTraitor: boolean}} PartFrame
 * @typedef {{name: string, claim: string, standing: string, sentence: string, at: number, verdict?: string, needsFreshStart: boolean,
 *   headline?: string}} VerdictFrame
 * @typedef {{rate: number, remark?: string}} LoadStatus
 * @typedef {{at: number, node: string, command: string, outcome: "ok" | "failed" | "unknown", answer: string,
 *   millis: number}} LoggedOperation
 * @typedef {{from: number, to: number, counts: CountsFrame}} PeriodFrame
 * @typedef {{messages: string[], setting?: Cell, keepsRealTime?: string, hasHighlights: boolean, loadDelay: number}} ScenarioTraits
 * @typedef {{layout: string, roles: string[], groups: GroupFrame[]}} StageFrame
 * @typedef {{now: number, flights: FlightFrame[], timers: TimerFrame[], steps: StepFrame[], slow?: number, until?: string,
 *   lastStep?: number}} TimeFrame
 * @typedef {{name: string, value: string, hasChanged: boolean}} VariableFrame
 * @typedef {{file: string, number: number}} SourceLine
 * @typedef {{move: string, kind: string, about: string, turn: ToldTurn}} OfferFrame
 * @typedef {{crashes: number, drops: number, duplicates: number}} BudgetFrame
 * @typedef {{name: string, summary: string, usual: number, min: number, max: number, isSwitch: boolean}} SettingFrame
 * @typedef {{name: string, commands: CommandFrame[]}} PaletteFrame
 * @typedef {{name: string, cells: StateCell[], first?: number, note?: string, shouldAgree: boolean}} RowFrame
 * @typedef {{role: string, status?: string, ink: string, isTraitor: boolean, fields: FieldFrame[], row?: string,
 *   tally?: LiveTally}} ActorFrame
 * @typedef {{to: string, name: string, isLost: boolean, age: number, isLie: boolean, fromRole?: string, toRole?: string}} SampleFrame
 * @typedef {{kind: "election" | "decision" | "cut", text: string}} Highlight
 * @typedef {{what: string, has: number, needs: number}} LiveTally
 * @typedef {{answered: number, refused: number, unknown: number, millis: number, maxMillis: number}} CountsFrame
 * @typedef {{text: string, tone: "plain" | "good" | "bad" | "warn" | "dim" | "strong", value?: number | boolean}} Cell
 * @typedef {{label: string, ink: string, members: string[]}} GroupFrame
 * @typedef {{id: number, message: MessageFrame, left: number, due?: number, from?: NodeId, to?: NodeId, isOnLink?: boolean,
 *   isLost?: boolean, waitsForDisk: boolean, commands?: string[]}} FlightFrame
 * @typedef {{role: string, name: string, due: number, length: number}} TimerFrame
 * @typedef {{number: number, at: number, turn: ToldTurn, label?: string}} StepFrame
 * @typedef {{role: string, what: string, why: string, sends: string, highlight?: Highlight, isAsked: boolean, answers: boolean,
 *   kinds: string[]}} ToldTurn
 * @typedef {{name: string, description: string, example?: string, parameters: ParameterFrame[]}} CommandFrame
 * @typedef {{text: string, group?: number, isPending: boolean, detail?: string, place?: TreePlace}} StateCell
 * @typedef {{key: SenderFrame, to: string, name: string, label?: string, text: string, isLie: boolean, lostTo?: string, delay?: number,
 *   overtakes?: boolean}} MessageFrame
 * @typedef {{name: string}} NodeId
 * @typedef {{name: string, description: string, kind: string, positional: boolean, mandatory: boolean, mayBeEmpty: boolean,
 *   allowed: string[], minimum?: number, maximum?: number}} ParameterFrame
 * @typedef {{id: number, parent: number, depth: number, isHead: boolean}} TreePlace
 * @typedef {{from: string, number?: number}} SenderFrame
 */

export {};
