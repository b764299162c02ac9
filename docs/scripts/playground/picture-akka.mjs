// Makes docs/pictures/akka.png, where the oldest of three nodes has been split off for ten seconds, and messages.png.
import { fileURLToPath } from "node:url";
import { address, launch, linkTo, shows } from "./browser.mjs";

const browser = await launch();
const page = await browser.newPage({ viewport: { width: 1366, height: 768 }, reducedMotion: "reduce" });
await page.goto(linkTo({ setup: { name: "akka" }, branches: [["@40000000 partition isolate n1", "@50000000"]] }));
await shows(page, ".clock", "50.0 s");
await page.screenshot({ path: fileURLToPath(new URL("../../pictures/akka.png", import.meta.url)) });

await page.goto(`${address}#akka/paxos-actors`);
await page.click("program-stage [data-message=held] >> nth=0", { timeout: 120_000 });
await page.click("button:text-is('Release')");
await shows(page, "run-caption", "handles");
await page.screenshot({ path: fileURLToPath(new URL("../../pictures/messages.png", import.meta.url)) });
await browser.close();
