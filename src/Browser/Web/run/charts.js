// Throughput and latency over one, two or three minutes, whichever holds all operations. Faults are bands behind them.
import { draw } from "../base/dom.js";

/** @typedef {import("./frames.js").PeriodFrame} Period */

const SECOND = 1e6;
const MINUTE = 60 * SECOND;
const LEFT = 42;
const PLOT = 70;
const TITLE = 22;

/** @param {number} value Rounded up to one significant digit. */
function roundUp(value) {
  const unit = 10 ** Math.floor(Math.log10(value));
  return Math.ceil(value / unit) * unit;
}

/** @type {(period: Period, count: number) => number} */
const perSecond = ({ from, to }, count) => count * SECOND / (to - from);

/**
 * @param {import("./backend.js").Frame} frame
 * @param {Period[]} periods
 * @param {number} width In pixels.
 */
export function chartsOf({ now, bands }, periods, width, { hasLatency = true } = {}) {
  const minutes = Math.min(3, Math.max(1, Math.ceil((now - (periods[0]?.from ?? now)) / MINUTE)));
  const xOf = (at = now) => Math.max(LEFT, width - (now - at) / (minutes * MINUTE) * (width - LEFT));

  /** @type {(top: number, title: string, points: Period[], ...series: ((period: Period) => number)[]) => unknown} */
  function plot(top, title, points, ...series) {
    const max = roundUp(Math.max(1, ...series.flatMap(read => points.map(read))));
    /** @param {number} value */
    const yOf = value => top + TITLE + (1 - value / max) * (PLOT - TITLE - 8);
    const paths = series.map(read => points.map((period, i) => {
      const start = points[i - 1]?.to === period.from ? "" : `M${xOf(period.from)} ${yOf(read(period))}`;
      return `${start}L${xOf(period.to)} ${yOf(read(period))}`;
    }).join(""));
    return [
      bands.filter(band => xOf(band.to) > LEFT).map(({ from, to, text }) => draw("rect",
        { x: xOf(from), y: yOf(max), width: Math.max(1, xOf(to) - xOf(from)), height: yOf(0) - yOf(max) }, draw("title", {}, text))),
      draw("text", { y: top + 12 }, title),
      [0, max].map(value => [
        draw("path", { class: "axis", d: `M${LEFT} ${yOf(value)}H${width}` }),
        draw("text", { "x": LEFT - 4, "y": yOf(value) + 4, "text-anchor": "end" }, value),
      ]),
      draw("path", { class: "series second", d: paths[1] }),
      draw("path", { class: "series", d: paths[0] }),
    ];
  }

  const height = hasLatency ? 2 * PLOT : PLOT;
  return draw("svg", { width, "height": height + 10, "role": "img", "aria-label": hasLatency ? "Throughput and latency" : "Throughput" },
    plot(0, `${hasLatency ? "" : "requests "}per second: ― answered ┄ not answered`, periods,
      period => perSecond(period, period.counts.answered), period => perSecond(period, period.counts.refused + period.counts.unknown)),
    hasLatency && plot(PLOT, "latency in ms: ― mean ┄ max", periods.filter(period => period.counts.answered),
      ({ counts }) => counts.millis / counts.answered, ({ counts }) => counts.maxMillis),
    draw("text", { x: LEFT, y: height + 6 }, `${minutes} min ago`));
}
