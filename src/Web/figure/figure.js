// An algorithm's figures, one at a time, with a button for each.
import { drawGraph } from "./graph.js";
import { drawGrid } from "./grid.js";
import { Pen } from "./pen.js";
import { drawTimeline } from "./timeline.js";

/** @typedef {import("./pen.js").Figure} Figure */

const MAX_SCALE = 1.3;
const MIN_SCALE = 0.5;

const tabs = document.createElement("nav");
const sentence = document.createElement("p");
const frame = document.createElement("div");
let wantedTitle = "";
let shownTitles = "";
let shownFigure = "";

/** @param {Figure} figure */
export function drawFigure(figure) {
  const pen = new Pen();
  if (figure.rows) drawGrid(pen, figure.rows);
  else if (figure.vertices) drawGraph(pen, figure.vertices, figure.arrows);
  else drawTimeline(pen, figure);
  return pen.finish(figure.says);
}

/** @param {string} title Of the figure to show whenever there is one of that name. */
export function preferFigure(title) {
  wantedTitle = title;
}

/**
 * Only what has changed is built again, so that focus and clicks survive the next frame.
 * @param {HTMLElement} into
 * @param {Figure[]} figures
 * @param {string} [without] The title of a last button, which shows no figure.
 */
export function showFigures(into, figures, without) {
  into.hidden = figures.length === 0;
  if (!tabs.isConnected) into.append(tabs, sentence, frame);
  const titles = figures.map(figure => figure.title).concat(without ?? []);
  const place = Math.max(0, titles.indexOf(wantedTitle));
  if (shownTitles !== titles.join()) tabs.replaceChildren(...titles.map(() => document.createElement("button")));
  shownTitles = titles.join();
  for (const [i, tab] of [...tabs.querySelectorAll("button")].entries()) {
    tab.textContent ||= titles[i];
    tab.ariaCurrent = String(i === place);
    tab.onclick = () => {
      preferFigure(titles[i]);
      showFigures(into, figures, without);
    };
  }
  if (shownFigure === JSON.stringify(figures[place])) return;
  shownFigure = JSON.stringify(figures[place]);
  sentence.textContent = figures[place]?.says ?? "";
  frame.replaceChildren(...figures.slice(place, place + 1).map(drawFigure).map(fitted));
}

/** @param {SVGElement} picture It fills its frame, but its words stay readable: a frame that is too small scrolls. */
function fitted(picture) {
  for (const side of ["width", "height"]) {
    picture.style.setProperty(`max-${side}`, `${Number(picture.getAttribute(side)) * MAX_SCALE}px`);
    picture.style.setProperty(`min-${side}`, `${Number(picture.getAttribute(side)) * MIN_SCALE}px`);
  }
  return picture;
}
