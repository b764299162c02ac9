// Measures the playground. Each figure is the median of its runs, with the lowest and the highest.
// After the address, it takes the names of the parts to run: visits, steps, frames and edits. Without a name, it runs them all.
import { address, launch, linkTo, report, shows, timed, type } from "./browser.mjs";

const browser = await launch();

/** Each visit has a new profile, so nothing is cached. */
async function firstVisits() {
  const figures = { gallery: [], moves: [], answers: [], bytes: [] };
  for (let visit = 0; visit < 5; visit++) {
    const page = await browser.newPage();
    await page.addInitScript(() => window === top && localStorage.setItem("actorlab.console", "open")); // Its prompt takes the command.
    let bytes = 0;
    page.on("response", response => {
      if (response.url().startsWith("http")) bytes += Number(response.headers()["content-length"] ?? 0);
    });
    const start = performance.now();
    await page.goto(address, { waitUntil: "commit" });
    await shows(page, ".gallery", "Raft");
    figures.gallery.push(performance.now() - start);
    await page.evaluate(() => { location.hash = "raft"; });
    await shows(page, ".headline", "3 of 3 up");
    figures.moves.push(performance.now() - start);
    await type(page, "node kill n1");
    await shows(page, ".headline", "2 of 3 up");
    figures.answers.push(performance.now() - start);
    figures.bytes.push(bytes);
    await page.close();
  }
  report("to the gallery", figures.gallery);
  report("until Raft moves", figures.moves);
  report("until a first command has been obeyed", figures.answers);
  report("downloaded until then", figures.bytes, "bytes");
}

/** From the click until the frame is laid out, in a run of more than 2,000 steps. */
async function steps() {
  const page = await browser.newPage();
  const saved = { setup: { name: "raft", users: "busy" }, branches: [["@2500000"]] };
  await page.goto(linkTo(saved));
  await shows(page, ".headline", "3 of 3 up");
  console.log(`a run of ${await page.getAttribute(".track input", "max")} steps`);
  for (const button of ["Step", "Back"]) {
    const times = [];
    for (let click = 0; click < 100; click++) {
      times.push(await page.evaluate(label => new Promise(resolve => {
        const start = performance.now();
        const shown = new MutationObserver(async () => {
          shown.disconnect();
          await Promise.resolve(); // The stage draws last.
          document.body.getBoundingClientRect();
          resolve(performance.now() - start);
        });
        shown.observe(document.querySelector(".track input"), { attributes: true });
        [...document.querySelectorAll("button")].find(control => control.textContent === label).click();
      }), button));
    }
    report(button, times);
  }
  await page.close();
}

/** The time between two frames of the browser while a run plays, once its engine has started. */
async function frames() {
  const runs = { "Raft": `${address}#raft`, "nine Raft servers": linkTo({ setup: { name: "raft", values: { servers: 9 } } }), "Akka.Cluster": `${address}#akka` };
  for (const [name, link] of Object.entries(runs)) {
    const page = await browser.newPage({ viewport: { width: 1366, height: 768 } });
    await page.goto(link);
    await page.waitForFunction(() => document.querySelector("run-transport .primary")?.textContent === "Pause");
    await page.waitForTimeout(8000);
    const times = await page.evaluate(async () => {
      const stamps = [];
      while (stamps.length < 600) stamps.push(await new Promise(requestAnimationFrame));
      return stamps.slice(1).map((stamp, i) => stamp - stamps[i]);
    });
    report(`a frame of ${name}`, times);
    console.log(`  longer than 34 ms: ${times.filter(time => time > 34).length} of ${times.length}`);
    await page.close();
  }
}

/**
 * From Check to the checker's verdict, after a comment was typed.
 * @param {string} name
 */
async function edits(name) {
  const page = await browser.newPage({ viewport: { width: 1440, height: 860 } });
  await page.goto(`${address}#${name}`);
  await shows(page, ".headline", " up");
  if (!await page.isVisible("run-code")) await page.click("button:text-is('Code')");
  const times = [];
  for (let edit = 0; edit < 6; edit++) {
    await page.click(".editor .view-lines");
    await page.keyboard.press("Control+End");
    await page.keyboard.insertText(`// ${edit}\n`);
    times.push(await timed(async () => {
      await page.click("button:text-is('Check')");
      await shows(page, "run-code > [role=status]", "Your version runs");
      await shows(page, ".answer", "can break");
    }));
  }
  report(`${name}, the first edit`, times.slice(0, 1));
  report(`${name}, later edits`, times.slice(1));
  await page.close();
}

const parts = process.argv.slice(3);
/** @param {string} part */
const isWanted = part => parts.length === 0 || parts.includes(part);
if (isWanted("visits")) await firstVisits();
if (isWanted("steps")) await steps();
if (isWanted("frames")) await frames();
if (isWanted("edits")) {
  await edits("own");
  await edits("steer/paxos:makes-up-a-value");
}
await browser.close();
