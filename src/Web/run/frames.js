// Generated from the C# records of the same names: see StageTests.

/** @typedef {{layout: string, roles: string[], groups: GroupFrame[]}} StageFrame */
/** @typedef {{label: string, ink: string, members: string[]}} GroupFrame */
/** @typedef {{role: string, status?: string, ink: string, isTraitor: boolean, fields: FieldFrame[], row?: string, tally?: LiveTally}} ActorFrame */
/** @typedef {{name: string, text: string, ink: string}} FieldFrame */
/** @typedef {{what: string, has: number, needs: number}} LiveTally */
/** @typedef {{at: number, kind: string, text: string}} EventFrame */

export {};
