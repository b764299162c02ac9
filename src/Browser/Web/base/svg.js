// SVG files that any program can open: shapes and text only, with colours as plain attributes.
import { draw } from "./dom.js";

/** @param {number} value */
export const rounded = value => Math.round(value * 10) / 10;

/**
 * @param {"fill" | "stroke"} use
 * @param {string} colour Any of CSS that has no variable. Drawing programs know neither color() nor, in an attribute, transparency.
 * @returns {Record<string, unknown>}
 */
export function paintOf(use, colour) {
  const numbers = /^(rgba?|color)\(/.test(colour) ? colour.match(/[\d.]+(e-?\d+)?/g)?.map(Number) : undefined;
  if (!numbers) return { [use]: colour.trim() };
  const [red, green, blue, alpha = 1] = numbers;
  const scale = colour.startsWith("color") ? 255 : 1;
  const hex = [red, green, blue].map(part => Math.round(part * scale).toString(16).padStart(2, "0")).join("");
  return alpha === 0 ? { [use]: "none" } : { [use]: `#${hex}`, [`${use}-opacity`]: alpha < 1 && alpha };
}

/** @type {(box: {x: number, y: number, width: number, height: number}, ...parts: unknown[]) => SVGElement} */
export function sheetOf({ x, y, width, height }, ...parts) {
  const size = { width: Math.ceil(width), height: Math.ceil(height) };
  return draw("svg", { ...size, viewBox: `${rounded(x)} ${rounded(y)} ${size.width} ${size.height}` }, parts);
}

/** @param {SVGElement} sheet XML forbids most control characters, which a program's texts may have. */
export const fileOf = sheet => new XMLSerializer().serializeToString(sheet).replace(/[^\t\n\r -\ud7ff\ue000-\ufffd\u{10000}-\u{10ffff}]/gu, "");

/** @param {string} file In an image, an SVG runs no script and loads nothing. */
export const imageAddressOf = file => `data:image/svg+xml,${encodeURIComponent(file)}`;
