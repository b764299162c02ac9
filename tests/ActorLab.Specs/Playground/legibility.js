// Lists the texts in an element that are too small, clipped, or on top of another. Text that can be scrolled to is not clipped.
/** @param {HTMLElement} root */
root => {
  /** @typedef {{left: number, right: number, top: number, bottom: number}} Box */

  /** @type {(box: Box, frame: Box) => boolean} */
  const isIn = (box, frame) => Math.max(frame.left - box.left, box.right - frame.right, frame.top - box.top, box.bottom - frame.bottom) < 1;

  /** @param {Box[]} boxes */
  const meet = (...boxes) => [["left", "right"], ["top", "bottom"]]
    .every(([start, end]) => Math.min(...boxes.map(box => box[end])) - Math.max(...boxes.map(box => box[start])) > 1);

  /** @param {Element} element Gives the boxes that its text must be in, and the elements that scroll it. */
  function surroundingsOf(element) {
    const frames = [];
    const scrollers = [];
    for (let outer = element; outer; outer = outer.parentElement) {
      const { overflowX, display } = getComputedStyle(outer);
      if (display === "contents") continue;
      const box = outer.getBoundingClientRect();
      const isInnermost = scrollers.length === 0;
      if (overflowX === "auto") {
        if (isInnermost) frames.push(new DOMRect(box.x - outer.scrollLeft, box.y - outer.scrollTop, 1e6, 1e6));
        scrollers.push(outer);
      } else if (isInnermost && (overflowX !== "visible" || outer.matches(".scene, .panel, button"))) {
        frames.push(box);
      }
    }
    return { frames, scrollers };
  }

  const faults = document.documentElement.scrollWidth > innerWidth ? ["the page is wider than the window"] : [];
  const seen = [];
  const texts = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
  const range = document.createRange();
  while (texts.nextNode()) {
    const { data: text, parentElement: parent } = texts.currentNode;
    if (!text.trim() || !parent.checkVisibility()) continue;
    const { frames, scrollers } = surroundingsOf(parent);
    const size = Number.parseFloat(getComputedStyle(parent).fontSize) * (parent.getScreenCTM?.().a ?? 1);
    range.selectNode(texts.currentNode);
    for (const box of range.getClientRects()) {
      if (size < 12) faults.push(`${text} is small`);
      if (!frames.every(frame => isIn(box, frame))) faults.push(`${text} is clipped`);
      for (const other of seen.filter(earlier => meet(box, earlier.box))) {
        const windows = new Set(scrollers).symmetricDifference(new Set(other.scrollers));
        if (meet(box, other.box, ...[...windows].map(scroller => scroller.getBoundingClientRect()))) faults.push(`${text} covers ${other.text}`);
      }
      seen.push({ text, box, scrollers });
    }
  }
  return seen.length > 0 ? faults : ["there is no text"];
}
