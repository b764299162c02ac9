// Writes the site: the playground at its root, and the manual in manual/. See docs/internals/site.md.
import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { build } from "vitepress";
import { apiPages } from "./api.mjs";
import { labPage, pbmPage } from "./commands.mjs";
import { deadLinks } from "./links.mjs";
import { repository, stagePages, write } from "./pages.mjs";

async function main() {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: {
      base: { type: "string", default: "/" },
      built: { type: "string", default: repository },
      "without-palettes": { type: "boolean", default: false },
    },
  });
  if (positionals.length !== 1) throw new Error("Usage: node site/build.mjs FOLDER [--base /PATH/] [--built CLONE] [--without-palettes]");
  const out = resolve(positionals[0]);
  if (existsSync(out) && readdirSync(out).length > 0) throw new Error(`The site needs a new or empty folder, and ${out} is not one.`);
  const root = `/${values.base}/`.replace(/\/+/g, "/");
  const lab = resolve(values.built, "src/ActorLab.Lab/bin/Debug/net11.0/lab");
  if (!existsSync(`${lab}.xml`)) throw new Error(`${lab}.xml is missing: run dotnet build -p:FullBuild=true in the root first.`);
  execFileSync(resolve(values.built, "src/ActorLab.Site/bin/Debug/net11.0/ActorLab.Site"), ["--out", out], { stdio: "inherit" });

  // The pages must lie below this folder, so that Vite finds its packages.
  mkdirSync(join(repository, "site/obj"), { recursive: true });
  const stage = mkdtempSync(join(repository, "site/obj/pages-"));
  try {
    refuse(stagePages(stage));
    /** @type {import("./commands.mjs").Lab} */
    const run = (args, input = "") => execFileSync(lab, args, { input, encoding: "utf8", stdio: "pipe", cwd: stage });
    write(join(stage, "commands/lab.md"), labPage(run));
    write(join(stage, "commands/pbm.md"), pbmPage(run, !values["without-palettes"]));
    for (const [name, text] of apiPages(values.built)) write(join(stage, `api/${name}.md`), text);
    write(join(stage, ".vitepress/theme/index.mjs"), 'export { default } from "../../../../theme/index.mjs";');
    write(join(stage, ".vitepress/config.mjs"),
      `import { configOf } from "../../../config.mjs"; export default configOf(${JSON.stringify(stage)}, ${JSON.stringify(root)});`);
    await build(stage, { outDir: join(out, "manual") });
  } finally {
    rmSync(stage, { recursive: true });
  }

  linkToManual(join(out, "index.html"));
  refuse(deadLinks(out, root));
  console.log(`The site is in ${out}. Serve that folder at ${root}.`);
}

/** @param {string[]} dead */
function refuse(dead) {
  if (dead.length > 0) throw new Error(`These links are dead:\n${dead.join("\n")}`);
}

/**
 * The link is added here because lab play serves the same page without a manual.
 * @param {string} page
 */
function linkToManual(page) {
  const text = readFileSync(page, "utf8");
  if (!text.includes("</head>")) throw new Error("The playground's page has no head for the link to the manual.");
  writeFileSync(page, text.replace("</head>", '<link rel="help" href="manual/index.html">\n</head>'));
}

await main().catch((error) => {
  console.error(error.message);
  process.exit(1);
});
