// Makes docs/pictures/akka.png: the oldest of three nodes has been split off for ten seconds.
import { fileURLToPath } from "node:url";
import { launch, linkTo, shows } from "./browser.mjs";

const browser = await launch();
const page = await browser.newPage({ viewport: { width: 1366, height: 768 }, reducedMotion: "reduce" });
await page.goto(linkTo({ setup: { name: "akka" }, branches: [["@40000000 partition isolate n1", "@50000000"]] }));
await shows(page, ".clock", "50.0 s");
await page.screenshot({ path: fileURLToPath(new URL("../../pictures/akka.png", import.meta.url)) });
await browser.close();
