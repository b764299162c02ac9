// Measures Akka.Cluster in the playground, and its first visit by turns with Raft's. It reads a page's memory from /proc, as on Linux.
import { readFileSync } from "node:fs";
import { address, launch, linkTo, report, shows, timed, type } from "./browser.mjs";

const browser = await launch();

/** @param {string} name Each visit has a new profile, so nothing is cached. */
async function firstVisit(name) {
  const page = await browser.newPage();
  let bytes = 0;
  page.on("response", response => {
    if (response.url().startsWith("http")) bytes += Number(response.headers()["content-length"] ?? 0);
  });
  const start = performance.now();
  await page.goto(`${address}#${name}`, { waitUntil: "commit" });
  await shows(page, ".headline", "3 of 3");
  const moves = performance.now() - start;
  await type(page, "node kill n1");
  await shows(page, ".headline", "2 of 3");
  const obeys = performance.now() - start;
  await page.close();
  return { moves, obeys, bytes };
}

/**
 * Plays at the highest speed, with the stage drawn.
 * @param {number} nodes
 * @param {number} seconds Of virtual time.
 */
async function play(nodes, seconds) {
  const page = await browser.newPage({ viewport: { width: 1366, height: 768 } });
  await page.goto(linkTo({ setup: { name: "akka", values: { nodes } }, branches: [["@20000000"]] }));
  await shows(page, ".clock", "20.0 s");
  await page.selectOption("select[aria-label=Speed]", { label: "fastest" }, { force: true }); // It is in the closed menu.
  await page.click("button:text-is('Play')");
  const millis = await timed(() => page.waitForFunction(
    end => Number.parseFloat(document.querySelector(".clock").textContent) >= end, 20 + seconds, { timeout: 0, polling: 200 }));
  await page.click("button:text-is('Pause')");
  console.log(`${nodes} nodes, for ${seconds} s: ${(1000 * seconds / millis).toFixed(1)} times real time`);
  return page;
}

/** @param {import("playwright-core").Page} page From the request for an earlier moment until it is laid out. */
const lookBack = page => page.evaluate(async () => {
  const { backend } = document.querySelector("run-player[data-subject=akka]");
  const times = [];
  await backend.tryTo({ do: "stay" });
  for (let share = 0.99; share > 0; share -= 0.02) {
    const start = performance.now();
    await backend.tryTo({ do: "go", to: Math.floor(share * backend.frame.play.length) });
    document.body.getBoundingClientRect();
    times.push(performance.now() - start);
  }
  return times;
});

/** In megabytes: the private memory of all renderers but the one that draws the browser's own controls. */
async function memory() {
  const { processInfo } = await (await browser.newBrowserCDPSession()).send("SystemInfo.getProcessInfo");
  return processInfo.filter(({ type, id }) => type === "renderer" && !readFileSync(`/proc/${id}/cmdline`, "utf8").includes("top-chrome"))
    .reduce((sum, { id }) => sum + readFileSync(`/proc/${id}/status`, "utf8").match(/RssAnon:\s*(\d+)/)[1] * 1024 / 1e6, 0);
}

const visits = { raft: [], akka: [] };
for (let round = 0; round < 5; round++) {
  for (const [name, list] of Object.entries(visits)) list.push(await firstVisit(name));
}
for (const [name, list] of Object.entries(visits)) {
  report(`until ${name} moves`, list.map(visit => visit.moves));
  report(`until ${name} has obeyed a command`, list.map(visit => visit.obeys));
  report("downloaded until then", list.map(visit => visit.bytes), "bytes");
}
await (await play(7, 60)).close();
await (await play(3, 60)).close();
report("looking back", await lookBack(await play(3, 3600)));
report("memory after that hour", [await memory()], "MB");
await browser.close();
