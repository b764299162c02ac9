// Measures the wait and the download until a reader's program first answers, with nothing cached: #new, and a web application.
// With the address of another version's playground, it measures that version's #new too, by turns.
import { address, dropProgram, launch, report, shows, timed, type } from "./browser.mjs";

/** @typedef {import("playwright-core").Page} Page */

const ROUNDS = Number(process.env.ROUNDS ?? 5);
const WEB_APPLICATION = `using Akka.Actor; using Akka.Hosting;
  var builder = WebApplication.CreateBuilder(args);
  builder.Services.AddAkka("web", akka => akka.WithActors((system, registry) => registry.Register<Echo>(system.ActorOf<Echo>())));
  var app = builder.Build();
  app.MapGet("/", (IRequiredActor<Echo> echo) => echo.ActorRef.Ask<string>("hello"));
  app.Run();
  class Echo : ReceiveActor { public Echo() => Receive<string>(text => Sender.Tell(text)); }`;

/** @type {(site: string) => (page: Page) => Promise<void>} */
const openNew = site => async page => {
  await page.goto(`${site}#new`, { waitUntil: "commit" });
  await shows(page, "program-console", "The total is 1.");
};

/** @param {Page} page */
async function askWebApplication(page) {
  await page.goto(address);
  await dropProgram(page, WEB_APPLICATION);
  await page.locator("button[aria-keyshortcuts=r]:text-is('Requests')").waitFor({ timeout: 300_000 });
  await type(page, "request http GET /");
  await shows(page, "body", "answers: 200");
}

const visits = Object.entries({
  "#new": openNew(address),
  ...process.argv[3] && { "#new of the other version": openNew(process.argv[3]) },
  "a web application": askWebApplication,
}).map(([name, visit]) => ({ name, visit, times: [], downloads: [] }));

const browser = await launch();
for (let round = 0; round < ROUNDS; round++) {
  for (const { visit, times, downloads } of round % 2 === 0 ? visits : visits.toReversed()) {
    const page = await browser.newPage({ viewport: { width: 1366, height: 768 } });
    const sizes = new Map();
    page.context().on("response", response => sizes.set(response.url(), Number(response.headers()["content-length"] ?? 0)));
    times.push(await timed(() => visit(page)));
    downloads.push(sizes.values().reduce((sum, size) => sum + size, 0) / 1000);
    await page.close();
  }
}
await browser.close();
for (const { name, times, downloads } of visits) {
  report(`${name}, from the address to its first answer`, times);
  report(`${name}, downloaded until then`, downloads, "kB");
}
