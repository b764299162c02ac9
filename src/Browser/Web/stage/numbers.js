// Numbers that a node has issued, such as 1.n2 or n2#1, in words.

/** It takes the word before it along. A name such as n1.2.1 is not one. */
const ISSUED_NUMBER = /(\p{L}+ )?(?<![\w.])(?:(\d+)\.(n\d+)|(n\d+)#(\d+))(?!\w|\.\d)/gu;
/** After these words, a number needs no name of its own. */
const NOUNS = ["number ", "marker ", "markers "];

/** @type {(text: string, name: string | undefined) => string} Without a name for such numbers, the text stays as it is. */
export function spelledOut(text, name) {
  if (!name) return text;
  return text.replace(ISSUED_NUMBER, (_, before = "", numberFirst, nodeLast, node = nodeLast, number = numberFirst) => {
    const isNamed = [...NOUNS, `${name} `].includes(before.toLowerCase());
    return `${before}${isNamed ? "" : `${name} `}${number} of ${node}`;
  });
}
