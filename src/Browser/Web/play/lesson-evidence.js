// What a lesson's step has checked: the lines that it looked for, under the stage, and all its output one click away.
import { openSheet } from "../base/dialogs.js";
import { button, make, put } from "../base/dom.js";
import { transcriptOf } from "../run/lesson-view.js";
import { textOf } from "../run/output.js";

/** @typedef {import("../run/lesson-view.js").Lesson} Lesson */
/** @typedef {import("../run/backend.js").Cell} Cell */

/** In letters. */
const ONE_LINE = 70;
/** Lines or tables of the reply to a move. */
const MAX_REPLY = 3;

/** @param {Cell[]} cells The first cell of a command's output is its mark, or a blank. */
const isMarked = ([first = ""]) => textOf(first) === "▶";

/** @param {Cell[]} cells */
const isCommand = cells => cells.length === 1 && typeof cells[0] === "object" && cells[0].tone === "strong";

/** @param {Cell[]} cells */
const isSentence = cells => isMarked(cells) && !/\S {3}/.test(cells.slice(1).map(textOf).join(""));

/** @param {Lesson["transcript"]} transcript Keeps the marked lines, each after its command. */
function markedIn(transcript) {
  /** @type {Cell[]} */
  let command = [];
  return transcript.flatMap(/** @returns {Lesson["transcript"]} */ ({ line = [], table }) => {
    const cells = [line].flat();
    const rows = table?.rows.filter(isMarked) ?? [];
    if (isCommand(cells)) command = [cells[0], " "];
    if (table && rows.length > 0) return [{ line: command.splice(0) }, { table: { ...table, rows } }];
    if (!isMarked(cells)) return [];
    const fits = [...command, ...cells].map(textOf).join("").length <= ONE_LINE;
    return fits ? [{ line: [...command.splice(0), ...cells] }] : [{ line: command.splice(0) }, { line }];
  });
}

/**
 * In a level, the commands and their tables are one click away. What an earlier command said may no longer be true of the stage.
 * @param {Lesson["transcript"]} transcript
 */
function sentencesIn(transcript) {
  const lines = transcript.map(({ line = [] }) => [line].flat());
  const lastCommand = lines.map(isCommand).lastIndexOf(true, lines.map(isSentence).lastIndexOf(true));
  return lines.flatMap((cells, place) => isSentence(cells) ? [{ line: [place < lastCommand ? "Earlier:" : "", ...cells.slice(1)] }] : [])
    .slice(-MAX_REPLY);
}

/** @param {Lesson["transcript"]} transcript Of a move. The stage itself shows what a fault has done. */
function replyIn([echo, ...reply]) {
  const isFault = /^\S+ (node (?!start)|partition )/.test([echo?.line ?? []].flat().map(textOf).join(""));
  return isFault && !reply.some(output => output.error) ? [] : reply.slice(-MAX_REPLY);
}

export class LessonEvidence {
  element = make("div", { class: "evidence" });
  opener = button("Commands", () => this.#lesson && openSheet("The commands of this step", transcriptOf(this.#lesson)));
  /** @type {Lesson | undefined} */
  #lesson;

  /** @param {Lesson} lesson A step without pictures shows all its output in their place. */
  show(lesson) {
    const { shots, phase, isStepped, transcript, goal, hasLevels } = lesson;
    const checked = hasLevels ? sentencesIn(transcript) : markedIn(transcript);
    this.#lesson = { ...lesson, phase: "ready" };
    if (!shots || phase === "missed") put(this.element, transcriptOf(this.#lesson));
    else if (goal?.moves) put(this.element, !isStepped && transcriptOf({ ...lesson, transcript: replyIn(transcript) }));
    else put(this.element, phase === "seen" && !isStepped && transcriptOf({ ...lesson, transcript: checked }));
    this.element.firstElementChild?.scrollTo(0, this.element.firstElementChild.scrollHeight);
  }
}
