// The speed of a scenario: its buttons and its clock.
import { make, say, update } from "./dom.js";
import { millis, part, scenario, steer } from "./held.js";
import { showSteps } from "./steps.js";

/** @type {Map<string, Set<string>>} By scenario, the kinds of highlights that this tab has seen. */
const seen = new Map();
const stops = /** @type {HTMLSelectElement} */ (part("until"));
let chosenSlow = 20;

for (const speed of part("speeds").querySelectorAll("button")) {
  const { command = "", factor } = speed.dataset;
  speed.addEventListener("click", () => steer(command, factor ? { factor } : {}));
}
part("step").addEventListener("click", () => steer("step"));
stops.addEventListener("change", () => {
  steer("until", { moment: stops.value, slow: chosenSlow, timeout: "10m" });
  stops.value = "";
  stops.blur();
});

export function showTime() {
  const shown = scenario();
  const time = shown?.time;
  part("time").hidden = !shown?.traits || Boolean(shown.traits.keepsRealTime);
  document.body.classList.toggle("held", Boolean(time));
  chosenSlow = time?.slow ?? chosenSlow;
  const speed = !time ? "resume" : time.slow ? `slow${time.slow}` : "pause";
  for (const one of part("speeds").querySelectorAll("button")) {
    one.setAttribute("aria-current", String(`${one.dataset.command}${one.dataset.factor ?? ""}` === speed));
  }
  if (shown) showStops(shown);
  say(part("clock"), !time ? "" : `${time.slow ? `${time.slow} times slower` : "paused"} at ${millis(time.now)}`);
  showSteps();
}

/** @param {import("./held.js").Scenario} shown */
function showStops({ name, hasLeaders, traits, time, parts }) {
  const kinds = seen.get(name) ?? new Set(hasLeaders ? ["election", "decision"] : []);
  seen.set(name, kinds);
  for (const highlight of parts.flatMap(one => one.highlights)) kinds.add(highlight.kind);
  const highlights = traits?.hasHighlights ? kinds.size ? [...kinds] : ["highlight"] : [];
  /** @type {(label: string, moments: string[]) => unknown} */
  const group = (label, moments) => moments.length > 0 && make("optgroup", { label }, moments.map(one => make("option", {}, one)));
  update(stops, [name, highlights, time?.until], () => [
    make("option", { value: "", hidden: true }, time?.until ? `Stops at ${time.until}` : "Stop at the next…"),
    group("highlight", highlights), group("message that is sent", traits?.messages ?? [])]);
}
