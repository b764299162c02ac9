// Numbers that a node has issued, such as 1.n2, in words.

/** It takes the word before it along. A name such as n1.2.1 is not one. */
const ISSUED_NUMBER = /(\p{L}+ )?(?<![\w.])(\d+)\.(n\d+)(?!\w|\.\d)/gu;

/** @type {(text: string, name: string | undefined) => string} Without a name for such numbers, the text stays as it is. */
export function spelledOut(text, name) {
  if (!name) return text;
  return text.replace(ISSUED_NUMBER, (_, before = "", number, node) => `${before === `${name} ` ? "" : before}${name} ${number} of ${node}`);
}
