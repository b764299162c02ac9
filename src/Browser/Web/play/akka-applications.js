// The Akka.NET programs that a reader can edit: the bank, the starting points, the puzzles, and those that the reader has dropped.
import { closingButton, openSheet } from "../base/dialogs.js";
import { make, put } from "../base/dom.js";
import { messageOf } from "../base/words.js";
import { programPickers } from "./files.js";
import { droppedNames, forgetDropped } from "./kept-code.js";
import { readProgress } from "./progress.js";
import { AKKA, loadJson } from "./site.js";

/** @type {() => Promise<import("./types.js").Application[]>} */
export const loadApplications = () => loadJson("akka-programs.json");

/** @param {string} name Gives its address, which is also its name among the solved puzzles. */
export const pathOf = name => name === "new" ? name : `${AKKA}/${name}`;

/** @param {"starting points" | "puzzles"} kind */
export async function applicationList(kind) {
  const listed = (await loadApplications()).filter(({ script }) => Boolean(script) === (kind === "puzzles"));
  const { puzzles } = readProgress();
  return make("ul", { class: "stack" }, listed.map(({ name, title, summary }) => make("li", {},
    make("a", { href: `#${pathOf(name)}` }, title), puzzles.includes(pathOf(name)) && make("span", { class: "good" }, " ✓ Solved"),
    make("div", {}, summary))));
}

/** @param {string} name */
function confirmForgetting(name) {
  const forget = () => {
    forgetDropped(name);
    if (location.hash === `#dropped/${name}`) location.hash = "new";
    else openApplications();
  };
  openSheet("Forget this program?", make("p", {}, `This browser forgets ${name}, with your changes to it. Your own files stay as they are.`),
    make("div", { class: "buttons" }, closingButton("Keep it"), closingButton("Forget it", forget, { class: "bad" })));
}

export async function openApplications() {
  const examples = make("div", { class: "stack" });
  const dropped = droppedNames().map(name => make("li", { class: "head" }, make("a", { href: `#dropped/${name}` }, name),
    closingButton("Forget…", () => confirmForgetting(name), { "aria-label": `Forget ${name}` })));
  openSheet("Open a program",
    make("p", {}, "Drop a folder, a zip or some files anywhere on the page, or choose them here. They stay in this browser."),
    make("div", { class: "buttons" }, programPickers()), dropped.length > 0 && make("ul", { class: "stack" }, dropped),
    make("h3", {}, "Examples"), make("p", { class: "hint" }, "This browser keeps your changes to each of them."), examples);
  try {
    put(examples, await applicationList("starting points"), make("h3", {}, "Puzzles: find the mistake"), await applicationList("puzzles"));
  } catch (error) {
    put(examples, messageOf(error));
  }
}
