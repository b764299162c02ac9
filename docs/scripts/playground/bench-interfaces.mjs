// Times each interface on a small input, and on one that is ten times as large. Run it in a built clone, on Linux with GNU time.
// After the playground's address it takes the lab program. ONLY is a pattern for the rows to run, such as "pbm".
import { execFileSync, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { createInterface } from "node:readline";
import { launch, linkTo, shows, timed } from "./browser.mjs";

/** @typedef {{millis: number, megabytes?: number}} Cost The memory is the peak of the largest process. */

const ROUNDS = Number(process.env.ROUNDS ?? 3);
const ONLY = new RegExp(process.env.ONLY ?? "");
const MAX_NODES = 9;
const lab = resolve(process.argv[3]);
const root = resolve(import.meta.dirname, "../../..");
const shop = join(root, "docs/examples/shop.cs");
const cwd = mkdtempSync(join(tmpdir(), "actorlab-bench-"));
const browser = await launch();

/** @type {(command: string[], options?: {input?: string, exitCode?: number, env?: object}) => Cost} */
function costOf(command, { input, exitCode = 0, env } = {}) {
  const file = join(cwd, "time.txt");
  const result = spawnSync("time", ["-q", "-o", file, "-f", "%e %M", ...command], { cwd, input, env: { ...process.env, ...env } });
  if (result.status !== exitCode) throw new Error(`${command.join(" ")} ended with ${result.status}: ${result.stdout}${result.stderr}`);
  const [seconds, kilobytes] = readFileSync(file, "utf8").split(" ").map(Number);
  return { millis: 1000 * seconds, megabytes: kilobytes * 1024 / 1e6 };
}

/** @type {(nodes: number, work: (start: Cost) => Cost | Promise<Cost>) => Promise<Cost>} */
async function withLab(nodes, work) {
  const start = costOf([lab, "up", `--nodes=${Math.min(nodes, MAX_NODES)}`, "--port=0", "--detach"]);
  try {
    return await work({ millis: start.millis });
  } finally {
    costOf([lab, "down"]);
    rmSync(join(cwd, ".lab"), { recursive: true });
  }
}

/** @type {(link: string, work: (page: import("playwright-core").Page) => Promise<Cost>) => Promise<Cost>} */
async function withPage(link, work) {
  const page = await browser.newPage({ viewport: { width: 1366, height: 768 } });
  try {
    await page.goto(link);
    return await work(page);
  } finally {
    await page.close();
  }
}

/** @type {(page: import("playwright-core").Page, seconds: number) => Promise<Cost>} Plays a cluster that has formed. */
async function playFor(page, seconds) {
  await shows(page, ".headline", "3 of 3");
  return {
    millis: await timed(() => page.evaluate(micros => {
      const { backend } = document.querySelector("run-player[data-subject=akka]");
      backend.pause();
      return backend.tryTo({ do: "go", time: backend.frame.akka.now + micros }, 600);
    }, seconds * 1e6)),
  };
}

/** @param {number} seconds */
async function playProject(seconds) {
  const child = spawn(lab, ["play", shop, "--port=0"], { cwd });
  try {
    const [line] = await once(createInterface(child.stdout), "line");
    return await withPage(line.replace("Open ", ""), page => playFor(page, seconds));
  } finally {
    child.kill();
    await once(child, "exit");
  }
}

/** @param {number} writes */
function judgeHistory(writes) {
  const events = (_, value) => ["invoke", "ok"].map(type => `{:process ${value % 5}, :type :${type}, :f :write, :value ${value}}\n`);
  writeFileSync(join(cwd, "history.edn"), Array.from({ length: writes }, events).flat().join(""));
  return costOf([lab, "judge", "linearizable", "history.edn", "--model=register"]);
}

function openLivePage() {
  const [link] = execFileSync(lab, ["pbm", "live", "link"], { cwd, encoding: "utf8" }).match(/http\S+/) ?? [""];
  return withPage(link, async page => ({ millis: await timed(() => shows(page, ".headline", "lead")) }));
}

/** @type {(...switches: string[]) => Cost} */
const simulateShop = (...switches) => costOf([lab, "simulate", "--app", shop, "--runs=1", "--seed=1", ...switches]);

/** @type {[row: string, small: number, measure: (size: number) => Cost | Promise<Cost>][]} */
const ROWS = [
  ["the tab: virtual seconds of the bank", 30,
    seconds => withPage(linkTo({ setup: { name: "akka" }, branches: [["@10000000"]] }), page => playFor(page, seconds))],
  ["lab play PATH: virtual seconds of the shop", 30, playProject],
  ["lab check: states", 300_000,
    states => costOf([lab, "check", "twophase", "--set=rms=9", `--max-states=${states}`], { exitCode: 3 })],
  ["lab simulate raft: virtual seconds", 300, seconds => costOf([lab, "simulate", "raft", "--faults=all", `--time=${seconds}s`])],
  ["lab judge: operations", 50_000, judgeHistory],
  ["lab simulate --app: virtual seconds", 30, seconds => simulateShop(`--time=${seconds}s`)],
  ["lab simulate --app: requests a second", 10, rate => simulateShop("--time=30s", "--faults=none", `--rate=${rate}`)],
  ["lab simulate --tests: schedules", 100,
    runs => costOf([lab, "simulate", "--tests", join(root, "tests/fixtures/Suites/Xunit2"), "--filter=their_order", `--runs=${runs}`])],
  ["lab up: nodes, at most nine", 1, nodes => withLab(nodes, start => start)],
  ["pbm: writes, one after another", 200,
    writes => withLab(3, () => costOf([lab, "pbm"], { input: "raft put colour blue\n".repeat(writes) }))],
  ["the live page: nodes, until it shows their leader", 1, nodes => withLab(nodes, openLivePage)],
  ["the test kit: requests between two nodes", 1000, requests => costOf(
    ["dotnet", "test", join(root, "tests/ActorLab.Specs"), "--no-build", "--filter", "RoundTripSpec"], { env: { REQUESTS: requests } })],
];

/** @param {Cost[]} costs */
function medianOf(costs) {
  const { millis, megabytes } = costs.toSorted((one, other) => one.millis - other.millis)[costs.length >> 1];
  return `${(millis / 1000).toFixed(1)} s${megabytes ? `, ${megabytes.toFixed(0)} MB` : ""}`;
}

try {
  for (const [row, small, measure] of ROWS.filter(([name]) => ONLY.test(name))) {
    await measure(small); // This builds what is missing, and fills the caches.
    const [smaller, larger] = [[], []];
    for (let round = 0; round < ROUNDS; round++) {
      smaller.push(await measure(small));
      larger.push(await measure(10 * small));
    }
    console.log(`| ${row} | ${small.toLocaleString("en")} | ${medianOf(smaller)} | ${medianOf(larger)} |`);
  }
} finally {
  await browser.close();
  rmSync(cwd, { recursive: true });
}
