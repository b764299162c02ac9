// Highlights the parts of a stage that a lesson speaks of. It does so by rules of style, which outlast each new frame.

const GLOW = "outline: 6px solid var(--marker); outline-offset: 1px;";
const MARKER = "background: var(--side2); color: var(--ink); box-shadow: 0 0 0 3px var(--marker); border-radius: .2em;";

/** @param {string} look A node, an address, a role, a message or a part of the page, and perhaps a part of that. */
function ruleOf(look) {
  const [name, ...rest] = look.split(" ").map(CSS.escape);
  const whole = `run-view :is(${["node=\"", "actor=\"", "actor$=\"/", "message=\"", "part=\""].map(kind => `[data-${kind}${name}"]`)})`;
  return rest.length > 0 ? `${whole} [data-part="${rest.join(" ")}"] { ${MARKER} }` : `${whole} { ${GLOW} }`;
}

const sheet = new CSSStyleSheet();
const pointer = new CSSStyleSheet();
document.adoptedStyleSheets = [sheet, pointer];

/** @param {string[]} selectors Of what a hint asks the reader to click. */
export const pointAt = selectors => pointer.replaceSync(
  selectors.map(selector => `${selector} { outline: 4px dashed var(--gold) !important; outline-offset: 4px; }`).join("\n"));

/** @param {string} look These choose a picture, and highlight nothing in it. */
const choosesPicture = look => ["figure", "actors", "partition"].includes(look.split(" ")[0]);

/** @param {string[]} looks */
export const spotlight = looks => sheet.replaceSync(looks.filter(look => !choosesPicture(look)).map(ruleOf).join("\n"));

/** @type {(looks: string[]) => string | undefined} The title of the figure that they ask for; empty for the first. */
export const figureIn = looks => looks.find(look => look.split(" ")[0] === "figure")?.slice("figure ".length);
