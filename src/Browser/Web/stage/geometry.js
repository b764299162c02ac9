// Finds ways between cards, and room for labels.

/**
 * @typedef {{x: number, y: number}} Point
 * @typedef {Point & {width: number, height: number}} Size A rectangle, by its centre.
 * @typedef {Point[]} Curve The four points of a cubic Bézier curve.
 */

/** Keeps the two directions of a link apart. */
const LANE = 6;
/** In pixels, and as a share of a narrow floor. A shorter way has no room for a message. */
const MIN_LENGTH = 96;
const MIN_SHARE = 0.1;
const PROBES = [0.15, 0.3, 0.4, 0.5, 0.6, 0.7, 0.85];
const FINE_PROBES = Array.from({ length: 18 }, (_, i) => (i + 1.5) / 20);
const MAX_BULGE = 58;

/** @type {(one: Size, other: Size) => boolean} */
export const overlap = (one, other) =>
  2 * Math.abs(one.x - other.x) < one.width + other.width + 2 && 2 * Math.abs(one.y - other.y) < one.height + other.height + 2;

/** @type {(boxes: Size[], margin: number) => Size} */
export function around(boxes, margin) {
  const xs = boxes.flatMap(box => [box.x - box.width / 2 - margin, box.x + box.width / 2 + margin]);
  const ys = boxes.flatMap(box => [box.y - box.height / 2 - margin, box.y + box.height / 2 + margin]);
  const width = Math.max(...xs) - Math.min(...xs);
  const height = Math.max(...ys) - Math.min(...ys);
  return { x: Math.min(...xs) + width / 2, y: Math.min(...ys) + height / 2, width, height };
}

/** @type {(curve: Curve, part: number) => Point} */
export function along(curve, part) {
  const rest = 1 - part;
  const weights = [rest ** 3, 3 * rest * rest * part, 3 * rest * part * part, part ** 3];
  return curve.reduce((sum, { x, y }, i) => ({ x: sum.x + x * weights[i], y: sum.y + y * weights[i] }), { x: 0, y: 0 });
}

/** @param {Curve} curve */
export const pathOf = ([start, ...rest]) => `M${start.x} ${start.y}C${rest.map(({ x, y }) => `${x} ${y}`)}`;

/** @type {(from: Size, to: Size) => Curve} From edge to edge. */
function straight(from, to) {
  const dx = to.x - from.x;
  const dy = to.y - from.y;
  const aside = LANE / Math.hypot(dx, dy);
  const [first, last] = [from, to].map(box => Math.min(box.width / Math.abs(dx), box.height / Math.abs(dy)) / 2);
  return [0, 1, 2, 3].map(i => first + (1 - last - first) * i / 3)
    .map(part => ({ x: from.x + dx * part - dy * aside, y: from.y + dy * part + dx * aside }));
}

/** @type {(from: Size, to: Size) => Curve} Between the sides that face each other. */
function across(from, to) {
  const sign = Math.sign(to.x - from.x);
  const start = { x: from.x + sign * from.width / 2, y: from.y + sign * LANE };
  const end = { x: to.x - sign * to.width / 2, y: to.y + sign * LANE };
  const x = (start.x + end.x) / 2;
  return [start, { ...start, x }, { ...end, x }, end];
}

/** @type {(from: Size, to: Size, sign: number) => Curve} A shallow arc on one side of the straight way. */
function bow(from, to, sign) {
  const [start, , , end] = straight(from, to);
  const length = Math.hypot(end.x - start.x, end.y - start.y) || 1;
  const bulge = sign * Math.min(MAX_BULGE, length / 2) / length;
  /** @param {number} part */
  const control = part =>
    ({ x: start.x + (end.x - start.x) * part - (end.y - start.y) * bulge, y: start.y + (end.y - start.y) * part + (end.x - start.x) * bulge });
  return [start, control(0.15), control(0.85), end];
}

/** The floor of the stage, and what stands on it. */
export class Floor {
  /**
   * @param {number} width
   * @param {number} height
   * @param {Size[]} taken
   */
  constructor(width, height, taken) {
    this.width = width;
    this.height = height;
    this.taken = taken;
  }

  copy() {
    return new Floor(this.width, this.height, [...this.taken]);
  }

  /** @param {Size} box */
  isFree(box) {
    const isInside = 2 * Math.min(box.x, this.width - box.x) >= box.width && 2 * Math.min(box.y, this.height - box.y) >= box.height;
    return isInside && !this.taken.some(other => overlap(box, other));
  }

  /**
   * Takes the first of some places that has room.
   * @param {Iterable<Point>} places
   * @param {{width: number, height: number}} size
   */
  take(places, { width, height }) {
    for (const { x, y } of places) {
      if (!this.isFree({ x, y, width, height })) continue;
      this.taken.push({ x, y, width, height });
      return { x, y };
    }
  }

  /**
   * @param {Size} from
   * @param {Size} to
   * @param {{isCrowded?: boolean}} [floor] Among many small cards, a short way is better than a wide arc.
   * @returns {Curve} The plainest of the ways that pass under the fewest cards.
   */
  route(from, to, { isCrowded = false } = {}) {
    const ways = from === to ? [] : [straight(from, to)];
    if (2 * Math.abs(to.x - from.x) > from.width + to.width) ways.push(across(from, to));
    const minLength = Math.min(MIN_LENGTH, MIN_SHARE * this.width);
    if (isCrowded && from !== to) return this.#clearest([...ways, bow(from, to, -1), bow(from, to, 1)]);
    const direct = ways.filter(([start, , , end]) => Math.hypot(end.x - start.x, end.y - start.y) > minLength);
    /** @param {Curve} curve */
    const hidden = curve => PROBES.filter(part => !this.isFree({ ...along(curve, part), width: 4, height: 4 })).length;
    return [...direct, this.#arc(from, to, "x", -1), this.#arc(from, to, "x", 1), this.#arc(from, to, "y", -1), this.#arc(from, to, "y", 1)]
      .reduce((best, curve) => hidden(curve) < hidden(best) ? curve : best);
  }

  /** @param {Curve[]} curves The first of those that stay on the floor and pass under the least. */
  #clearest(curves) {
    const costs = curves.map(curve => FINE_PROBES.filter(part => !this.isFree({ ...along(curve, part), width: 2, height: 2 })).length);
    return curves[costs.indexOf(Math.min(...costs))];
  }

  /**
   * Leaves and enters on the same side.
   * @param {Size} from
   * @param {Size} to
   * @param {"x" | "y"} axis
   * @param {number} sign
   * @returns {Curve}
   */
  #arc(from, to, axis, sign) {
    const extent = axis === "x" ? "width" : "height";
    const other = axis === "x" ? "y" : "x";
    const [start, end] = [from, to].map((box, i) =>
      ({ ...box, [axis]: box[axis] + sign * box[extent] / 2, [other]: box[other] + (i ? -LANE : LANE) }));
    const wanted = sign * (Math.max(sign * start[axis], sign * end[axis]) + 60 + Math.abs(to[other] - from[other]) / 3);
    const peak = Math.max(0, Math.min(this[extent], wanted));
    return [start, { ...start, [axis]: peak }, { ...end, [axis]: peak }, end];
  }
}
