// Generated from the C# records of the same names: see FrameTypeTests.

/**
 * @typedef {{now: number, nodes: NodeFrame[], cuts: string[], rules: RuleFrame[], scenarios: ScenarioFrame[], events: EventFrame[],
 *   millis: number, flaps: boolean, bands: FaultBand[], experiment: import("./backend.js").Output[], isApplication: boolean,
 *   isProgram: boolean, akka?: AkkaFrame, play?: PlayFrame, about?: AboutFrame, trouble?: string, reply?: ReplyFrame}} Frame
 * @typedef {{path: string, type: string, disk: FieldFrame[], memory: FieldFrame[], source?: string}} ActorDetails
 * @typedef {{name: string, life: "starting" | "running" | "silent" | "paused" | "down", pid?: number, machine?: string}} NodeFrame
 * @typedef {{id: string, text: string, scenario?: string, delayMillis?: number}} RuleFrame
 * @typedef {{name: string, parameters: Record<string, number>, summary: string, legend: string, hasLeaders: boolean, parts: PartFrame[],
 *   verdicts?: VerdictFrame[], suggestedRate?: number, load?: LoadStatus, operations: LoggedOperation[], periods: PeriodFrame[],
 *   traits?: ScenarioTraits, figures?: import("../figure/pen.js").Figure[], stage?: StageFrame, time?: TimeFrame}} ScenarioFrame
 * @typedef {{at: number, kind: string, text: string, scenario?: string}} EventFrame
 * @typedef {{from: number, to?: number, text: string}} FaultBand
 * @typedef {{at: number, length: number, name: string, branch: number, branches: string[], saved: import("../play/types.js").Saved,
 *   ending?: string, exitCode?: number, progress?: string, nextDue?: number, nextCommand?: string, waiting: string[],
 *   variables: VariableFrame[], lines: SourceLine[], offers?: OfferFrame[], moreOffers: number}} PlayFrame
 * @typedef {{summary: string, paper: string, hasRoles: boolean, decides: boolean, givesUp?: string, variants: string[],
 *   faults?: BudgetFrame, parameters: SettingFrame[], palettes: PaletteFrame[]}} AboutFrame
 * @typedef {{outputs: import("./backend.js").Output[], id?: string}} ReplyFrame
 * @typedef {{name: string, text: string, ink: string, survivesCrash?: boolean}} FieldFrame
 * @typedef {{node: string, caption: string, leads?: number, trouble?: string, rows: RowFrame[], actors?: ActorFrame[], sent: number,
 *   messages: SampleFrame[], highlights: Highlight[], tallies: LiveTally[], isTraitor: boolean}} PartFrame
 * @typedef {{name: string, claim: string, verdict: string, sentence: string, at: number, needsFreshStart: boolean, headline?: string,
 *   caveat?: string}} VerdictFrame
 * @typedef {{rate: number, remark?: string}} LoadStatus
 * @typedef {{at: number, node: string, command: string, outcome: "ok" | "failed" | "unknown", answer: string,
 *   millis: number}} LoggedOperation
 * @typedef {{from: number, to: number, counts: CountsFrame}} PeriodFrame
 * @typedef {{messages: string[], setting?: Cell, keepsRealTime?: string, hasHighlights: boolean, loadDelay: number}} ScenarioTraits
 * @typedef {{layout: string, roles: string[], groups: GroupFrame[], arrows?: ArrowFrame[], outcomes?: OutcomeFrame[],
 *   numberName?: string}} StageFrame
 * @typedef {{now: number, flights: FlightFrame[], timers: TimerFrame[], steps: StepFrame[], slow?: number, until?: string,
 *   lastStep?: number}} TimeFrame
 * @typedef {{name: string, value: string, hasChanged: boolean}} VariableFrame
 * @typedef {{file: string, number: number}} SourceLine
 * @typedef {{move: string, kind: string, about: string, turn: ToldTurn, prompt?: string, flight?: number}} OfferFrame
 * @typedef {{crashes: number, drops: number, duplicates: number}} BudgetFrame
 * @typedef {{name: string, summary: string, usual: number, min: number, max: number, isSwitch: boolean}} SettingFrame
 * @typedef {{name: string, commands: CommandFrame[]}} PaletteFrame
 * @typedef {{name: string, cells: StateCell[], first?: number, note?: string, shouldAgree: boolean}} RowFrame
 * @typedef {{role: string, status?: string, ink: string, isTraitor: boolean, fields: FieldFrame[], row?: string, tally?: LiveTally,
 *   shape?: string, face?: FaceFrame, isLeader?: boolean, queue?: QueueFrame}} ActorFrame
 * @typedef {{to: string, name: string, isLost: boolean, age: number, isLie: boolean, fromRole?: string, toRole?: string}} SampleFrame
 * @typedef {{kind: "election" | "decision" | "cut", text: string}} Highlight
 * @typedef {{what: string, has: number, needs: number}} LiveTally
 * @typedef {{answered: number, refused: number, unknown: number, millis: number, maxMillis: number}} CountsFrame
 * @typedef {{text: string, tone: "plain" | "good" | "bad" | "warn" | "dim" | "strong", value?: number | boolean}} Cell
 * @typedef {{label: string, ink: string, members: string[]}} GroupFrame
 * @typedef {{from: string, to: string, label: string, ink: string}} ArrowFrame
 * @typedef {{value: string, standing: "decided" | "possible" | "notRuledOut" | "ruledOut"}} OutcomeFrame
 * @typedef {{id: number, message: MessageFrame, left: number, due?: number, from?: NodeId, to?: NodeId, isOnLink?: boolean,
 *   isLost?: boolean, waitsForDisk: boolean, commands?: string[]}} FlightFrame
 * @typedef {{role: string, name: string, due: number, length: number}} TimerFrame
 * @typedef {{number: number, at: number, turn: ToldTurn, label?: string}} StepFrame
 * @typedef {{role: string, what: string, why: string, sends: string, highlight?: Highlight, headline?: string, request?: string,
 *   isAsked: boolean, answers: boolean, isLocal: boolean, isOwnMessage: boolean, kinds: string[]}} ToldTurn
 * @typedef {{name: string, description: string, example?: string, parameters: ParameterFrame[]}} CommandFrame
 * @typedef {{text: string, group?: number, isPending: boolean, detail?: string, place?: TreePlace, label?: string}} StateCell
 * @typedef {{text: string, ink: string, isHollow: boolean}} FaceFrame
 * @typedef {{items: FieldFrame[], length: number}} QueueFrame
 * @typedef {{key: SenderFrame, to: string, name: string, label?: string, text: string, isLie: boolean, lostTo?: string, delay?: number,
 *   overtakes?: boolean}} MessageFrame
 * @typedef {{name: string}} NodeId
 * @typedef {{name: string, description: string, kind: string, positional: boolean, mandatory: boolean, mayBeEmpty: boolean,
 *   allowed: string[], minimum?: number, maximum?: number}} ParameterFrame
 * @typedef {{id: number, parent: number, depth: number, isHead: boolean}} TreePlace
 * @typedef {{from: string, number?: number}} SenderFrame
 * @typedef {{now: number, nodes: AkkaNode[], singletons: SingletonFrame[], explanation: AkkaSentence[], events: AkkaEvent[],
 *   log: AkkaLogLine[], entities: EntityStep[], starved?: string[], actors?: ActorsFrame, values?: HeldValue[], ownLog?: AkkaLogLine[],
 *   program?: ProgramFrame, parts?: string[]}} AkkaFrame
 * @typedef {{forLink?: string, used: HoconSetting[], ignored: IgnoredSetting[]}} SettingsReport
 * @typedef {{traceHash: string, requests: RequestTotals, events: AkkaEvent[]}} RunReport
 * @typedef {{lines: RecordLine[]}} SearchReport
 * @typedef {{hasFaults: boolean, before: string[], after: string[], limit: number, usual?: UsualOutcome}} SearchPlan
 * @typedef {{verdict: "notJudged" | "skipped" | "holds" | "reached" | "undecided" | "neverReached" | "violated", sentence?: string,
 *   command: string, moves: string[], printsOtherwise: boolean}} SeedTrial
 * @typedef {{name: string, version: number, run: number, hasStarted: boolean, moves: number, progress?: string, trouble?: string,
 *   choices: string[], notes: string[], servers?: string, forms: RequestForm[], canKeep: boolean, news?: string, isBadNews: boolean,
 *   why: string[], hasEarlier: boolean, earlierBranches: EarlierBranch[], work?: string, hasOwnRunBehind: boolean}} ProjectStatus
 * @typedef {{name: string, life: "starting" | "running" | "silent" | "paused" | "down", isStale: boolean, view?: NodeSnapshot,
 *   isStandalone: boolean}} AkkaNode
 * @typedef {{path: string, phase: "running" | "unknown" | "handingOver" | "takingOver" | "missing" | "duplicated", homes: string[],
 *   buffered: number, role?: string, next?: string, offer?: HandOverOffer, missingSince?: number, lastGapMillis?: number}} SingletonFrame
 * @typedef
 *   {{topic: "splitBrain" | "blockedJoin" | "downing" | "detector" | "membership" | "singleton" | "sharding" | "gossip" | "quarantine" | "calm" | "impairment" | "outside" | "balance",
 *   side: string[], text: string, subject?: string}} AkkaSentence
 * @typedef
 *   {{kind: "member" | "unreachable" | "reachable" | "leader" | "decision" | "quarantine" | "singleton" | "shards" | "restart" | "error",
 *   label: string, text: string, number: number, at: number, seenBy: string[], log?: AkkaLogLine, isOfCoordinator: boolean}} AkkaEvent
 * @typedef {{at: number, node: string, level: string, text: string}} AkkaLogLine
 * @typedef {{at: number, node: string, region: string, shard: string, entity: string, kind: string, lastEvent?: number}} EntityStep
 * @typedef {{actors: ShownActor[], hops: ShownHop[], troubles: RecordLine[], caption?: string, isStep: boolean, moves: MessageMove[],
 *   trail?: TrailFrame, open?: OpenActor, remark?: string}} ActorsFrame
 * @typedef {{node?: string, part: string, name: string, text: string, detail?: string}} HeldValue
 * @typedef {{replaced: string[], reading: string[], clients: "none" | "waiting" | "sending" | "finishing" | "finished", typedHop?: number,
 *   canJoin: boolean, clockRemark?: string, forms?: RequestForm[]}} ProgramFrame
 * @typedef {{node?: string, path: string, value: string, line: number, key: string}} HoconSetting
 * @typedef {{key: string, line: number, kind: "overridden" | "unknown" | "foreign" | "doubtful", reason: string}} IgnoredSetting
 * @typedef {{answered: number, lost: number, outageSeconds: number, summary?: string}} RequestTotals
 * @typedef {{at: number, text: string, hop: number, isTrouble: boolean, moment?: number, step?: number, stack?: string}} RecordLine
 * @typedef {{broken: string[], printed: string, logsError: boolean, exitCode?: number}} UsualOutcome
 * @typedef {{name: string, node: string, isRoute: boolean, target: string, kind: string, body: string}} RequestForm
 * @typedef {{id: number, steps: string[]}} EarlierBranch
 * @typedef {{node: string, uid: number, at: number, settings: SettingsView, gossip: GossipView, hasEnded: boolean, isShuttingDown: boolean,
 *   joining?: JoinView, heartbeats: HeartbeatView[], resolver?: ResolverView, refused: RefusedPeer[], singletons: ManagerView[],
 *   proxies: ProxyView[], regions: RegionView[], coordinators: CoordinatorView[], openBreakers: string[], mailboxes: MailboxView[],
 *   restarts: number, deadLetters: number, news?: NodeNews}} NodeSnapshot
 * @typedef {{from: string, to: string}} HandOverOffer
 * @typedef {{id: number, node: string, parent: number, name: string,
 *   kind: "own" | "code" | "region" | "shard" | "proxy" | "router" | "journal" | "stream" | "library" | "plumbing" | "nowhere",
 *   fields?: FieldFrame[], behaviour?: string, event?: FieldFrame, mailbox?: QueueFrame, stash?: QueueFrame, stages?: StreamStage[],
 *   folded: number, hasStopped: boolean, isAside: boolean}} ShownActor
 * @typedef {{id: number, from: string, to: string, label: string, text: string,
 *   standing: "delivered" | "current" | "inFlight" | "held" | "lost", order: number, moves: MessageMove[], way?: string}} ShownHop
 * @typedef {{label: string, line: string}} MessageMove
 * @typedef {{title: string, ending: string, tone: "plain" | "good" | "bad" | "warn" | "dim" | "strong", lanes: TrailLane[],
 *   events: TrailEvent[], current?: number, stack?: string}} TrailFrame
 * @typedef {{id: number, node: string, name: string, path: string, type: string, fields: FieldFrame[], lines: RecordLine[],
 *   title?: string}} OpenActor
 * @typedef {{downing: string, heartbeatMillis: number, threshold: number, removalMarginMillis: number,
 *   minimums: MemberMinimum[]}} SettingsView
 * @typedef {{members: GossipMember[], leader?: string, oldest?: string, version?: string, hasConverged?: boolean, seenBy: string[],
 *   suspicions: Suspicion[], blockers: Blocker[]}} GossipView
 * @typedef {{seeds: string[], isAskingSeeds: boolean, foundsInMillis?: number}} JoinView
 * @typedef {{peer: string, silentMillis: number, phi: number}} HeartbeatView
 * @typedef {{strategy: string, stableAfterMillis: number, isResponsible: boolean, role?: string, decidesInMillis?: number,
 *   downsAllInMillis?: number, wouldDecide?: string, case?: ResolverCase}} ResolverView
 * @typedef {{peer: string, quarantinedUid?: number, gatedMillis?: number}} RefusedPeer
 * @typedef {{path: string, state: string, runs: boolean, role?: string, waitsFor?: string, offersTo?: string, startsInMillis?: number,
 *   isBackingOff?: boolean}} ManagerView
 * @typedef {{singleton: string, buffered?: number, target?: string, role?: string}} ProxyView
 * @typedef {{name: string, isProxy: boolean, shardCount: number, entities: number, shards: ShardView[], role?: string,
 *   coordinator?: string, buffered?: number}} RegionView
 * @typedef {{region: string, moving: string[], allocations: Allocation[], neededRegions?: number, isReplicated: boolean,
 *   rebalanceThreshold?: number, rebalanceLimit?: number}} CoordinatorView
 * @typedef {{path: string, queued: number}} MailboxView
 * @typedef {{cursor: number, events: NodeEvent[], entities: EntityStep[]}} NodeNews
 * @typedef {{name: string, hasDemand: boolean, buffered: number, capacity: number}} StreamStage
 * @typedef {{node: string, name: string}} TrailLane
 * @typedef {{at: number, kind: "send" | "expire" | "deliver" | "drop" | "note", lane: number, label: string, text: string, step: number,
 *   from?: number, toward?: number}} TrailEvent
 * @typedef {{count: number, role?: string}} MemberMinimum
 * @typedef {{node: string, address: string, uid: number, status: string, isReachable: boolean, roles: string[], version: string,
 *   upNumber?: number}} GossipMember
 * @typedef {{observer: string, subject: string}} Suspicion
 * @typedef {{node: string, isUnreachable: boolean}} Blocker
 * @typedef {{downs: string[], counted: string[], unreachable: string[], first?: string, changing: string[], indirectlyConnected: string[],
 *   suspicions: Suspicion[], seenBy: string[], quorumSize?: number, downIfAlone: boolean}} ResolverCase
 * @typedef {{id: string, entities: number, names: string[]}} ShardView
 * @typedef {{node: string, shards: number, hasEnded: boolean}} Allocation
 * @typedef {{number: number, at: number, kind: string, subject: string, detail: string, address?: string, uid?: number, role?: string,
 *   resolver?: ResolverView}} NodeEvent
 */

export {};
