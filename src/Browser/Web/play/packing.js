// Data in an address: JSON, deflated, in base64url.

const MAX_LETTERS = 200_000;
const MAX_BYTES = 2_000_000;
const TOO_LARGE = `This is too much for a link, which holds at most ${MAX_LETTERS.toLocaleString("en")} letters and 2 MB.`;
export const DAMAGED = "This link is damaged: perhaps it was cut short when it was copied.";

/**
 * @param {Blob} blob
 * @returns {Promise<string>}
 */
export const base64Of = blob => new Promise((resolve, reject) => {
  const reader = new FileReader();
  reader.onload = () => resolve(String(reader.result).replace(/^.*,/, ""));
  reader.onerror = () => reject(new Error("This file cannot be read."));
  reader.readAsDataURL(blob);
});

/** @param {unknown} data */
export async function pack(data) {
  const json = new Blob([JSON.stringify(data)]);
  const packed = await base64Of(await new Response(json.stream().pipeThrough(new CompressionStream("deflate"))).blob());
  if (json.size > MAX_BYTES || packed.length > MAX_LETTERS) throw new Error(TOO_LARGE);
  return packed.replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
}

/** @param {string} letters Gives the JSON that they hold. */
export async function inflate(letters) {
  if (letters.length > MAX_LETTERS) throw new Error(TOO_LARGE);
  try {
    const bytes = Uint8Array.from(atob(letters.replaceAll("-", "+").replaceAll("_", "/")), letter => letter.charCodeAt(0));
    const reader = new Blob([bytes]).stream().pipeThrough(new DecompressionStream("deflate")).getReader();
    const parts = [];
    for (let size = 0, part = await reader.read(); !part.done; part = await reader.read()) {
      size += part.value.length;
      if (size > MAX_BYTES) throw new RangeError(TOO_LARGE);
      parts.push(part.value);
    }
    const json = await new Blob(parts).text();
    JSON.parse(json);
    return json;
  } catch (error) {
    throw error instanceof RangeError ? error : new Error(DAMAGED);
  }
}
