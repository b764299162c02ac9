// Turns an SVG into pixels, for a PNG or the frames of a video.
import { fileOf, imageAddressOf } from "./svg.js";

/** @type {(sheet: SVGElement, canvas: HTMLCanvasElement) => Promise<void>} It fills the canvas. */
export async function paint(sheet, canvas) {
  const image = new Image();
  image.src = imageAddressOf(fileOf(sheet));
  await image.decode();
  canvas.getContext("2d")?.drawImage(image, 0, 0, canvas.width, canvas.height);
}

/** @type {(sheet: SVGElement) => Promise<Blob>} At twice its size, which stays sharp on a slide. */
export async function pngOf(sheet) {
  const canvas = document.createElement("canvas");
  Object.assign(canvas, { width: 2 * Number(sheet.getAttribute("width")), height: 2 * Number(sheet.getAttribute("height")) });
  await paint(sheet, canvas);
  return await new Promise((resolve, reject) =>
    canvas.toBlob(image => image ? resolve(image) : reject(new Error("This picture is too large for a PNG. Save it as SVG."))));
}
