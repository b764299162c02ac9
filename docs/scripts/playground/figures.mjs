// Writes the still pictures of the course: it opens each run of docs/figures/figures.json in the playground, and saves its figures.
import { readFileSync, writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { address, launch, shows } from "./browser.mjs";

const folder = new URL("../../figures/", import.meta.url);

/**
 * Runs in the page. It puts each figure under its sentence, in one SVG with its own styles.
 * @param {{says: string}[]} figures
 */
async function stillOf(figures) {
  const { drawFigure } = await import("./sources/figure/figure.js");
  const { shape } = await import("./sources/figure/pen.js");
  const { sizeOf } = await import("./sources/figure/text.js");
  const [colours, rules] = await Promise.all(["base/colours", "figure/figure"].map(async name => (await fetch(`sources/${name}.css`)).text()));
  const style = colours + rules.split("\n").filter(line => line.startsWith(".figure")).join("\n");
  const pictures = figures.map(figure => drawFigure(figure));
  const margin = 14;
  const width = Math.max(600, ...pictures.map(picture => Number(picture.getAttribute("width"))));
  const parts = [];
  let y = margin;
  for (const [i, picture] of pictures.entries()) {
    const lines = [""];
    for (const word of figures[i].says === figures[i - 1]?.says ? [] : figures[i].says.split(" ")) {
      if (sizeOf(lines.at(-1) + word).width > width) lines.push("");
      lines[lines.length - 1] += `${word} `;
    }
    parts.push(...lines.map((line, n) => shape("text", { x: margin, y: y + 13 + 18 * n, style: "text-anchor: start" }, line)));
    y += 18 * lines.length + 8;
    picture.setAttribute("x", Math.round(margin + (width - picture.getAttribute("width")) / 2));
    picture.setAttribute("y", Math.round(y));
    y += Number(picture.getAttribute("height")) + margin;
  }
  const size = { width: Math.round(width) + 2 * margin, height: Math.round(y) };
  const paper = shape("rect", { ...size, rx: 8, style: "fill: var(--card); stroke: var(--line)" });
  return new XMLSerializer().serializeToString(shape("svg", { class: "figure", ...size, viewBox: `0 0 ${size.width} ${size.height}` },
    shape("style", {}, style), paper, ...parts, ...pictures));
}

const browser = await launch();
const page = await browser.newPage();
await page.goto(address);
// The site has only a bundle, so a second page draws with the modules themselves.
const easel = await browser.newPage();
await easel.route("**/sources/**", route =>
  route.fulfill({ path: fileURLToPath(new URL(`../../src/Browser/Web/${route.request().url().split("/sources/")[1]}`, folder)) }));
await easel.goto(`${address}figures.json`);
for (const [name, { shows: titles, valency }] of Object.entries(JSON.parse(readFileSync(new URL("figures.json", folder), "utf8")))) {
  await page.goto(`${address}#`);
  await page.waitForSelector(".gallery");
  await page.goto(`${address}#figure/${name}`);
  await page.waitForSelector("run-player.running", { timeout: 120_000 });
  await shows(page, "figure-tabs nav", valency ? "Lemma 2" : titles[0]);
  const all = await page.evaluate(() => document.querySelector("run-state").allFigures);
  const still = await easel.evaluate(stillOf, titles.map(title => all.find(figure => figure.title === title)));
  writeFileSync(new URL(`${name}.svg`, folder), `${still}\n`);
  console.log(name);
}
await browser.close();
