// Shows a run as a TestKit spec. The back end writes it.
import { openSheet } from "../base/dialogs.js";
import { button, download, make, put } from "../base/dom.js";
import { messageOf } from "../base/words.js";

/** @typedef {{name: string, text: string, saveProject: () => Promise<string>}} Spec `saveProject` resolves to what to do next. */

/** @param {unknown} error */
const refusalOf = error => make("p", { class: "bad" }, messageOf(error));

/** @param {Spec} spec */
function partsOf({ name, text, saveProject }) {
  const note = make("div", { "aria-live": "polite" });
  const save = () => saveProject().then(next => put(note, next), error => put(note, refusalOf(error)));
  const source = make("pre", { "tabindex": 0, "role": "group", "aria-label": `${name}.cs` }, text);
  Object.assign(source.style, { maxHeight: "50vh", overflow: "auto", whiteSpace: "pre" });
  const buttons = make("div", { class: "buttons" },
    button("Save the test project", save, { class: "primary" }), button("Download only the spec", () => download(`${name}.cs`, text)));
  return [buttons, note, source];
}

/**
 * @param {(xunit: string) => Promise<Spec>} write Writes the spec for a major version of xunit.
 * @param {string} [warning]
 */
export async function openSpecSheet(write, warning) {
  const body = make("div", { class: "stack" }, "Writing the spec…");
  const result = make("div", { class: "stack" });
  const version = /** @type {HTMLSelectElement} */ (make("select", { name: "xunit", change: () => rewrite() },
    make("option", { value: "2" }, "xunit 2"), make("option", { value: "3" }, "xunit 3, as Akka.Hosting.TestKit needs")));

  async function rewrite() {
    const asked = version.value;
    result.inert = true; // Its buttons would save the spec of the other version.
    const parts = await write(asked).then(partsOf, refusalOf);
    if (version.value !== asked) return;
    put(result, parts);
    result.inert = false;
  }

  openSheet("Save as spec", body);
  try {
    put(result, partsOf(await write(version.value)));
    put(body,
      make("p", {}, "This xunit test repeats the operations and faults so far on real Akka.NET nodes, and asserts the properties. "
        + "Its first lines name any step that it leaves out."),
      warning && make("p", { class: "warn" }, warning), make("label", {}, "Write it for ", version), result);
  } catch (error) {
    put(body, refusalOf(error));
  }
}
