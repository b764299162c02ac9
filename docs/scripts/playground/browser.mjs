// What the scripts of this folder share: a browser, and the address of a playground that lab play serves.
import { deflateSync } from "node:zlib";
import { chromium } from "playwright-core";

export const address = process.argv[2];
if (!address) {
  console.error("Give the address that lab play prints.");
  process.exit(2);
}

export const launch = () => chromium.launch({ executablePath: process.env.CHROMIUM ?? "/usr/bin/chromium" });

/**
 * @param {import("playwright-core").Page} page
 * @param {string} selector
 * @param {string} text
 */
export const shows = (page, selector, text) => page.waitForFunction(
  ([where, what]) => document.querySelector(where)?.textContent.includes(what), [selector, text], { timeout: 300_000 });

/**
 * @param {string} what
 * @param {number[]} values
 */
export function report(what, values, unit = "ms") {
  const sorted = values.map(Math.round).sort((one, other) => one - other);
  console.log(`${what}: ${sorted[sorted.length >> 1]} ${unit} (${sorted[0]} to ${sorted.at(-1)}, ${sorted.length} runs)`);
}

/** @param {() => Promise<unknown>} work */
export async function timed(work) {
  const start = performance.now();
  await work();
  return performance.now() - start;
}

/** @param {import("playwright-core").Browser} browser What all its processes have used so far. */
export async function processorMillis(browser) {
  const { processInfo } = await (await browser.newBrowserCDPSession()).send("SystemInfo.getProcessInfo");
  return 1000 * processInfo.reduce((sum, { cpuTime }) => sum + cpuTime, 0);
}

/** @param {object} saved A run. */
export const linkTo = saved => `${address}#1/${deflateSync(JSON.stringify({ saved })).toString("base64url")}`;

/** @type {(page: import("playwright-core").Page, command: string) => Promise<void>} Opens the console first, if it is closed. */
export async function type(page, command) {
  if (!await page.isVisible(".prompt input")) await page.click("button:text-is('Console')");
  await page.fill(".prompt input", command);
  await page.press(".prompt input", "Enter");
}

/** @type {(page: import("playwright-core").Page, source: string) => Promise<void>} Drops a Program.cs on the page, once that is open. */
export async function dropProgram(page, source) {
  await page.locator("main > :not([hidden])").first().waitFor();
  await page.evaluate(text => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([text], "Program.cs"));
    document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
  }, source);
}
