// Writes a ZIP archive of texts, without compression.
// The engine's ZipArchive would take the first download over its limit of 5 MB, and Download must work while no engine runs.

const VERSION = 20;
const NAMES_ARE_UTF8 = 0x800;
/** 1 January 1980, the format's first day. */
const DATE = 0x21;

/** @param {number[]} values */
const shorts = (...values) => values.flatMap(value => [value & 255, (value >>> 8) & 255]);

/** @param {number[]} values */
const longs = (...values) => values.flatMap(value => shorts(value, value >>> 16));

/** @param {Uint8Array} bytes */
export function crc32(bytes) {
  let crc = ~0;
  for (const byte of bytes) {
    crc ^= byte;
    for (let bit = 0; bit < 8; bit++) crc = (crc >>> 1) ^ (crc & 1 ? 0xedb88320 : 0);
  }
  return ~crc;
}

/** @param {Record<string, string>} files By path. */
export function zipOf(files) {
  const entries = [];
  const directory = [];
  let offset = 0;
  for (const file of Object.entries(files)) {
    const [name, content] = file.map(text => new TextEncoder().encode(text));
    const header = [...shorts(VERSION, NAMES_ARE_UTF8, 0, 0, DATE), ...longs(crc32(content), content.length, content.length), ...shorts(name.length, 0)];
    const entry = new Blob([Uint8Array.from([...longs(0x04034b50), ...header]), name, content]);
    entries.push(entry);
    directory.push(...longs(0x02014b50), ...shorts(VERSION), ...header, ...shorts(0, 0, 0), ...longs(0, offset), ...name);
    offset += entry.size;
  }
  const end = [...longs(0x06054b50), ...shorts(0, 0, entries.length, entries.length), ...longs(directory.length, offset), ...shorts(0)];
  return new Blob([...entries, Uint8Array.from([...directory, ...end])]);
}
