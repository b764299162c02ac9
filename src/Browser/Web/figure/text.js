// Measures and wraps the text of figures.

export const LINE = 16;
// The widths at which lines are broken, tried in this order.
const LINE_WIDTHS = [Infinity, 260, 200, 160, 130, 105, 85, 70];
const SCROLLING_LINE_WIDTH = 130;

const ruler = /** @type {CanvasRenderingContext2D} */ (document.createElement("canvas").getContext("2d"));
ruler.font = '13px system-ui, "Segoe UI", Roboto, "DejaVu Sans", sans-serif';

/** @param {string} text */
export function sizeOf(text, padding = 0) {
  const lines = text.split("\n");
  return { width: Math.max(...lines.map(line => ruler.measureText(line).width)) + 3 * padding, height: lines.length * LINE + 2 * padding };
}

/** @type {<Labelled extends {text: string}>(labelled: Labelled, width: number) => Labelled} A word is never broken. */
export function wrapped(labelled, width) {
  if (width === Infinity) return labelled;
  const lines = [];
  for (const paragraph of labelled.text.split("\n")) {
    let [line, ...words] = paragraph.split(" ");
    for (const word of words) {
      if (ruler.measureText(`${line} ${word}`).width <= width) {
        line += ` ${word}`;
      } else {
        lines.push(line);
        line = word;
      }
    }
    lines.push(line);
  }
  return { ...labelled, text: lines.join("\n") };
}

/**
 * The layout with the longest lines that fits. If none does, the figure scrolls anyway, and its lines need not be the shortest.
 * @type {<Layout extends {width: number}>(room: number, layOut: (lineWidth: number) => Layout) => Layout}
 */
export function wrapToFit(room, layOut) {
  for (const lineWidth of LINE_WIDTHS) {
    const layout = layOut(lineWidth);
    if (layout.width <= room) return layout;
  }
  return layOut(SCROLLING_LINE_WIDTH);
}
