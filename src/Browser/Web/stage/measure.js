// What every stage asks of the page's layout.

/** @type {(element: Element, scene: DOMRect) => import("./geometry.js").Size} Its rectangle within the scene. */
export function sizeIn(element, scene) {
  const { x, y, width, height } = element.getBoundingClientRect();
  return { x: x - scene.x + width / 2, y: y - scene.y + height / 2, width, height };
}

/**
 * Gives the cast the largest size at which its stage need not scroll.
 * @param {Element} stage
 * @param {Element} cast
 * @param {string[]} sizes Classes, the largest first.
 * @returns {string[]} The size that was taken, and the smaller ones.
 */
export function shrinkToFit(stage, cast, sizes) {
  const [size, ...smaller] = sizes;
  cast.className = `cast ${size}`;
  if (smaller.length === 0) return sizes;
  const scrolls = stage.scrollHeight > stage.clientHeight + 1 || stage.scrollWidth > stage.clientWidth + 1;
  return scrolls ? shrinkToFit(stage, cast, smaller) : sizes;
}
