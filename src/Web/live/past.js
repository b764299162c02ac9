// The space-time diagram of the last minutes, or of the moment at which a property broke.
import { download } from "./actions.js";
import { $, make, put, say } from "./dom.js";
import { lab } from "./lab.js";

export async function openDiagram(property) {
  const dialog = $("past"), closed = new AbortController();
  dialog.addEventListener("close", () => { closed.abort(); put($("past-body")); }, { once: true });
  say($("past-title"), "Drawing…");
  $("save-page").disabled = $("save-image").disabled = true;
  dialog.showModal();
  try {
    const data = await lab.engine.diagram(lab.scenario.name, property, closed.signal);
    const frame = make("iframe", { src: new URL("diagram.html", import.meta.url), title: "Space-time diagram", load: () => ready(frame.contentWindow, !property) });
    frame.diagramData = data;
    put($("past-body"), frame);
  } catch (error) {
    say($("past-title"), error.status ? error.message : "The lab did not answer.");
  }
}

// The frame goes first: the diagram cannot draw itself in a dialog that has no size.
function close() {
  put($("past-body"));
  $("past").close();
}

function ready(page, startsAtEnd) {
  say($("past-title"), lab.engine.isSimulated ? "The run so far" : "You are looking at the past. The cluster keeps running.");
  Object.assign($("save-page"), { disabled: false, onclick: () => savePage(page.frameElement.diagramData) });
  Object.assign($("save-image"), { disabled: false, onclick: () => saveImage(page.document) });
  if (startsAtEnd && page.diagram.chosen < 0) page.diagram.choose(page.diagram.count - 1, true);
  page.addEventListener("keydown", event => {
    if (event.key !== "Escape" || page.document.querySelector("dialog[open], #filters:not([hidden])")) return;
    event.stopPropagation();
    close();
  }, { capture: true });
  page.document.getElementById("stage").focus();
}

// The frame's own page has an empty place for its data.
async function savePage(data) {
  const place = '<script type="application/json" id="data">';
  download("diagram.html", (await lab.engine.diagramPage()).replace(place, () => place + data));
}

function saveImage(page) {
  const view = page.getElementById("canvas"), image = make("canvas", { width: view.width, height: view.height }), pen = image.getContext("2d");
  pen.fillStyle = getComputedStyle(document.documentElement).getPropertyValue("--card");
  pen.fillRect(0, 0, view.width, view.height);
  pen.drawImage(view, 0, 0);
  image.toBlob(blob => download("diagram.png", blob));
}
