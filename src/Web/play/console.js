// The console's prompt. Each command is listed with its whole output.
import { record } from "../live/actions.js";
import { $, make } from "../live/dom.js";
import { elementsOf } from "../live/forms.js";

const line = /** @type {HTMLInputElement} */ ($("line"));

document.head.append(make("link", { rel: "stylesheet", href: new URL("console.css", import.meta.url) }));

/**
 * A table may be wider than the console. It scrolls by itself, with the keyboard too.
 * @param {{line: unknown, table: unknown, data: unknown, error: unknown}} output
 */
function render(output) {
  if (!output.table) return elementsOf(output);
  return [make("div", { "class": "wide", "tabindex": 0, "role": "group", "aria-label": "Table" }, elementsOf(output))];
}

$("console")?.addEventListener("submit", event => {
  event.preventDefault();
  const entered = line.value;
  const typed = (entered.trim() || line.placeholder).replace(/^pbm\s+/, "");
  let isAccepted = false;
  record(typed, { line: typed }, { render, onOutput });

  /**
   * The prompt is free while an operation waits. A line that is refused stays, to be corrected.
   * @param {{error?: string}} output
   */
  function onOutput({ error }) {
    if (error || isAccepted) return;
    isAccepted = true;
    if (line.value === entered) line.value = "";
  }
});
