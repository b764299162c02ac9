// Measures programs that keep their actors busy, each at two sizes. With the address of another version, it measures both by turns.
// ONLY is a pattern for the names to run, such as "tell 100000".
import { address, dropProgram, launch, processorMillis, report } from "./browser.mjs";

/** @typedef {import("playwright-core").Page} Page */

const ROUNDS = Number(process.env.ROUNDS ?? 3);
const ONLY = new RegExp(process.env.ONLY ?? "");
const MILLIS_TO_SETTLE = 3000;
const MAX_MILLIS = 600_000;

/** @type {Record<string, {size: number, code: string}>} Each runs at its size N, and at ten times that. */
const PROGRAMS = {
  tell: { size: 100_000, code: `
    var counter = system.ActorOf<Counter>();
    for (var i = 0; i < N; i++) counter.Tell(1);
    await counter.Ask<int>("get", limit);` },
  ask: { size: 10_000, code: `
    var echo = system.ActorOf<Echo>();
    for (var i = 0; i < N; i++) await echo.Ask<int>(i, limit);` },
  actors: { size: 2000, code: `
    var echoes = Enumerable.Range(0, N).Select(_ => system.ActorOf<Echo>()).ToList();
    await Task.WhenAll(echoes.Select(echo => echo.Ask<int>(1, limit)));` },
  stream: { size: 100_000, code: `
    await Source.From(Enumerable.Range(1, N)).Select(x => 2L * x).Async().Where(x => x % 3 != 0)
        .RunWith(Sink.Aggregate<long, long>(0, (sum, x) => sum + x), system.Materializer());` },
};

/** @type {(code: string, size: number) => string} It waits for a line, so that the compiler and the start are not measured. */
const sourceOf = (code, size) => `using Akka.Actor; using Akka.Streams; using Akka.Streams.Dsl;
  const int N = ${size};
  var (system, limit) = (ActorSystem.Create("bench"), TimeSpan.FromSeconds(60));
  Console.ReadLine();
  ${code}
  Console.WriteLine("DONE");
  class Counter : ReceiveActor { int n; public Counter() { Receive<int>(i => n += i); Receive<string>(_ => Sender.Tell(n)); } }
  class Echo : ReceiveActor { public Echo() => Receive<int>(i => Sender.Tell(i)); }`;

/** @param {Page} page The memory of WebAssembly never shrinks, so its size at the end is its peak. */
async function megabytesOf(page) {
  const sizes = await Promise.all(
    page.workers().map(worker => worker.evaluate(() => globalThis.getDotnetRuntime?.(0)?.localHeapViewU8().length ?? 0)));
  return sizes.reduce((sum, size) => sum + size, 0) / 1e6;
}

/** @type {(site: string, source: string) => Promise<{millis: number, megabytes: number} | undefined>} Undefined if the run was stopped. */
async function measure(site, source) {
  const browser = await launch();
  try {
    const page = await browser.newPage({ viewport: { width: 1366, height: 768 } });
    page.setDefaultTimeout(MAX_MILLIS);
    await page.goto(site);
    await dropProgram(page, source);
    await page.fill("program-console input", "go");
    await page.waitForTimeout(MILLIS_TO_SETTLE);
    const [memory, start] = [await megabytesOf(page), await processorMillis(browser)];
    await page.press("program-console input", "Enter");
    await page.waitForFunction(() => document.querySelector(".ending")?.textContent, undefined, { polling: 100 });
    const millis = await processorMillis(browser) - start;
    const isDone = (await page.textContent("program-console"))?.includes("DONE");
    return isDone ? { millis, megabytes: await megabytesOf(page) - memory } : undefined;
  } finally {
    await browser.close();
  }
}

const sites = Object.entries({ "this version": address, ...process.argv[3] && { "the other version": process.argv[3] } });
for (const [name, { size, code }] of Object.entries(PROGRAMS)) {
  for (const count of [size, 10 * size].filter(count => ONLY.test(`${name} ${count}`))) {
    /** @type {Map<string, {millis: number, megabytes: number}[]>} */
    const results = new Map(sites.map(([version]) => [version, []]));
    for (let round = 0; round < ROUNDS; round++) {
      for (const [version, site] of round % 2 === 0 ? sites : sites.toReversed()) {
        const result = await measure(site, sourceOf(code, count));
        if (result) results.get(version)?.push(result);
        else console.log(`${version}: ${name} ${count} was stopped`);
      }
    }
    for (const [version, runs] of [...results].filter(([, runs]) => runs.length > 0)) {
      report(`${version}: ${name} ${count}, processor time`, runs.map(run => run.millis));
      report(`${version}: ${name} ${count}, added memory`, runs.map(run => run.megabytes), "MB");
    }
  }
}
