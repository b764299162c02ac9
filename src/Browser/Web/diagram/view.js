// The canvas, which is as wide as its frame and is drawn again as the reader scrolls and zooms.
import { make } from "../base/dom.js";
import { shorten } from "../base/words.js";
import { sheetOf } from "../base/svg.js";
import { Axis } from "./axis.js";
import { Brush } from "./brush.js";
import { drawScene } from "./marks.js";
import { Overview } from "./overview.js";
import { END, GUTTER, ORIGIN } from "./scene.js";
import { SvgContext } from "./svg-context.js";

// Browsers limit the width of an element.
const MAX_WIDTH = 8e6;
const SCROLL_BAR = 18;
const MAX_FRAMES = 600;
const MAX_EVENTS_UNDER_POINTER = 400;
const DESCRIPTION = "Space-time diagram: a lane for each role, time to the right. "
  + "Arrow keys step through the events; the panel beside it tells what each is.";

export class View {
  canvas = make("canvas");
  #spacer = make("div", { class: "spacer" });
  #scroller = make("div", { "class": "scroller", "tabindex": 0, "role": "application", "aria-label": DESCRIPTION },
    this.canvas, this.#spacer);
  #tooltip = make("div", { class: "tooltip", hidden: true });
  element = make("div", { class: "viewport" }, this.#scroller, this.#tooltip);
  /** @type {number[]} How many milliseconds the last frames took to draw. */
  frames = [];
  /** @type {Brush | undefined} There is none until the view has a size. */
  #brush;
  #isFrameRequested = false;
  #scene;

  /**
   * @param {import("./scene.js").Scene} scene
   * @param {(event: number) => void} choose
   */
  constructor(scene, choose) {
    this.#scene = scene;
    this.overview = new Overview(scene, x => this.#scrollTo(x, this.#across(0.5)));
    this.#scroller.addEventListener("scroll", () => this.#onScroll(), { passive: true });
    this.#scroller.addEventListener("wheel", event => this.#onWheel(event), { passive: false });
    this.canvas.addEventListener("click", ({ offsetX, offsetY }) => choose(scene.eventAt(offsetX, offsetY)));
    this.canvas.addEventListener("mousemove", event => this.#showTooltip(event));
    this.canvas.addEventListener("mouseleave", () => this.#tooltip.toggleAttribute("hidden", true));
  }

  /** The zoom that shows the whole run. */
  get fullZoom() {
    return Math.max(1e-6, (this.#scene.width - ORIGIN - END) / this.#scene.axis.length);
  }

  /** Follows a change of the scene's settings. */
  rearrange() {
    const leftmost = this.#leftmost();
    this.#scene.axis = new Axis(this.#scene.trace, this.#scene.settings);
    this.resize(leftmost);
  }

  /** Follows a change of size or colours. The chosen event stays in sight, or else the leftmost one. */
  resize(leftmost = this.#leftmost()) {
    const scene = this.#scene;
    if (this.#scroller.clientWidth === 0) return;
    scene.placeLanes(this.#scroller.clientHeight);
    // The height comes first, because it may bring a scroll bar, which takes from the width.
    const height = Math.max(Math.ceil(scene.bottom) + 12, this.element.clientHeight - SCROLL_BAR);
    this.canvas.style.height = `${height}px`;
    scene.width = this.#scroller.clientWidth;
    this.canvas.style.width = `${scene.width}px`;
    this.#setZoom(this.#brush ? scene.zoom : this.#firstZoom());
    this.#brush = new Brush(this.canvas, scene.width, height);
    if (scene.trace.data.sentences) this.#brush.font("14px");
    this.overview.prepare();
    if (scene.chosen >= 0) this.reveal(scene.chosen, true);
    else this.#scrollTo(scene.axis.x[leftmost] ?? 0, ORIGIN);
    this.draw(); // Now, because a resized canvas is blank.
  }

  /** @param {number} zoom */
  zoomTo(zoom, fixedX = this.#across(0.5)) {
    const x = this.#scene.toAxis(fixedX);
    this.#setZoom(zoom);
    this.#scrollTo(x, fixedX);
  }

  /** @type {(event: number, centres: boolean) => void} */
  reveal(event, centres) {
    if (!this.#brush) return;
    const scene = this.#scene;
    const x = scene.axis.x[event];
    if (centres) this.#scrollTo(x, this.#across(0.5));
    else if (scene.xOf(event) < GUTTER + 30) this.#scrollTo(x, this.#across(0.7));
    else if (scene.xOf(event) > scene.width - 60) this.#scrollTo(x, this.#across(0.3));
    const y = scene.yOf(event);
    const { scrollTop, clientHeight } = this.#scroller;
    if (y >= 0 && (y < scrollTop + 20 || y > scrollTop + clientHeight - 30)) this.#scroller.scrollTop = y - clientHeight / 2;
  }

  /** The stretch that is in sight. */
  toSvg() {
    if (!this.#brush) this.resize();
    const { width = 0, height = 0, context: { font = "" } = {} } = this.#brush ?? {};
    const context = new SvgContext();
    const brush = new Brush(/** @type {HTMLCanvasElement} */ (/** @type {unknown} */ ({ getContext: () => context })), width, height);
    context.font = font;
    brush.block("card", 0, 0, width, height);
    drawScene(brush, this.#scene);
    return sheetOf({ x: 0, y: 0, width, height }, context.root);
  }

  /** @returns {number} How many milliseconds it took. */
  draw() {
    const start = performance.now();
    if (this.#brush) drawScene(this.#brush, this.#scene);
    this.overview.draw();
    return performance.now() - start;
  }

  requestFrame() {
    if (this.#isFrameRequested) return;
    this.#isFrameRequested = true;
    requestAnimationFrame(() => {
      this.#isFrameRequested = false;
      this.frames.push(this.draw());
      if (this.frames.length > MAX_FRAMES) this.frames.shift();
    });
  }

  #leftmost() {
    const { shown } = this.#scene.axis;
    return shown[Math.min(shown.length - 1, this.#scene.countLeftOf(GUTTER))] ?? 0;
  }

  #firstZoom() {
    const { trace, settings } = this.#scene;
    return Math.min(trace.countsSteps ? 6.8 : 2.7, Math.max(this.fullZoom, settings.byTime || trace.data.isExcerpt ? 1.1 : 2.5));
  }

  /** @param {number} zoom */
  #setZoom(zoom) {
    const scene = this.#scene;
    const max = Math.max(this.fullZoom, Math.min(12, MAX_WIDTH / scene.axis.length));
    scene.zoom = Math.min(max, Math.max(zoom, Math.min(1, this.fullZoom)));
    this.#spacer.style.width = `${ORIGIN + scene.axis.length * scene.zoom + END}px`;
  }

  /** @param {number} part Of the way from the gutter to the right edge. */
  #across(part) {
    return GUTTER + (this.#scene.width - GUTTER) * part;
  }

  /** @type {(axisX: number, canvasX: number) => void} */
  #scrollTo(axisX, canvasX) {
    this.#scroller.scrollLeft = ORIGIN + axisX * this.#scene.zoom - canvasX;
    this.#onScroll();
  }

  #onScroll() {
    this.#scene.scrollLeft = this.#scroller.scrollLeft;
    this.requestFrame();
  }

  /** @param {WheelEvent} event */
  #onWheel(event) {
    if (event.ctrlKey) {
      event.preventDefault();
      this.zoomTo(this.#scene.zoom * Math.exp(-event.deltaY / 300), event.offsetX);
    } else if (!event.shiftKey && !event.deltaX && this.#scroller.scrollHeight <= this.#scroller.clientHeight + 2) {
      event.preventDefault();
      this.#scroller.scrollLeft += event.deltaY;
    }
  }

  /** @param {MouseEvent} pointer */
  #showTooltip({ offsetX: x, offsetY: y }) {
    const scene = this.#scene;
    const tooltip = this.#tooltip;
    const event = scene.countLeftOf(x + 16) - scene.countLeftOf(x - 16) > MAX_EVENTS_UNDER_POINTER ? -1 : scene.eventAt(x, y);
    tooltip.hidden = event < 0;
    if (event < 0) return;
    tooltip.textContent = shorten(`${scene.words.time(event)} ${scene.words.placeAndSentence(event)}`, 240);
    tooltip.style.left = `${Math.min(x + 14, this.element.clientWidth - tooltip.offsetWidth - 8)}px`;
    tooltip.style.top = `${Math.min(y - this.#scroller.scrollTop + 14, this.element.clientHeight - tooltip.offsetHeight - 8)}px`;
  }
}
