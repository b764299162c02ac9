// Completion and hover in Monaco. The answers come from the compiler, and the summaries of Akka.NET from files of the site.
import { loadPacked } from "./site.js";

/** @typedef {ReturnType<typeof JSON.parse>} Untyped Monaco's own declarations are not part of the site. */
/** @typedef {Extract<import("./engine.js").Request, {do: "complete" | "describe" | "hover"}>} Question */
/** @typedef {(question: Question, isWanted: () => boolean) => Promise<Untyped>} Ask It gives nothing if it has not asked the compiler. */
/** @typedef {{signatures?: string[], count: number, summary?: string, assembly?: string, id?: string}} Meaning */

/** Among equally good matches, what is declared nearest comes first. */
const KINDS = ["Variable", "Field", "Property", "Method", "Event", "Keyword", "Class", "Module"];

/** @type {WeakMap<object, {file: string, ask: Ask}>} By Monaco's model. Its providers are global, and a page can have several editors. */
export const helpers = new WeakMap();

/** @type {Map<string, Promise<Record<string, string>>>} By assembly. */
const summaries = new Map();

/** @type {(model: object, question: Question, token: Untyped) => Promise<Untyped>} The checks show what fails, so this is quiet. */
async function answerTo(model, question, token) {
  const helper = helpers.get(model);
  return await helper?.ask({ ...question, file: helper.file }, () => !token.isCancellationRequested).catch(() => {}) ?? {};
}

/** @param {Meaning} meaning */
async function summaryOf({ summary, assembly, id }) {
  if (!assembly?.startsWith("Akka") || !id) return summary;
  if (!summaries.has(assembly)) summaries.set(assembly, loadPacked(`editor/summaries/${assembly}.pack`).catch(() => ({})));
  return (await summaries.get(assembly))?.[id];
}

/** @type {(meaning: Meaning) => Promise<string[]>} Paragraphs of Markdown, in which the reader's text stays text. */
async function paragraphsOf(meaning) {
  const [signature, ...overloads] = meaning.signatures ?? [];
  if (!signature) return [];
  /** @param {string[]} lines */
  const code = lines => `\`\`\`csharp\n${lines.join("\n")}\n\`\`\``;
  const summary = await summaryOf(meaning);
  const others = meaning.count - 1;
  const heading = others > overloads.length ? `${overloads.length} of its ${others} other overloads:` : "Also:";
  return [code([signature]), summary?.replace(/[!-/:-@[-`{-~]/g, "\\$&") ?? "", others > 0 ? `${heading}\n${code(overloads)}` : ""]
    .filter(Boolean);
}

/** @param {Untyped} monaco */
export function registerHelp(monaco) {
  monaco.languages.registerCompletionItemProvider("csharp", {
    triggerCharacters: ["."],
    /** @type {(model: Untyped, position: Untyped, context: unknown, token: Untyped) => Promise<object>} */
    async provideCompletionItems(model, position, _context, token) {
      const { word, startColumn: column } = model.getWordUntilPosition(position);
      const line = position.lineNumber;
      const { names = {} } = /^\d/.test(word) ? {} : await answerTo(model, { do: "complete", line, column }, token);
      const range = new monaco.Range(line, column, line, position.column);
      const place = { model, line, column };
      const suggestions = KINDS.flatMap((kind, rank) => String(names[kind] ?? "").split(" ").filter(Boolean).map(label => (
        { label, insertText: label, sortText: `${rank}${label}`, kind: monaco.languages.CompletionItemKind[kind], range, place })));
      return { suggestions };
    },
    /** @type {(item: Untyped, token: Untyped) => Promise<object>} */
    async resolveCompletionItem(item, token) {
      const { model, line, column } = item.place;
      const meaning = await answerTo(model, { do: "describe", line, column, name: item.label }, token);
      const paragraphs = await paragraphsOf(meaning);
      return { ...item, documentation: paragraphs.length > 0 ? { value: paragraphs.join("\n\n") } : undefined };
    },
  });
  monaco.languages.registerHoverProvider("csharp", {
    /** @type {(model: Untyped, position: Untyped, token: Untyped) => Promise<object | undefined>} */
    async provideHover(model, position, token) {
      const word = model.getWordAtPosition(position);
      if (!word) return;
      const meaning = await answerTo(model, { do: "hover", line: position.lineNumber, column: word.startColumn }, token);
      return { contents: (await paragraphsOf(meaning)).map(value => ({ value })) };
    },
  });
}
