// Users' operations: the last ones, the charts, and the steady load.
import { act } from "./actions.js";
import { $, clock, draw, make, number, say, sum, update } from "./dom.js";
import { lab } from "./lab.js";

const SECOND = 1e6, WIDTH = 310, LEFT = 40;
const OUTCOMES = { ok: ["good", "✓ answered"], failed: ["bad", "✗ refused"], unknown: ["warn", "? unknown"] };
let rateShownFor = null;

// The delay that an algorithm wants under its load is an ordinary rule, which the user sees and can remove.
export async function setLoad(isOn) {
  const { name: scenario, load, traits } = lab.scenario;
  if (isOn && !$("rate").reportValidity()) return;
  const rule = lab.frame.rules.find(({ text }) => text.includes(scenario) && new RegExp(`delay.* ${traits.loadDelay} ?ms`).test(text));
  if (traits.loadDelay && isOn && !load && !rule) await act("link", "delay", { by: `${traits.loadDelay}ms`, scenario });
  if (traits.loadDelay && !isOn && rule) await act("link", "clear", { id: rule.id });
  act("live", "load", { scenario, rate: isOn ? $("rate").value : 0 });
}

export function showUsers() {
  const { name, operations = [], periods = [], load, suggestedRate } = lab.scenario ?? {};
  $("toggle-load").hidden = $("rate-label").hidden = !suggestedRate;
  $("operations").dataset.empty = `No operations yet. ${suggestedRate ? "Press Start load, or click" : "Click"} a node and send it a command.`;
  $("rows").dataset.empty = `Nothing yet. ${suggestedRate ? "Start the load, or send" : "Send"} a command.`;
  say($("toggle-load"), load ? "Stop load" : "Start load");
  if (rateShownFor !== `${name} ${load?.rate}`) Object.assign($("rate"), { value: load?.rate ?? suggestedRate ?? 1, max: lab.offers.maxRate });
  rateShownFor = `${name} ${load?.rate}`;

  const totals = ["answered", "refused", "unknown"].map(kind => `${number(sum(periods, period => period.counts[kind]))} ${kind}`).join(", ");
  say($("totals"), `${periods.length ? `${totals} in the last 3 min. ` : ""}${load?.remark ?? ""}`);
  update($("operations"), operations, () => operations.map(({ at, node, command, outcome, answer, millis }) =>
    make("li", { title: `${clock(at)} ${command}\n${answer}` }, make("span", { class: OUTCOMES[outcome][0] }, OUTCOMES[outcome][1]), make("b", {}, node),
      make("span", {}, command, make("span", { class: "dim" }, answer && ` → ${answer}`)), make("span", { class: "dim" }, millis > 0 && `${number(millis)} ms`))));
  update($("charts"), [name, $("charts").clientHeight, Math.floor(lab.frame.now / SECOND)], () => charts(periods));
}

// One, two or three minutes, whichever holds all operations.
function charts(periods) {
  const { now } = lab.frame, height = WIDTH * $("charts").clientHeight / $("charts").clientWidth || 140, each = (height - 14) / 2;
  const minutes = Math.min(3, Math.max(1, Math.ceil((now - (periods[0]?.from ?? now)) / (60 * SECOND))));
  const x = at => Math.max(LEFT, WIDTH - (now - at) / (minutes * 60 * SECOND) * (WIDTH - LEFT));
  const bands = lab.frame.bands.filter(band => x(band.to ?? now) > LEFT);
  const perSecond = of => period => of(period.counts) * SECOND / (period.to - period.from);
  $("charts").setAttribute("viewBox", `0 0 ${WIDTH} ${height}`);
  return [
    plot(0, "per second: ― answered  ┄ refused or unknown", periods, [perSecond(c => c.answered), perSecond(c => c.refused + c.unknown)]),
    plot(each, "latency in ms: ― mean  ┄ max", periods.filter(period => period.counts.answered), [p => p.counts.millis / p.counts.answered, p => p.counts.maxMillis]),
    draw("text", { x: 0, y: height - 2 }, `−${minutes} min`), labels()];

  function plot(top, title, points, series) {
    const highest = Math.max(1, ...series.flatMap(of => points.map(of))), unit = 10 ** Math.floor(Math.log10(highest)), max = Math.ceil(highest / unit) * unit;
    const y = value => top + each - 3 - value / max * (each - 19);
    const path = of => points.map((p, i) => `${points[i - 1]?.to === p.from ? "" : `M${x(p.from)} ${y(of(p))}`}L${x(p.to)} ${y(of(p))}`).join("");
    return [
      bands.map(band => draw("rect", { class: "band", x: x(band.from), y: y(max), width: Math.max(1, x(band.to ?? now) - x(band.from)), height: y(0) - y(max) }, draw("title", {}, band.text))),
      draw("text", { x: LEFT, y: top + 11 }, title),
      [0, max].map(value => [draw("path", { class: "axis", d: `M${LEFT} ${y(value)}H${WIDTH}` }), draw("text", { "x": LEFT - 4, "y": y(value) + 3, "text-anchor": "end" }, value)]),
      series.map((of, i) => draw("path", { class: i ? "series second" : "series", d: path(of) })).reverse()];
  }

  // The newest bands get their names first; one that would overlap goes without.
  function labels() {
    let free = WIDTH;
    return bands.toReversed().map(band => {
      const width = band.text.length * 7, wanted = Math.max(LEFT + 6, x(band.from)), left = Math.min(wanted, free - width);
      if (left < LEFT + 6 || wanted - left > width) return null;
      free = left - 5;
      return draw("text", { class: "label", x: left, y: height - 2 }, band.text);
    });
  }
}
