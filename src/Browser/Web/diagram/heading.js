// Above the lanes: what run this is, the command that repeats it, and the property that it broke.
import { button, make } from "../base/dom.js";
import { counted, number } from "../base/words.js";
import { duration } from "./words.js";

/** @param {import("./scene.js").Scene} scene */
function summaryOf({ trace, words }) {
  const { data, events, messages } = trace;
  const end = events.at.reduce((latest, at) => Math.max(latest, at), 0);
  const doubled = events.kind.filter(kind => data.kinds[kind] === "duplicate").length;
  const fates = Object.entries({ lost: trace.lostCount, doubled, [words.inFlight]: trace.inFlight.length })
    .filter(([, count]) => count > 0).map(([fate, count]) => `${number(count)} ${fate}`).join(", ");
  return [
    data.source === "checker" ? "model checker" : data.source,
    counted(trace.count, "event"),
    messages.from.length > 0 && counted(messages.from.length, "message") + (fates && ` (${fates})`),
    trace.countsSteps ? counted(end, "step") : duration(end),
    ...data.remarks,
  ].filter(Boolean).join(" · ");
}

/** @param {string} command */
function commandToCopy(command) {
  const code = make("code", { class: "command", title: command }, command);
  const copy = button("copy", async () => {
    try {
      await navigator.clipboard.writeText(command);
    } catch {
      // A sandboxed frame may not use the clipboard directly.
      getSelection()?.selectAllChildren(code);
      document.execCommand("copy");
    }
    copy.replaceChildren("copied");
    setTimeout(() => copy.replaceChildren("copy"), 1500);
  }, { "aria-label": "Copy the command that reproduces this" });
  return make("div", { class: "again" }, make("span", { class: "hint" }, "again"), code, copy);
}

/** @param {import("./scene.js").Scene} scene */
export function heading(scene) {
  const { title, command } = scene.trace.data;
  return make("div", { class: "head" },
    make("h1", {}, title), make("p", { class: "summary hint" }, summaryOf(scene)), command && commandToCopy(command));
}

/** @type {(data: import("./data.js").DiagramData, jump: () => void) => HTMLElement | undefined} */
export function violationBanner({ violation, explanation }, jump) {
  if (!violation) return undefined;
  const { property, claim, reason, facts } = violation;
  const rows = [...facts].sort((fact, other) => Number(other[3]) - Number(fact[3])).map(([of, path, value, matters]) =>
    make("tr", { class: matters ? "strong" : "dim" }, [of, path, value].map(text => make("td", {}, text))));
  return make("section", { "class": "violation", "aria-label": "The broken property" },
    make("div", {},
      make("p", {}, make("b", { "class": "bad", "aria-hidden": "true" }, "✗ "), make("b", { class: "property bad" }, property), " ", claim),
      make("p", { class: "hint" }, explanation && !explanation.includes(reason) ? `${reason} ${explanation}` : reason)),
    facts.length > 0 && make("details", { open: !explanation && facts.length <= 8 },
      make("summary", { class: "bad" }, counted(facts.length, "value"), facts.some(fact => fact[3]) && ", bold ones make it false"),
      make("div", { class: "facts", tabindex: 0 }, make("table", {}, make("tbody", {}, rows)))),
    button(["go there ", make("kbd", {}, "j")], jump));
}
