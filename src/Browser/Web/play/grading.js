// Grades the solution of an exercise, part by part, and lists the results under the editor.
import { button, make, put } from "../base/dom.js";
import { messageOf } from "../base/words.js";

/**
 * Each part requires the first, or a solution that does nothing would pass for safe.
 * @param {import("./code-panel.js").CodePanel} code
 * @param {import("./checker.js").RunChecker} checker Its worker does the grading.
 */
export async function gradeSolution(code, checker) {
  if (!await code.run() || !code.runsWhatIsShown) return;
  code.backend.pause();
  try {
    for (let part = 0; ; part++) {
      put(code.status, `Grading part ${part + 1}… `, button("Stop", () => checker.stop()));
      /** @type {{name?: string, summary: string, holds?: boolean, sentence: string, story: string[]}} */
      const { name, summary, holds, sentence, story } = await checker.setToWork({ do: "grade", part });
      if (!name) return put(code.status, "The last part runs on real processes: lab grade does that.");
      const [sign, tone] = holds === undefined ? ["?", "warn"] : holds ? ["✓", "good"] : ["✗", "bad"];
      code.results.append(make("li", {}, make("b", { class: tone }, `${sign} ${name}`), ` (${summary}) ${sentence}`,
        story.length > 0 && make("details", {}, make("summary", {}, "The steps"), make("pre", {}, story.join("\n")))));
      if (part === 0 && !holds) return put(code.status, "The other parts are graded when this one holds.");
    }
  } catch (error) {
    if (code.runsWhatIsShown) put(code.status, make("b", { class: "warn" }, `${messageOf(error)} The remaining parts are undecided.`));
  }
}
