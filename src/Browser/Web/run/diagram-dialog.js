// The space-time diagram of a run, over the whole window.
import { closingButton, openDialog } from "../base/dialogs.js";
import { button, download, make, put } from "../base/dom.js";
import { pngOf } from "../base/pixels.js";
import { fileOf } from "../base/svg.js";
import { messageOf } from "../base/words.js";

const PLACE_FOR_DATA = '<script type="application/json" id="data">';

/**
 * @param {import("./backend.js").Backend} backend
 * @param {{property?: string, at?: number, isFault?: boolean}} upTo The violation of a property, the time of an event, or else now.
 *   It opens on its last highlight, unless that event is a fault.
 */
export async function openDiagram(backend, upTo = {}) {
  const title = make("h2", {}, "Drawing…");
  const close = closingButton([backend.isLive ? "Back to now " : "Close ", make("kbd", {}, "Esc")], undefined, { class: "primary" });
  const dialog = openDialog("whole", "Space-time diagram", make("div", { class: "head" }, title, close));
  const closed = new AbortController();
  dialog.addEventListener("close", () => closed.abort());
  try {
    const [data, { SpaceTimeDiagram }] = await Promise.all([backend.diagram(upTo, closed.signal), import("../diagram/diagram.js")]);
    const diagram = dialog.appendChild(new SpaceTimeDiagram(JSON.parse(data)));
    const savePage = () => backend.diagramPage().then(
      page => download("diagram.html", page.replace(PLACE_FOR_DATA, () => PLACE_FOR_DATA + data)), error => put(title, messageOf(error)));
    put(title, backend.isLive ? "You are looking at the past. The cluster keeps running." : "The run so far");
    const savePng = () => pngOf(diagram.toSvg()).then(image => download("diagram.png", image), error => put(title, messageOf(error)));
    title.after(button("Save as page", savePage), button("Save as image", savePng),
      button("Save as SVG", () => download("diagram.svg", fileOf(diagram.toSvg()))));
    if (upTo.isFault || (!upTo.property && diagram.chosen < 0)) diagram.choose(diagram.count - 1, true);
    diagram.focus();
  } catch (error) {
    put(title, messageOf(error));
  }
}
