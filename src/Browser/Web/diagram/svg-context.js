// The part of a canvas's context that the diagram uses. It makes SVG, so one piece of code draws both the screen and the file.
import { draw } from "../base/dom.js";
import { paintOf, rounded } from "../base/svg.js";

/** @type {Record<string, string>} */
const ANCHORS = { center: "middle", right: "end" };

/** @param {number[]} numbers */
const listed = numbers => numbers.map(rounded).join(" ");

export class SvgContext {
  root = draw("g", { "stroke-linejoin": "round" });
  fillStyle = "";
  strokeStyle = "";
  font = "";
  textAlign = "left";
  lineWidth = 1;
  globalAlpha = 1;
  #group = this.root;
  /** @type {SVGElement[]} */
  #saved = [];
  /** @type {number[]} */
  #dashes = [];
  #path = "";
  #ruler = /** @type {CanvasRenderingContext2D} */ (document.createElement("canvas").getContext("2d"));

  /** A file has no pixels, and begins empty. */
  scale() {}
  clearRect() {}

  save() { this.#saved.push(this.#group); }
  restore() { this.#group = this.#saved.pop() ?? this.root; }
  beginPath() { this.#path = ""; }

  /** @param {number[]} point */
  translate(...point) { this.#enter({ transform: `translate(${listed(point)})` }); }

  /** @param {number} angle */
  rotate(angle) { this.#enter({ transform: `rotate(${angle * 180 / Math.PI})` }); }

  /** @param {number[]} dashes */
  setLineDash(dashes) { this.#dashes = dashes; }

  /** @param {number[]} point */
  moveTo(...point) { this.#path += `M${listed(point)}`; }

  /** @param {number[]} point */
  lineTo(...point) { this.#path += `${this.#path ? "L" : "M"}${listed(point)}`; }

  /** @param {number[]} points */
  quadraticCurveTo(...points) { this.#path += `Q${listed(points)}`; }

  /** @type {(x: number, y: number, radius: number) => void} Always a whole circle. */
  arc(x, y, radius) {
    this.#path += `M${listed([x - radius, y])}a${listed([radius, radius, 0, 1, 0, 2 * radius, 0])}a${listed([radius, radius, 0, 1, 0, -2 * radius, 0])}`;
  }

  /** @type {(x: number, y: number, width: number, height: number) => void} */
  rect(x, y, width, height) { this.#path += `M${listed([x, y])}h${rounded(width)}v${rounded(height)}h${rounded(-width)}z`; }

  fill() { this.#add("path", { d: this.#path, ...paintOf("fill", this.fillStyle) }); }
  stroke() { this.#add("path", { d: this.#path, ...this.#pen }); }

  clip() {
    const id = `clip-${Math.random().toString(36).slice(2)}`;
    this.#group.append(draw("clipPath", { id }, draw("path", { d: this.#path })));
    this.#enter({ "clip-path": `url(#${id})` });
  }

  /** @type {(x: number, y: number, width: number, height: number) => void} */
  fillRect(x, y, width, height) {
    this.#add("rect", { x: rounded(x), y: rounded(y), width: rounded(width), height: rounded(Math.max(0, height)), ...paintOf("fill", this.fillStyle) });
  }

  /** @type {(text: string, x: number, y: number) => void} */
  fillText(text, x, y) { this.#write(text, x, y, paintOf("fill", this.fillStyle)); }

  /** @type {(text: string, x: number, y: number) => void} */
  strokeText(text, x, y) { this.#write(text, x, y, this.#pen); }

  /** @param {string} text */
  measureText(text) {
    this.#ruler.font = this.font;
    return this.#ruler.measureText(text);
  }

  get #pen() {
    return { "fill": "none", ...paintOf("stroke", this.strokeStyle), "stroke-width": this.lineWidth, "stroke-dasharray": this.#dashes.join(" ") || undefined };
  }

  /** @param {Record<string, unknown>} attributes They hold until the next restore. */
  #enter(attributes) { this.#group = this.#group.appendChild(draw("g", attributes)); }

  /** @type {(tag: string, attributes: Record<string, unknown>, text?: string) => void} */
  #add(tag, attributes, text) { this.#group.append(draw(tag, { ...attributes, opacity: this.globalAlpha < 1 && this.globalAlpha }, text)); }

  /** @type {(text: string, x: number, y: number, paint: Record<string, unknown>) => void} */
  #write(text, x, y, paint) {
    const [, weight, size, family] = this.font.match(/^(.*?) ?([\d.]+)px (.*)$/) ?? [];
    const font = { "font-family": family, "font-size": size, "font-weight": weight || undefined };
    this.#add("text", { "x": rounded(x), "y": rounded(y), "text-anchor": ANCHORS[this.textAlign], ...font, ...paint }, text);
  }
}
