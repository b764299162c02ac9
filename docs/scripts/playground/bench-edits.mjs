// Measures how soon a reader's Akka.NET code runs. With the address of another version's playground, it measures both by turns.
import { address, launch, report, shows, timed, type } from "./browser.mjs";

/** @typedef {import("playwright-core").Page} Page */

const ROUNDS = Number(process.env.ROUNDS ?? 4);
const LATER_EDITS = 3;
const MILLIS_OF_TYPING = 10_000;
const MILLIS_OF_READING = 3000;
const STATUS = "run-code [role=status]";

const browser = await launch();
const sites = { "this version": address, ...process.argv[3] && { "the other version": process.argv[3] } };
/** @type {Map<string, number[]>} */
const times = new Map();

/** @type {(what: string, work: () => Promise<unknown>) => Promise<void>} */
async function measure(what, work) {
  const millis = await timed(work);
  times.set(what, [...times.get(what) ?? [], millis]);
}

/** Each has a new profile, so nothing is cached. */
const newPage = () => browser.newPage({ viewport: { width: 1366, height: 768 } });

/** @param {Page} page Runs on until the engine itself has a cluster that has answered requests. */
async function untilServing(page) {
  await page.evaluate(() => {
    const { backend } = document.querySelector("run-player[data-subject=akka]");
    backend.pause();
    return backend.tryTo({ do: "go", time: 10e6 });
  });
  await shows(page, "akka-cluster .users p", "answered and 0 lost");
}

/** @type {(page: Page, line: string, text: string, millis?: number) => Promise<void>} Adds text after a line, at once or key by key. */
async function addAfter(page, line, text, millis) {
  await page.click(`run-code .view-line:has-text('${line}')`);
  await page.keyboard.press("End");
  await page.keyboard.insertText("\n");
  if (millis) await page.keyboard.type(text, { delay: millis / text.length });
  else await page.keyboard.insertText(text);
  await shows(page, STATUS, "Changed");
}

/** @param {Page} page */
async function run(page) {
  await page.click("run-code button:text-is('Run')");
  await shows(page, STATUS, "Your version runs");
}

/** @type {(site: string, name: string) => Promise<void>} */
async function startRaft(site, name) {
  const page = await newPage();
  await measure(`${name}: Raft, from its address until it has obeyed a command`, async () => {
    await page.goto(`${site}#raft`, { waitUntil: "commit" });
    await shows(page, ".headline", "3 of 3");
    await type(page, "node kill n1");
    await shows(page, ".headline", "2 of 3");
  });
  await page.close();
}

/** The editor compiles ahead when the reader pauses, so a later edit is measured with and without a pause before Run. */
const EDITS = [
  { what: "the first edit, after typing", typing: MILLIS_OF_TYPING, pause: 0 },
  ...Array(LATER_EDITS).fill({ what: "a later edit", typing: 0, pause: 0 }),
  { what: "a later edit, after a pause", typing: 0, pause: MILLIS_OF_READING },
];

/** @type {(site: string, name: string) => Promise<void>} */
async function editBank(site, name) {
  const page = await newPage();
  await measure(`${name}: the unedited bank, from its address to 10 s`, async () => {
    await page.goto(`${site}#akka`, { waitUntil: "commit" });
    await shows(page, ".headline", "of 3");
    await untilServing(page);
  });
  await page.click("button:text-is('Code')");
  for (const [edit, { what, typing, pause }] of EDITS.entries()) {
    await addAfter(page, "Recover<Deposited>", `Command<int>(number => Sender.Tell(number + ${edit}));`, typing);
    await page.waitForTimeout(pause);
    await measure(`${name}: ${what}, from Run to 10 s`, async () => {
      await run(page);
      await untilServing(page);
    });
  }
  await page.close();
}

async function editNewProgram() {
  const page = await newPage();
  await page.goto(`${address}#new`);
  await shows(page, "program-console", "The total is 1.");
  for (let edit = 0; edit < LATER_EDITS; edit++) {
    await addAfter(page, "_total += add.Amount;", `Console.WriteLine("Edit ${edit} has a message.");`);
    await measure("#new, from Run to its first message", async () => {
      await run(page);
      await shows(page, "program-console", `Edit ${edit} has a message.`);
    });
  }
  await page.close();
}

for (let round = 0; round < ROUNDS; round++) {
  const inTurn = round % 2 === 0 ? Object.entries(sites) : Object.entries(sites).reverse();
  for (const [name, site] of inTurn) await startRaft(site, name);
  for (const [name, site] of inTurn) await editBank(site, name);
  await editNewProgram();
}
for (const [what, values] of times) report(what, values);
await browser.close();
