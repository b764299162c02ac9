// An algorithm's figures, one at a time, with a button for each.
import { button, make, put, say, update } from "../base/dom.js";
import { drawGraph } from "./graph.js";
import { drawGrid } from "./grid.js";
import { Pen } from "./pen.js";
import { drawTimeline } from "./timeline.js";

/** @typedef {import("./pen.js").Figure} Figure */

const MAX_SCALE = 1.3;
// Text is drawn at 13 px, and is never shown under 12.
const MIN_SCALE = 0.93;
// A wider frame shows the same layout, larger.
const FULL_WIDTH = 720;
const SCROLLING_WIDTH = 560;
const STRETCH = 1.35;

/**
 * @param {Pen} pen
 * @param {Figure} figure
 */
function drawWith(pen, figure) {
  if (figure.rows) drawGrid(pen, figure.rows);
  else if (figure.vertices) drawGraph(pen, figure.vertices, figure.arrows);
  else drawTimeline(pen, figure);
  return pen.finish(figure.says);
}

/** @param {Figure} figure It is drawn at its natural size, with all its labels. */
export const drawFigure = figure => drawWith(new Pen(), figure);

/**
 * A figure grows taller, and then wider than its frame, if fewer of its labels are left out that way.
 * @param {Figure} figure
 * @param {number} width
 */
function drawLegibly(figure, width) {
  let best = new Pen(width);
  let picture = drawWith(best, figure);
  const roomier = [new Pen(width, STRETCH), ...width < SCROLLING_WIDTH ? [new Pen(SCROLLING_WIDTH, STRETCH)] : []];
  for (const pen of roomier) {
    if (best.omitted === 0) break;
    const other = drawWith(pen, figure);
    if (pen.omitted >= best.omitted) continue;
    best = pen;
    picture = other;
  }
  return picture;
}

/**
 * The figure fills its frame, but its words stay readable: a frame that is too small scrolls.
 * @param {Figure} figure
 * @param {number} frameWidth
 */
function drawFitted(figure, frameWidth) {
  const picture = drawLegibly(figure, Math.min(frameWidth / MIN_SCALE, Math.max(FULL_WIDTH, frameWidth / MAX_SCALE)));
  const [width, height] = ["width", "height"].map(side => Number(picture.getAttribute(side)));
  const scale = Math.max(MIN_SCALE, Math.min(MAX_SCALE, frameWidth / width));
  Object.assign(picture.style, { width: `${width * scale}px`, height: `${height * scale}px`, minHeight: `${height * MIN_SCALE}px` });
  return picture;
}

/** A press on a part of a figure that stands for a move raises the bubbling event "move". */
export class FigureTabs extends HTMLElement {
  #tabs = make("nav", { "aria-label": "Figures" });
  #sentence = make("p");
  #frame = make("div", { "tabindex": 0, "role": "group", "aria-label": "Figure" });
  /** @type {Figure[]} */
  #figures = [];
  /** @type {string[]} */
  #titles = [];
  #wanted = "";
  #width = 0;
  // Drawing changes the frame's height, which an observer must not do while it is being notified.
  #sizes = new ResizeObserver(() => requestAnimationFrame(() => {
    if (this.#width === this.#frame.clientWidth) return;
    this.#width = this.#frame.clientWidth;
    this.#render();
  }));

  connectedCallback() {
    this.hidden ||= this.#figures.length === 0;
    this.#render();
    this.#sizes.observe(this.#frame);
  }

  disconnectedCallback() {
    this.#sizes.disconnect();
  }

  /** The title of the figure to show whenever there is one of that name. */
  get wanted() {
    return this.#wanted;
  }

  set wanted(title) {
    this.#wanted = title;
    this.#render();
  }

  /**
   * @param {Figure[]} figures
   * @param {string} [without] The title of a last button, which shows no figure.
   */
  show(figures, without) {
    this.hidden = figures.length === 0;
    this.#figures = figures;
    this.#titles = figures.map(figure => figure.title).concat(without ?? []);
    this.#render();
  }

  #render() {
    if (!this.firstChild) put(this, this.#tabs, this.#sentence, this.#frame);
    const place = Math.max(0, this.#titles.indexOf(this.#wanted));
    const figure = this.#figures[place];
    update(this.#tabs, this.#titles, () => this.#titles.map(title => button(title, () => {
      this.wanted = title;
    })));
    for (const [i, tab] of [...this.#tabs.children].entries()) tab.setAttribute("aria-current", String(i === place));
    say(this.#sentence, figure?.says);
    this.#frame.hidden = !figure;
    if (figure) this.#width ||= this.#frame.clientWidth;
    update(this.#frame, [figure, this.#width], () => figure && drawFitted(figure, (this.#width || FULL_WIDTH) - 1));
  }
}

customElements.define("figure-tabs", FigureTabs);
