// Makes docs/pictures/playground.gif: Raft elects a leader, loses it, and elects another. The playground records it, and ffmpeg converts it.
import { execFileSync } from "node:child_process";
import { fileURLToPath } from "node:url";
import { address, launch, shows } from "./browser.mjs";

const LAST_LOOK_MS = 4000;
const TO_GIF = "fps=25,split[colours][frames];[colours]palettegen=128[palette];[frames][palette]paletteuse=dither=none:diff_mode=rectangle";

const browser = await launch();
const page = await browser.newPage({ viewport: { width: 1000, height: 640 } });
await page.goto(`${address}#raft`);
await shows(page, "run-transport .primary", "Pause");
await page.click("run-transport .primary");
await page.fill(".track input", "0");
await page.click(".more > button:visible");
await page.click("button:text-is('Share')");
await page.click("text=Record a video");
await shows(page, "run-caption", "entry 2 of its term");
await page.click("text=Kill the leader");
await shows(page, "run-player .headline", "leads, 2 of 3");
await page.waitForTimeout(LAST_LOOK_MS);
const [video] = await Promise.all([page.waitForEvent("download"), page.click(".recording")]);
const picture = fileURLToPath(new URL("../../pictures/playground.gif", import.meta.url));
execFileSync("ffmpeg", ["-v", "error", "-y", "-i", await video.path(), "-vf", TO_GIF, picture]);
await browser.close();
