// Shows a run as a TestKit spec. The back end writes it.
import { openSheet } from "../base/dialogs.js";
import { button, download, make, put } from "../base/dom.js";
import { messageOf } from "../base/words.js";

/** @typedef {{name: string, text: string, saveProject: () => Promise<string>}} Spec `saveProject` resolves to what to do next. */

/** @param {unknown} error */
const refusalOf = error => make("p", { class: "bad" }, messageOf(error));

/** @param {() => Promise<Spec>} write */
export async function openSpecSheet(write) {
  const body = make("div", { class: "stack" }, "Writing the spec…");
  const note = make("div", { "aria-live": "polite" });
  openSheet("Save as spec", body);
  try {
    const { name, text, saveProject } = await write();
    const save = () => saveProject().then(next => put(note, next), error => put(note, refusalOf(error)));
    const source = make("pre", { "tabindex": 0, "role": "group", "aria-label": `${name}.cs` }, text);
    Object.assign(source.style, { maxHeight: "55vh", overflow: "auto", whiteSpace: "pre" });
    put(body,
      make("p", {}, "This xunit test repeats the operations and faults so far on real Akka.NET nodes, and asserts the properties. "
        + "Its first lines name any step that it leaves out."),
      make("div", { class: "buttons" },
        button("Save the test project", save, { class: "primary" }), button("Download only the spec", () => download(`${name}.cs`, text))),
      note, source);
  } catch (error) {
    put(body, refusalOf(error));
  }
}
