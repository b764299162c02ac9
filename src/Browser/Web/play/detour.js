// <lesson-detour> stands above a run that was opened from a lesson, and leads back to it.
import { make, put } from "../base/dom.js";

export class LessonDetour extends HTMLElement {
  constructor() {
    super();
    this.hidden = true;
  }

  /** @param {{address: string} | undefined} lesson */
  show(lesson) {
    this.hidden = !lesson;
    put(this, lesson && [
      make("a", { href: lesson.address }, "← Back to the lesson"), make("span", {}, "Nothing that you do here changes the lesson."),
    ]);
  }
}

customElements.define("lesson-detour", LessonDetour);
