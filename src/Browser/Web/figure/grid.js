// A figure that is a table, with headings in its first row and its first column.
import { sizeOf, wrapped, wrapToFit } from "./text.js";

const GAP = 5;

/**
 * @param {import("./pen.js").Box[][]} cells
 * @param {number} lineWidth
 */
function layOut(cells, lineWidth) {
  const [minWidth, padding] = lineWidth === Infinity ? [48, 5] : [24, 3];
  const rows = cells.map(row => row.map(cell => wrapped(cell, lineWidth)));
  const length = Math.max(0, ...rows.map(row => row.length));
  const widths = Array.from({ length }, (_, column) => Math.max(minWidth, ...rows.map(row => sizeOf(row[column]?.text ?? "", padding).width)));
  return { rows, widths, width: widths.reduce((sum, width) => sum + width + GAP, -GAP) };
}

/**
 * @param {import("./pen.js").Pen} pen
 * @param {import("./pen.js").Box[][]} cells
 */
export function drawGrid(pen, cells) {
  const { rows, widths } = wrapToFit(pen.room, lineWidth => layOut(cells, lineWidth));
  let top = 0;
  for (const [number, row] of rows.entries()) {
    const height = Math.max(0, ...row.map(box => sizeOf(box.text, 4).height));
    let left = 0;
    for (const [column, box] of row.entries()) {
      const area = { x: left + widths[column] / 2, y: top + height / 2, width: widths[column], height };
      if (number === 0 || column === 0) pen.write(box, area);
      else pen.box(box.text ? box : { text: "", ink: "empty" }, area);
      left += area.width + GAP;
    }
    top += height + GAP;
  }
}
