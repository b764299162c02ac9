// Reads a ZIP archive by its central directory, which has the true sizes even where an entry's own header lacks them.
// The engine's ZipArchive is not in the first download, so a zip could not be listed or refused before 10 MB more had arrived.
import { crc32 } from "./zip.js";

/** @typedef {{path: string, size: number, read: () => Promise<Uint8Array>}} Entry A file that is not read until it is wanted. */

const MAX_MEBIBYTES = 20;
const MAX_UNPACKED_MEBIBYTES = 10;
const MAX_ENTRIES = 5_000;
const DAMAGED = "This zip is damaged or incomplete: make it again, or drop its folder.";

const END = 0x06054b50;
const LISTED = 0x02014b50;
const PACKED = 0x04034b50;
const IN_ZIP64 = 0xffffffff;
const STORED = 0;
const DEFLATED = 8;
const ENCRYPTED = 1;
const SYMBOLIC_LINK = 0xa;

/** The upper half of code page 437, in which Windows writes names. */
const DOS_LETTERS = "ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜ¢£¥₧ƒáíóúñÑªº¿⌐¬½¼¡«»░▒▓│┤╡╢╖╕╣║╗╝╜╛┐└┴┬├─┼╞╟╚╔╩╦╠═╬╧╨╤╥╙╘╒╓╫╪┘┌█▄▌▐▀αßΓπΣσµτΦΘΩδ∞φε∩≡±≥≤⌠⌡÷≈°∙·√ⁿ²■ ";

/** @param {Uint8Array} bytes macOS writes UTF-8 without saying so. */
function nameOf(bytes) {
  try {
    return new TextDecoder("utf-8", { fatal: true }).decode(bytes);
  } catch {
    return Array.from(bytes, byte => byte < 128 ? String.fromCharCode(byte) : DOS_LETTERS[byte - 128]).join("");
  }
}

class Archive {
  #unpacked = 0;
  #buffer;
  #view;

  /** @param {ArrayBuffer} buffer */
  constructor(buffer) {
    this.#buffer = buffer;
    this.#view = new DataView(buffer);
  }

  /** @returns {Entry[]} */
  list() {
    let end = this.#buffer.byteLength - 22;
    while (this.#long(end) !== END) end--; // A comment may follow it.
    const count = this.#short(end + 10);
    let at = this.#long(end + 16);
    if (count > MAX_ENTRIES) throw new Error(`This zip has more than ${MAX_ENTRIES.toLocaleString("en")} files: leave out bin and obj.`);
    const entries = [];
    for (let number = 0; number < count; number++) {
      if (at === IN_ZIP64 || [20, 24, 42].some(field => this.#long(at + field) === IN_ZIP64)) {
        throw new Error("This zip is in the ZIP64 format, which the page does not read: drop its folder.");
      }
      if (this.#long(at) !== LISTED) throw new Error(DAMAGED);
      const listed = at;
      const path = nameOf(this.#bytes(at + 46, this.#short(at + 28))).replaceAll("\\", "/");
      const isFile = !path.endsWith("/") && this.#long(at + 38) >>> 28 !== SYMBOLIC_LINK;
      if (isFile) entries.push({ path, size: this.#long(at + 24), read: () => this.#read(listed) });
      at += 46 + this.#short(at + 28) + this.#short(at + 30) + this.#short(at + 32);
    }
    return entries;
  }

  /** @param {number} listed Where the directory describes the file. */
  async #read(listed) {
    const method = this.#short(listed + 10);
    const header = this.#long(listed + 42);
    if (this.#short(listed + 8) & ENCRYPTED) throw new Error("This zip is encrypted: unpack it, and drop its folder.");
    if (method !== STORED && method !== DEFLATED) {
      throw new Error("This zip is compressed in a way that the page does not read: unpack it, and drop its folder.");
    }
    if (this.#long(header) !== PACKED) throw new Error(DAMAGED);
    const start = header + 30 + this.#short(header + 26) + this.#short(header + 28);
    const packed = new Blob([this.#bytes(start, this.#long(listed + 20))]).stream();
    const bytes = await this.#collect(method === STORED ? packed : packed.pipeThrough(new DecompressionStream("deflate-raw")));
    if (crc32(bytes) >>> 0 !== this.#long(listed + 16)) throw new Error(DAMAGED);
    return bytes;
  }

  /** @param {ReadableStream<Uint8Array<ArrayBuffer>>} stream The sizes in a zip may be false, so the bytes are counted as they come. */
  async #collect(stream) {
    const reader = stream.getReader();
    const parts = [];
    while (true) {
      const { value } = await reader.read().catch(() => Promise.reject(new Error(DAMAGED)));
      if (!value) return new Uint8Array(await new Blob(parts).arrayBuffer());
      this.#unpacked += value.length;
      if (this.#unpacked > MAX_UNPACKED_MEBIBYTES << 20) {
        await reader.cancel();
        throw new Error(`This zip unpacks to more than ${MAX_UNPACKED_MEBIBYTES} MiB of text, which is the most that the page reads.`);
      }
      parts.push(value);
    }
  }

  /** @type {(at: number, length: number) => number} Returns the place, if the archive has that many bytes there. */
  #within(at, length) {
    if (at < 0 || at + length > this.#buffer.byteLength) throw new Error(DAMAGED);
    return at;
  }

  /** @type {(at: number, length: number) => Uint8Array<ArrayBuffer>} */
  #bytes(at, length) {
    return new Uint8Array(this.#buffer, this.#within(at, length), length);
  }

  /** @param {number} at */
  #short(at) {
    return this.#view.getUint16(this.#within(at, 2), true);
  }

  /** @param {number} at */
  #long(at) {
    return this.#view.getUint32(this.#within(at, 4), true);
  }
}

/** @param {File} zip */
export async function entriesOfZip(zip) {
  if (zip.size > MAX_MEBIBYTES << 20) throw new Error(`This zip is larger than ${MAX_MEBIBYTES} MiB: leave out bin and obj, or drop its folder.`);
  return new Archive(await zip.arrayBuffer()).list();
}
