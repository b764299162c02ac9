// A lesson of the course. An engine of its own holds it, runs its steps and judges them; this passes on the reader's clicks.
import { button, make } from "../base/dom.js";
import { messageOf } from "../base/words.js";
import { showLesson } from "../run/lesson-view.js";
import { Engine, Stopped } from "./engine.js";
import { index, loadJson } from "./site.js";

/** @typedef {import("../run/lesson-view.js").Lesson} Lesson */
/** @typedef {{start: {source: {owner?: string}}, first: Lesson}} LessonFile The request that opens a lesson, and its answer. */
/** @typedef {{answered: Record<string, unknown>[], lesson: Lesson}} Progress Steps are deterministic, so a worker catches up from the requests. */

/**
 * Another engine might not reach the same step from the same requests, so its progress is kept apart.
 * @param {string} name Of a lesson.
 */
const keyOf = name => `actorlab.lesson.1 ${name} ${index.packs.whole.file}`;

/**
 * @param {LessonFile} file
 * @returns {Progress | undefined} Where this tab left the lesson, unless its text has changed.
 */
function progressOf({ start, first }) {
  try {
    const kept = JSON.parse(sessionStorage.getItem(keyOf(first.name)) ?? "null");
    return kept && kept.lesson.phase !== "finished" && JSON.stringify(kept.answered[0]) === JSON.stringify(start) ? kept : undefined;
  } catch {
    return undefined;
  }
}

/** @param {Progress} progress */
function keepProgress({ answered, lesson }) {
  try {
    sessionStorage.setItem(keyOf(lesson.name), JSON.stringify({ answered, lesson }));
  } catch (error) {
    console.debug("The browser does not keep this lesson's progress.", error);
  }
}

/**
 * @param {Element} room
 * @param {string} typed The lesson's name, in any case.
 * @param {AbortSignal} left Aborted when the reader goes elsewhere.
 */
export async function openLesson(room, typed, left) {
  const name = typed.toLowerCase();
  if (!index.lessons.some(one => one.name === name)) throw new Error(`The playground has no lesson called “${name.slice(0, 60)}”.`);
  /** @type {LessonFile} */
  const { start, first } = await loadJson(`lessons/${name}.json`);
  if (left.aborted) return;
  const panel = make("section", { "class": "lesson panel", "aria-label": "Lesson" });
  const place = make("p", { class: "hint" }, "This page has no real nodes. To take the lesson in a lab: ",
    make("code", {}, `lab learn ${name}`), start.source.owner && [" · ", make("a", { href: `#${start.source.owner}` }, "Watch the algorithm")],
    " ", button("Start over", startOver));
  const kept = progressOf({ start, first });
  let lesson = kept?.lesson ?? first;
  /** @type {Progress["answered"]} */
  let answered = kept?.answered ?? [start];
  let isStarting = true;
  const engine = new Engine(["whole", "exhibits", "commands"], () => [{ do: "use", holders: index.holders }, ...answered]);

  /** @param {Partial<Lesson>} [passing] What is shown only until the engine answers. */
  const show = passing => showLesson(panel, { ...lesson, ...passing }, send, () => engine.stop());

  /** @type {import("../run/lesson-view.js").Send} */
  async function send(command, values) {
    if (command === "stop" || command === "start") return location.assign(values ? `#lesson/${values.name}` : "#");
    const request = { do: "lesson", command, ...values };
    show({ phase: "running", note: isStarting ? "Starting .NET in your browser…" : null });
    try {
      lesson = await engine.ask(request, { onProgress: text => panel.querySelector("[role=alert]")?.replaceChildren(text) });
      answered.push(request);
      keepProgress({ answered, lesson });
      isStarting = false;
      show();
    } catch (error) {
      isStarting = true;
      show({ note: error instanceof Stopped ? null : messageOf(error) });
    }
  }

  function startOver() {
    engine.stop();
    answered = [start];
    lesson = first;
    isStarting = true;
    keepProgress({ answered, lesson });
    show();
  }

  left.addEventListener("abort", () => {
    engine.stop();
    panel.remove();
    place.remove();
  });
  document.title = `${first.title} · ActorLab playground`;
  room.append(panel, place);
  show();
  // If the engine cannot start, the reader's first click says so.
  engine.ask({ do: "use", holders: index.holders }).then(() => { isStarting = false; }, () => {});
}
