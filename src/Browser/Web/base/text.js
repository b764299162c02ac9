// Reads a user's file by the rule of the lab's commands: it is UTF-8, unless a byte order mark says UTF-16.

/** @param {Uint8Array} bytes Gives undefined for anything else. UTF-16 without a mark may pass for UTF-8, but has NUL characters. */
export function decodeText(bytes) {
  const mark = bytes[0] << 8 | bytes[1];
  const encoding = mark === 0xfffe ? "utf-16le" : mark === 0xfeff ? "utf-16be" : "utf-8";
  try {
    const text = new TextDecoder(encoding, { fatal: true }).decode(bytes);
    return text.includes("\0") ? undefined : text;
  } catch {
    return undefined;
  }
}

/** @param {string} name Of a file. */
export const notTextError = name => new Error(`${name} is not UTF-8 text: save it as UTF-8.`);

/** @param {File} file A refusal is thrown, as one sentence. */
export async function readText(file) {
  const text = decodeText(new Uint8Array(await file.arrayBuffer()));
  if (text === undefined) throw notTextError(file.name);
  return text;
}
