// Lists the texts of a stage that are too small, clipped, or on top of another.
/** @param {HTMLElement} stage */
stage => {
  const faults = [];
  const seen = [];
  const texts = document.createTreeWalker(stage, NodeFilter.SHOW_TEXT);
  const range = document.createRange();
  while (texts.nextNode()) {
    const { data: text, parentElement: parent } = texts.currentNode;
    const frames = [parent.closest(".scene"), parent.closest(".actor")].flatMap(frame => frame?.getBoundingClientRect() ?? []);
    range.selectNode(texts.currentNode);
    for (const box of text.trim() ? range.getClientRects() : []) {
      const isIn = ({ left, right, top, bottom }) => box.left > left - 1 && box.right < right + 1 && box.top > top - 1 && box.bottom < bottom + 1;
      const meets = ({ left, right, top, bottom }) => box.right > left + 1 && box.left < right - 1 && box.bottom > top + 1 && box.top < bottom - 1;
      if (Number.parseFloat(getComputedStyle(parent).fontSize) < 12) faults.push(`${text} is small`);
      if (!frames.every(isIn) || box.right > innerWidth) faults.push(`${text} is clipped`);
      faults.push(...seen.filter(other => meets(other.box)).map(other => `${text} covers ${other.text}`));
      seen.push({ text, box });
    }
  }
  return seen.length > 0 ? faults : ["there is no text"];
}
