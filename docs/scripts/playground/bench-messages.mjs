// Measures what the record of messages costs in the browser: the bank with and without it, by turns.
// After the address, it takes the parts to run: cost, crowd and hour. Without a name, it runs the first.
import { address, launch, processorMillis, report, timed } from "./browser.mjs";

const ROUNDS = 7;
const WARM_SECONDS = 10;
const MEASURED_SECONDS = 20;

const browser = await launch();
const page = await browser.newPage();
await page.goto(`${address}#akka`);
await page.waitForSelector("akka-stage .node");
await page.evaluate(() => document.querySelector("run-player[data-subject=akka]").backend.pause());

/** @param {Record<string, unknown>} request */
const ask = request => page.evaluate(sent => document.querySelector("run-player[data-subject=akka]").backend.ask(sent), request);

/** @type {(rate: number, recordsMessages: boolean) => Promise<unknown>} */
const open = (rate, recordsMessages) => ask({ do: "open", recordsMessages, saved: { setup: { name: "akka", values: { rate } } } });

/** The page is paused, so only its engine works. */
async function cost() {
  for (const rate of [4, 100]) {
    const ratios = [];
    const hashes = new Set();
    for (let round = 0; round < ROUNDS; round++) {
      const millis = new Map();
      for (const records of round % 2 ? [true, false] : [false, true]) {
        await open(rate, records);
        await ask({ do: "go", time: WARM_SECONDS * 1e6 });
        const start = await processorMillis(browser);
        await ask({ do: "go", time: (WARM_SECONDS + MEASURED_SECONDS) * 1e6 });
        millis.set(records, await processorMillis(browser) - start);
        hashes.add((await ask({ do: "report" })).traceHash);
      }
      ratios.push(100 * millis.get(true) / millis.get(false));
    }
    report(`${rate} requests a second, with the record to without`, ratios, "%");
    console.log(`  ${hashes.size} trace hash in all these runs`);
  }
}

/** Steps the page itself, with the actors in view, until the browser has drawn each step. */
async function crowd() {
  await page.evaluate(async () => {
    const { backend } = document.querySelector("run-player[data-subject=akka]");
    await backend.open({ setup: { name: "akka", values: { rate: 100, accounts: 1500 } }, branches: [["@60000000"]] });
    backend.pause();
    await backend.lookAtActors({});
  });
  const times = [];
  for (let step = 0; step < 40; step++) {
    times.push(await timed(() => page.evaluate(async () => {
      await document.querySelector("run-player[data-subject=akka]").backend.tryTo({ do: "next-message" });
      await new Promise(requestAnimationFrame);
    })));
  }
  const entities = await page.evaluate(() => document.querySelector("run-player[data-subject=akka]").backend.frame.akka.nodes
    .flatMap(node => node.view.regions ?? []).flatMap(region => region.shards).reduce((sum, shard) => sum + shard.entities, 0));
  report(`"Next message" among ${entities} entities`, times);
}

/** The memory of WebAssembly never shrinks, so its size at the end is its peak. */
async function hour() {
  await open(4, true);
  await ask({ do: "go", time: 3600e6 });
  const { remark } = (await page.evaluate(async () => {
    const { backend } = document.querySelector("run-player[data-subject=akka]");
    await backend.lookAtActors({});
    return backend.frame.akka.actors;
  }));
  const sizes = await Promise.all(page.workers().map(worker => worker.evaluate(() => globalThis.getDotnetRuntime?.(0)?.localHeapViewU8().length)));
  console.log(`after an hour the engine has ${Math.round(Math.max(...sizes.filter(Boolean)) / 1e6)} MB. ${remark}`);
}

const parts = process.argv.length > 3 ? process.argv.slice(3) : ["cost"];
if (parts.includes("hour")) await hour(); // First, or it would report the peak of another part.
if (parts.includes("cost")) await cost();
if (parts.includes("crowd")) await crowd();
await browser.close();
