// VitePress's settings, and what the site makes of the manual's Markdown.
import { readFileSync } from "node:fs";
import { join } from "node:path";

const generated = [
  { text: "lab", link: "/commands/lab" },
  { text: "pbm", link: "/commands/pbm" },
  { text: "API", link: "/api/" },
];

/**
 * @param {string} stage The folder of the pages.
 * @param {string} root The playground's path on the server.
 * @returns {import("vitepress").UserConfig}
 */
export function configOf(stage, root) {
  return {
    title: "ActorLab",
    description: "A playground for distributed algorithms, and deterministic simulation testing for Akka.NET.",
    base: `${root}manual/`,
    head: [["link", { rel: "icon", href: `${root}icon.svg` }]],
    metaChunk: true,
    markdown: {
      attrs: { disable: true },
      anchor: { slugify: (title) => title.trim().toLowerCase().replace(/[^\p{L}\p{N} -]/gu, "").replaceAll(" ", "-") }, // as on GitHub
      languageAlias: { promql: "sql" },
      config: (markdown) => linkPlayground(markdown, root),
    },
    vite: { build: { chunkSizeWarningLimit: 4000 } }, // the index of the search
    themeConfig: {
      nav: [{ text: "Playground", link: "/../index.html", target: "_self" }, ...generated],
      sidebar: [...sidebarOf(readFileSync(join(stage, "index.md"), "utf8")), { text: "Commands and API", collapsed: true, items: generated }],
      outline: [2, 3],
      search: {
        provider: "local",
        options: {
          miniSearch: {
            // The API has most of the headings, and would crowd out the pages that explain. The glossary has few.
            searchOptions: {
              combineWith: "AND",
              boostDocument: (/** @type {string} */ id) => (/manual\/(api|repository)\//.test(id) ? 0.3 : id.includes("/glossary") ? 4 : 1),
            },
          },
        },
      },
    },
  };
}

/**
 * Each heading of the index is a group, and each row or item that begins with a link is an entry.
 * @param {string} index
 */
function sidebarOf(index) {
  return index.split(/^## /m).slice(1).map((section, position) => ({
    text: section.split("\n")[0].trim(),
    collapsed: position > 0,
    items: [...section.matchAll(/^[|-] \[(.+?)\]\((.+?)\)/gm)].map(([, text, link]) => ({ text, link })),
  }));
}

/**
 * Turns a code span with a route into a link, and a still from docs/figures into a figure that can be played.
 * @param {import("vitepress").MarkdownRenderer} markdown
 * @param {string} root
 */
function linkPlayground(markdown, root) {
  const rules = markdown.renderer.rules;
  rules.code_inline = (tokens, at) => {
    const text = markdown.utils.escapeHtml(tokens[at].content);
    const code = `<code v-pre>${text}</code>`;
    const isRoute = /^#(puzzle|lesson|steer|figure|exercise)\/[a-z0-9][a-z0-9:/.-]*$/.test(text);
    const isInLink = tokens.slice(0, at).findLast((token) => token.tag === "a")?.type === "link_open";
    return isRoute && !isInLink ? `<a href="${root}index.html${text}" target="_self">${code}</a>` : code;
  };

  const image = rules.image;
  rules.image = (tokens, at, ...rest) => {
    const name = tokens[at].attrGet("src")?.match(/^\/figures\/([\w.-]+)\.svg$/)?.[1];
    const still = image?.(tokens, at, ...rest) ?? "";
    const title = markdown.utils.escapeHtml(tokens[at].content);
    return name ? `<iframe class="figure" src="${root}embed.html#figure/${name}" title="${title}" loading="lazy"></iframe>` : still;
  };
}
