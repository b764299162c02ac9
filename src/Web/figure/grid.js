// A figure that is a table, with headings in its first row and its first column.
import { sizeOf } from "./pen.js";

/**
 * @param {import("./pen.js").Pen} pen
 * @param {import("./pen.js").Box[][]} rows
 */
export function drawGrid(pen, rows) {
  const gap = 5;
  const columns = Math.max(0, ...rows.map(row => row.length));
  const widths = Array.from({ length: columns }, (_, column) => Math.max(48, ...rows.map(row => sizeOf(row[column]?.text ?? "", 5).width)));
  let top = 0;
  for (const [number, row] of rows.entries()) {
    const height = Math.max(0, ...row.map(box => sizeOf(box.text, 4).height));
    let left = 0;
    for (const [column, box] of row.entries()) {
      const area = { x: left + widths[column] / 2, y: top + height / 2, width: widths[column], height };
      if (number === 0 || column === 0) pen.write(box, area);
      else pen.box(box.text ? box : { text: "", ink: "empty" }, area);
      left += area.width + gap;
    }
    top += height + gap;
  }
}
