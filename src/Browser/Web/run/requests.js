// Generated from the C# records of the same names: see FrameTypeTests.

/**
 * @typedef {{do: "use", holders?: Record<string, string>, assembly?: string, kind?: "classic" | "own" | "exercise" | "program",
 *   task?: string}} Use
 * @typedef {{do: "open", saved: import("../play/types.js").Saved, recordsMessages?: boolean, figures?: boolean, actors?: ActorsLook}} Open
 * @typedef {{do: "take-over", figures?: boolean, actors?: ActorsLook}} TakeOver
 * @typedef {{do: "command", line: string, time?: number, figures?: boolean, actors?: ActorsLook}} Command
 * @typedef {{do: "next", count?: number, figures?: boolean, actors?: ActorsLook}} Next
 * @typedef {{do: "step", figures?: boolean, actors?: ActorsLook}} Step
 * @typedef {{do: "back", figures?: boolean, actors?: ActorsLook}} Back
 * @typedef {{do: "stay", figures?: boolean, actors?: ActorsLook}} Stay
 * @typedef {{do: "go", to?: number, time?: number, figures?: boolean, actors?: ActorsLook}} Go
 * @typedef {{do: "branch", number?: number, figures?: boolean, actors?: ActorsLook}} Branch
 * @typedef {{do: "take", move: string, figures?: boolean, actors?: ActorsLook}} Take
 * @typedef {{do: "add", moves?: string[], figures?: boolean, actors?: ActorsLook}} Add
 * @typedef {{do: "reply", id: string}} Reply
 * @typedef {{do: "read", file: string}} Read
 * @typedef {{do: "compare", one?: number, other?: number}} Compare
 * @typedef {{do: "inspect", actor: string}} Inspect
 * @typedef {{do: "draw"}} Draw
 * @typedef {{do: "schedule"}} Schedule
 * @typedef {{do: "spec", files?: Record<string, string>, originals?: Record<string, string>, changed?: string[],
 *   kind?: "classic" | "own" | "exercise" | "program", xunit?: string}} Spec
 * @typedef {{do: "check", setup: import("../play/types.js").Setup, moves?: string[], values?: boolean, value?: string}} Check
 * @typedef {{do: "valency", setup: import("../play/types.js").Setup, moves?: string[]}} Valency
 * @typedef {{do: "hunt", setup: import("../play/types.js").Setup}} Hunt
 * @typedef {{do: "grade", part?: number}} Grade
 * @typedef {{do: "lesson", command: "start" | "run" | "advance" | "move" | "undo" | "ponder" | "shot" | "palettes", source?: object,
 *   step?: number, letter?: string, line?: string, number?: number, code?: LessonCode}} Lesson
 * @typedef {{do: "read-lesson", name: string, text: string, forms?: object}} ReadLesson
 * @typedef {{do: "mask", files?: Record<string, string>, originals?: Record<string, string>, branches?: string[][], unmasked?: string[],
 *   hocon?: string, isOfProgram?: boolean}} Mask
 * @typedef {{do: "mask-texts", texts?: string[], values?: string[]}} MaskTexts
 * @typedef {{do: "compile", kind?: "classic" | "own" | "exercise" | "program", files?: Record<string, string>,
 *   originals?: Record<string, string>}} Compile
 * @typedef {{do: "diagnose", file?: string, line?: number, column?: number, kind?: "classic" | "own" | "exercise" | "program",
 *   files?: Record<string, string>, originals?: Record<string, string>}} Diagnose
 * @typedef {{do: "analyze", file?: string, line?: number, column?: number, kind?: "classic" | "own" | "exercise" | "program",
 *   files?: Record<string, string>, originals?: Record<string, string>}} Analyze
 * @typedef {{do: "complete", file?: string, line?: number, column?: number, kind?: "classic" | "own" | "exercise" | "program",
 *   files?: Record<string, string>, originals?: Record<string, string>}} Complete
 * @typedef {{do: "describe", name: string, file?: string, line?: number, column?: number,
 *   kind?: "classic" | "own" | "exercise" | "program", files?: Record<string, string>, originals?: Record<string, string>}} Describe
 * @typedef {{do: "hover", file?: string, line?: number, column?: number, kind?: "classic" | "own" | "exercise" | "program",
 *   files?: Record<string, string>, originals?: Record<string, string>}} Hover
 * @typedef {{do: "next-message", figures?: boolean, actors?: ActorsLook}} NextMessage
 * @typedef {{do: "previous-message", figures?: boolean, actors?: ActorsLook}} PreviousMessage
 * @typedef {{do: "go-to-step", moment?: number, step?: number, figures?: boolean, actors?: ActorsLook}} GoToStep
 * @typedef {{do: "go-in-trail", step?: number, figures?: boolean, actors?: ActorsLook}} GoInTrail
 * @typedef {{do: "restore", moves?: string[], figures?: boolean, actors?: ActorsLook}} Restore
 * @typedef {{do: "search", words: string, show: "own" | "requests" | "troubles" | "akka" | "lives"}} Search
 * @typedef {{do: "settings", hocon?: string}} Settings
 * @typedef {{do: "report"}} Report
 * @typedef {{do: "plan-search", fromHere?: boolean}} PlanSearch
 * @typedef {{do: "try-seed", setup: import("../play/types.js").Setup, plan: SearchPlan, seed: number, shrinks?: boolean}} TrySeed
 * @typedef {{do: "choose", programs?: string[]}} Choose
 * @typedef {{do: "start-afresh"}} StartAfresh
 * @typedef {{do: "bring-back", id: number}} BringBack
 * @typedef {{do: "add-servers"}} AddServers
 * @typedef {{do: "keep"}} Keep
 * @typedef {{do: "find-bug", fromHere?: boolean}} FindBug
 * @typedef {{do: "debug"}} Debug
 * @typedef {{do: "stop-work"}} StopWork
 * @typedef {{do: "back-to-own-run"}} BackToOwnRun
 * @typedef {{do: "compare-builds"}} CompareBuilds
 * @typedef {{do: "source", file: string}} Source
 * @typedef {{node?: string, actor?: number, follows?: number, withAkka?: boolean}} ActorsLook
 * @typedef {{text: string, assembly: string}} LessonCode
 * @typedef {{hasFaults: boolean, before?: string[], after?: string[], limit: number, usual?: UsualOutcome}} SearchPlan
 * @typedef {{broken?: string[], printed: string, logsError: boolean, exitCode?: number}} UsualOutcome
 * @typedef {Open | TakeOver | Command | Next | Step | Back | Stay | Go | Branch | Take | Add | NextMessage | PreviousMessage | GoToStep |
 *   GoInTrail | Restore} FrameRequest
 * @typedef {Use | Open | TakeOver | Command | Next | Step | Back | Stay | Go | Branch | Take | Add | Reply | Read | Compare | Inspect |
 *   Draw | Schedule | Spec | Check | Valency | Hunt | Grade | Lesson | ReadLesson | Mask | MaskTexts | Compile | Diagnose | Analyze |
 *   Complete | Describe | Hover | NextMessage | PreviousMessage | GoToStep | GoInTrail | Restore | Search | Settings | Report | PlanSearch
 *   | TrySeed} EngineRequest
 * @typedef {Choose | StartAfresh | BringBack | AddServers | Keep | FindBug | Debug | StopWork | BackToOwnRun | CompareBuilds | Source}
 *   ProjectRequest
 */

export {};
