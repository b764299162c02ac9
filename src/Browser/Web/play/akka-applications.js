// The Akka.NET applications that a reader can edit: the bank, the starting points and the puzzles.
import { openSheet } from "../base/dialogs.js";
import { make, put } from "../base/dom.js";
import { messageOf } from "../base/words.js";
import { readProgress } from "./progress.js";
import { AKKA, loadJson } from "./site.js";

/** @returns {Promise<import("./types.js").Application[]>} */
export const loadApplications = () => loadJson("akka-applications.json");

/** @param {string} name Gives its address, which is also its name among the solved puzzles. */
export const pathOf = name => `${AKKA}/${name}`;

/** @param {"starting points" | "puzzles"} kind */
export async function applicationList(kind) {
  const listed = (await loadApplications()).filter(({ script }) => Boolean(script) === (kind === "puzzles"));
  const { puzzles } = readProgress();
  return make("ul", { class: "stack" }, listed.map(({ name, title, summary }) => make("li", {},
    make("a", { href: `#${pathOf(name)}` }, title), puzzles.includes(pathOf(name)) && make("span", { class: "good" }, " ✓ Solved"),
    make("div", {}, summary))));
}

export async function openApplications() {
  const body = make("div", { class: "stack" });
  openSheet("Start from an example", make("p", { class: "hint" }, "This browser keeps your changes to each of them."), body);
  try {
    put(body, await applicationList("starting points"), make("h3", {}, "Puzzles: find the mistake"), await applicationList("puzzles"));
  } catch (error) {
    put(body, messageOf(error));
  }
}
