// <lesson-detour> stands above a run that was opened from a lesson, and leads back to it.
import { make, put, say } from "../base/dom.js";

export class LessonDetour extends HTMLElement {
  #result = make("b", { class: "good", role: "status" });

  /** @param {import("../run/backend.js").Backend} backend */
  constructor(backend) {
    super();
    this.hidden = true;
    backend.frames.add(() => {
      const broken = backend.scenario?.verdicts?.find(verdict => verdict.standing === "broken");
      say(this.#result, broken && `You have broken ${broken.name}.`);
    });
  }

  /** @param {{name: string, goal?: string} | undefined} lesson */
  show(lesson) {
    this.hidden = !lesson;
    say(this.#result, undefined);
    put(this, lesson && [
      make("a", { href: `#lesson/${lesson.name}` }, "← Back to the lesson"),
      make("span", {}, lesson.goal?.replace(/`|\*\*/g, "") ?? "Nothing that you do here changes the lesson."), lesson.goal && this.#result,
    ]);
  }
}

customElements.define("lesson-detour", LessonDetour);
