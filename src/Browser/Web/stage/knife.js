// A line that the reader drags across the stage, to cut the links that it crosses.
import { draw } from "../base/dom.js";

/** @typedef {import("./geometry.js").Point} Point */

const MIN_DRAG = 12;

/** @type {(from: Point, to: Point, point: Point) => boolean} */
const isLeftOf = (from, to, point) => (to.x - from.x) * (point.y - from.y) > (to.y - from.y) * (point.x - from.x);

/**
 * @param {Point} start
 * @param {Point} end
 * @param {(Point & {node: string})[]} nodes
 * @returns {{links: string[], groups?: string[][]}} There are groups if the line passes through the whole cluster.
 */
function cutOf(start, end, nodes) {
  const [left, right] = [true, false].map(side => nodes.filter(node => isLeftOf(start, end, node) === side));
  const links = left.flatMap(one => right.filter(other => isLeftOf(one, other, start) !== isLeftOf(one, other, end))
    .flatMap(other => [`${one.node}>${other.node}`, `${other.node}>${one.node}`]));
  const isSplit = links.length === 2 * left.length * right.length;
  return { links, groups: isSplit ? [left, right].map(side => side.map(({ node }) => node)).sort() : undefined };
}

/**
 * @param {HTMLElement} scene It gets the event "sever".
 * @param {() => (Point & {node: string})[]} nodes Where they are now.
 * @returns {SVGElement} The line.
 */
export function addKnife(scene, nodes) {
  const line = draw("path", { class: "knife" });
  /** @type {Point | undefined} */
  let start;

  /** @param {PointerEvent} event */
  function pointOf({ clientX, clientY }) {
    const { x, y } = scene.getBoundingClientRect();
    return { x: clientX - x, y: clientY - y };
  }

  scene.addEventListener("pointerdown", event => {
    start = event.button === 0 ? pointOf(event) : undefined;
  });
  scene.addEventListener("pointermove", event => {
    if (!start || !event.buttons) return;
    const { x, y } = pointOf(event);
    if (Math.hypot(x - start.x, y - start.y) < MIN_DRAG) return;
    scene.setPointerCapture(event.pointerId);
    line.setAttribute("d", `M${start.x} ${start.y}L${x} ${y}`);
  });
  scene.addEventListener("pointerup", event => {
    const detail = start && line.hasAttribute("d") && cutOf(start, pointOf(event), nodes());
    start = undefined;
    if (detail && detail.links.length > 0) scene.dispatchEvent(new CustomEvent("sever", { bubbles: true, detail }));
  });
  scene.addEventListener("lostpointercapture", () => line.removeAttribute("d"));
  return line;
}
