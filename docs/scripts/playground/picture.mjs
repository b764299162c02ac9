// Makes docs/pictures/playground.gif: Raft elects a leader, loses it, and elects another. It takes the run's steps, not the clock's.
import { writeFileSync } from "node:fs";
import gifenc from "gifenc";
import { PNG } from "pngjs";
import { address, launch, shows } from "./browser.mjs";

const SIZE = { width: 1280, height: 640 };
const STEP_MS = 450;
const LOOK_MS = 1800;
const SAME = 255;

const browser = await launch();
const page = await browser.newPage({ viewport: SIZE, reducedMotion: "reduce" });
/** @type {{pixels: Buffer, delay: number}[]} */
const frames = [];

/** @param {number} delay */
async function shoot(delay) {
  await page.waitForFunction(() => !document.querySelector("[aria-busy=true]"));
  frames.push({ pixels: PNG.sync.read(await page.screenshot()).data, delay });
}

/** @param {string} text What the newest step says when it stops. */
async function stepUntil(text) {
  for (let steps = 0; steps < 60 && !(await page.textContent("run-steps ol")).slice(0, 220).includes(text); steps++) {
    await page.keyboard.press("ArrowRight");
    await shoot(STEP_MS);
  }
  frames.at(-1).delay = LOOK_MS;
}

await page.goto(`${address}#raft`);
await shows(page, "run-transport .primary", "Pause");
await page.click("run-transport .primary");
await page.fill(".track input", "0");
await stepUntil("leads term 1");
await stepUntil("entry 2 of its term");
await page.click("text=Kill the leader");
await shoot(LOOK_MS);
await stepUntil("leads term 2");
await browser.close();

// One palette for all frames. A pixel that stays as it was is transparent, which makes the file small.
const palette = gifenc.quantize(new Uint8Array(Buffer.concat(frames.filter((_, i) => i % 6 === 0).map(frame => frame.pixels))), SAME);
const gif = gifenc.GIFEncoder();
let before;
for (const { pixels, delay } of frames) {
  const colours = gifenc.applyPalette(new Uint8Array(pixels), palette);
  const changes = colours.map((colour, i) => colour === before?.[i] ? SAME : colour);
  gif.writeFrame(changes, SIZE.width, SIZE.height, { palette: before ? undefined : palette, delay, transparent: true, transparentIndex: SAME, dispose: 1 });
  before = colours;
}
gif.finish();
writeFileSync(new URL("../../pictures/playground.gif", import.meta.url), gif.bytes());
