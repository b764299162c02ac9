// Monaco, which is loaded when the code is first shown.
import { make } from "../base/dom.js";
import { helpers, registerHelp } from "./editor-help.js";

/** @typedef {ReturnType<typeof JSON.parse>} Untyped Monaco's own declarations are not part of the site. */
/** @typedef {Awaited<ReturnType<typeof createEditor>>} Editor */

const HOCON_TOKENS = [[/"(\\.|[^"\\])*"/, "string"], [/(#|\/\/).*/, "comment"], [/[\w.-]+(?=\s*[=:{])/, "keyword"], [/[\w.-]+/, ""]];
const JSON_TOKENS = [[/"(\\.|[^"\\])*"(?=\s*:)/, "keyword"], [/"(\\.|[^"\\])*"/, "string"], [/\/\/.*/, "comment"], [/[\w.+-]+/, "number"]];
const XML_STATES = {
  root: [[/<!--/, "comment", "@comment"], [/<[/?]?[\w.:-]+|[/?]?>/, "keyword"], [/"[^"]*"/, "string"]],
  comment: [[/-->/, "comment", "@pop"], [/[^-]+|-/, "comment"]],
};
const TOKENIZERS = { hocon: { root: HOCON_TOKENS }, json: { root: JSON_TOKENS }, xml: XML_STATES };
const LANGUAGES = new Map(Object.entries({
  cs: "csharp", hocon: "hocon", conf: "hocon", json: "json", xml: "xml", csproj: "xml", props: "xml", targets: "xml", config: "xml",
}));

/** @param {string} name */
const addressOf = name => `editor/${name}`;

/**
 * Each of Monaco's files is an AMD module that needs no other.
 * @param {string} name
 * @returns {Promise<Untyped>} Its exports.
 */
const loadModule = name => new Promise((resolve, reject) => {
  /** @type {(id: string, needs: string[], fill: (exports: object) => void) => void} */
  const define = (_id, _needs, fill) => {
    const exports = {};
    fill(exports);
    resolve(exports);
  };
  Object.assign(globalThis, { define });
  document.head.append(make("script", { src: addressOf(name), error: () => reject(new Error("The page could not load the editor.")) }));
});

async function loadMonaco() {
  document.head.append(make("link", { rel: "stylesheet", href: addressOf("editor.css") }));
  Object.assign(globalThis, { MonacoEnvironment: { getWorker: () => new Worker(addressOf("worker.js")) } });
  const monaco = await loadModule("editor.js");
  const csharp = await loadModule("csharp.js");
  monaco.languages.register({ id: "csharp" });
  monaco.languages.setMonarchTokensProvider("csharp", csharp.language);
  monaco.languages.setLanguageConfiguration("csharp", csharp.conf);
  for (const [id, tokenizer] of Object.entries(TOKENIZERS)) {
    monaco.languages.register({ id });
    monaco.languages.setMonarchTokensProvider(id, { tokenizer });
  }
  registerHelp(monaco);
  return monaco;
}

/** @type {Promise<Untyped> | undefined} All editors of a page share the library. */
let library;

/**
 * @param {HTMLElement} place
 * @param {{onChange: (text: string) => void, onRun: () => void, ask?: import("./editor-help.js").Ask}} listeners
 */
export async function createEditor(place, { onChange, onRun, ask }) {
  library = library?.catch(loadMonaco) ?? loadMonaco();
  const monaco = await library;
  const dark = matchMedia("(prefers-color-scheme: dark)");
  const themeNow = () => dark.matches ? "vs-dark" : "vs";
  dark.addEventListener("change", () => monaco.editor.setTheme(themeNow()));
  const editor = monaco.editor.create(place, {
    model: null, theme: themeNow(), automaticLayout: true, minimap: { enabled: false }, fontSize: 12.5, wordWrap: "on", wrappingIndent: "indent",
    scrollBeyondLastLine: false, lineNumbersMinChars: 3, folding: false, stickyScroll: { enabled: false },
    fixedOverflowWidgets: true, wordBasedSuggestions: "off", acceptSuggestionOnEnter: "smart",
    ariaLabel: "Source text. Press Escape to leave it.",
  });
  const marks = editor.createDecorationsCollection();
  editor.onDidChangeModelContent(() => onChange(editor.getValue()));
  // The list of mistakes takes its room from the editor, perhaps from the line that is being typed.
  editor.onDidLayoutChange(() => editor.hasTextFocus() && editor.revealPosition(editor.getPosition()));
  editor.addCommand(monaco.KeyMod.CtrlCmd | monaco.KeyCode.Enter, onRun);
  // Monaco hides a hover at any key, before it looks for that key's command.
  const hadHover = editor.createContextKey("hadHover", false);
  place.addEventListener("keydown", () => hadHover.set(Boolean(place.querySelector(".monaco-hover:not(.hidden)"))), { capture: true });
  editor.addCommand(monaco.KeyCode.Escape, () => place.parentElement?.querySelector("button")?.focus(),
    "!suggestWidgetVisible && !findWidgetVisible && !hadHover");
  /** @type {Map<string, Untyped>} By path. Each keeps the history of its edits. */
  const models = new Map();

  return {
    /** @param {string} path @param {string} text @param {boolean} readOnly */
    show(path, text, readOnly) {
      const language = LANGUAGES.get(path.replace(/.*\./, "").toLowerCase()) ?? "plaintext";
      if (!models.has(path)) models.set(path, monaco.editor.createModel(text, language));
      if (ask && !readOnly) helpers.set(models.get(path), { file: path, ask });
      editor.setModel(models.get(path));
      editor.updateOptions({ readOnly });
    },
    /** @param {string[]} [paths] */
    forget(paths = [...models.keys()]) {
      for (const path of paths) {
        models.get(path)?.dispose();
        models.delete(path);
      }
    },
    isInUse: () => /** @type {boolean} */ (editor.hasTextFocus()),
    /** @param {number[]} lines In the order in which they ran. */
    mark(lines) {
      marks.set(lines.map(line => ({ range: new monaco.Range(line, 1, line, 1), options: { isWholeLine: true, className: "ran" } })));
      if (lines.length > 0 && !editor.hasTextFocus()) editor.revealLineInCenterIfOutsideViewport(lines[lines.length >> 1]);
    },
    /** @param {import("./types.js").Mistake[]} mistakes Those of the file that is shown. */
    underline(mistakes) {
      monaco.editor.setModelMarkers(editor.getModel(), "compiler", mistakes.map(({ line, column, endLine, endColumn, text, isWarning, id }) => ({
        startLineNumber: line, startColumn: column, endLineNumber: endLine, endColumn, message: text, code: id,
        severity: isWarning ? monaco.MarkerSeverity.Warning : monaco.MarkerSeverity.Error,
      })));
    },
    /** @param {number} lineNumber @param {number} column */
    goTo(lineNumber, column) {
      editor.setPosition({ lineNumber, column });
      editor.revealLineInCenter(lineNumber);
      editor.focus();
    },
  };
}
