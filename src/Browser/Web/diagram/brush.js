// Draws on a canvas. An ink is the name of one of the page's colours.

const FONT = 'system-ui, "Segoe UI", Roboto, "DejaVu Sans", sans-serif';

export class Brush {
  #style;
  /** @type {Map<string, string>} */
  #colours = new Map();

  /**
   * Gives the canvas its size, which clears it.
   * @param {HTMLCanvasElement} canvas
   * @param {number} width
   * @param {number} height
   */
  constructor(canvas, width, height) {
    canvas.width = Math.max(1, width * devicePixelRatio);
    canvas.height = Math.max(1, height * devicePixelRatio);
    this.#style = getComputedStyle(document.documentElement);
    this.width = width;
    this.height = height;
    this.context = /** @type {CanvasRenderingContext2D} */ (canvas.getContext("2d"));
    this.context.scale(devicePixelRatio, devicePixelRatio);
    this.context.lineJoin = "round";
    this.font("12px");
  }

  /** @param {string} weightAndSize */
  font(weightAndSize) {
    this.context.font = `${weightAndSize} ${FONT}`;
  }

  /** @param {string} ink */
  colour(ink) {
    if (!this.#colours.has(ink)) this.#colours.set(ink, this.#style.getPropertyValue(`--${ink}`));
    return this.#colours.get(ink) ?? "";
  }

  /** @param {number[]} coordinates The x and y of each corner. */
  path(...coordinates) {
    this.context.beginPath();
    for (let i = 0; i < coordinates.length; i += 2) this.context.lineTo(coordinates[i], coordinates[i + 1]);
    return this;
  }

  /** @type {(x: number, y: number, radius: number) => Brush} */
  circle(x, y, radius) {
    this.context.beginPath();
    this.context.arc(x, y, radius, 0, 2 * Math.PI);
    return this;
  }

  /** @type {(left: number, top: number, width: number, height: number) => Brush} */
  rect(left, top, width, height) {
    this.context.beginPath();
    this.context.rect(left, top, width, height);
    return this;
  }

  /** @type {(x: number, y: number, radius: number) => Brush} */
  cross(x, y, radius) {
    return this.path(x - radius, y - radius, x + radius, y + radius, x, y, x + radius, y - radius, x - radius, y + radius);
  }

  /** @param {string} ink */
  fill(ink) {
    this.context.fillStyle = this.colour(ink);
    this.context.fill();
    return this;
  }

  /** @type {(ink: string, width: number, dashes?: number[]) => void} */
  stroke(ink, width, dashes) {
    this.context.strokeStyle = this.colour(ink);
    this.context.lineWidth = width;
    if (dashes) this.context.setLineDash(dashes);
    this.context.stroke();
    if (dashes) this.context.setLineDash([]);
  }

  /** @param {() => void} paint It is clipped to the current path. */
  inside(paint) {
    this.context.save();
    this.context.clip();
    paint();
    this.context.restore();
  }

  /** @type {(opacity: number, paint: () => unknown) => void} */
  faded(opacity, paint) {
    this.context.globalAlpha = opacity;
    paint();
    this.context.globalAlpha = 1;
  }

  /** @type {(ink: string, left: number, top: number, width: number, height: number) => void} */
  block(ink, left, top, width, height) {
    this.context.fillStyle = this.colour(ink);
    this.context.fillRect(left, top, Math.max(1, width), height);
  }

  /** @type {(ink: string, text: string, x: number, y: number, align?: CanvasTextAlign) => void} */
  write(ink, text, x, y, align) {
    this.context.fillStyle = this.colour(ink);
    this.context.textAlign = align ?? "left";
    this.context.fillText(text, x, y);
  }

  /** @type {(ink: string, text: string, x: number, y: number) => void} With a rim, so that it can be read in front of arrows. */
  label(ink, text, x, y) {
    this.context.strokeStyle = this.colour("card");
    this.context.lineWidth = 3.5;
    this.context.textAlign = "left";
    this.context.strokeText(text, x, y);
    this.write(ink, text, x, y);
  }

  /** @param {string} text */
  widthOf(text) {
    return this.context.measureText(text).width;
  }

  /** @type {(text: string, room: number) => string} */
  fitted(text, room) {
    if (this.widthOf(text) <= room) return text;
    let length = text.length;
    while (length > 1 && this.widthOf(`${text.slice(0, length)}…`) > room) length--;
    return `${text.slice(0, length)}…`;
  }
}
