// Questions that Akka's users ask, each with a run that shows its answer.
import { offer, openSheet } from "../base/dialogs.js";
import { make, put } from "../base/dom.js";
import { messageOf } from "../base/words.js";
import { AKKA, loadJson, loadSettings } from "./site.js";

/** @returns {Promise<import("./types.js").Question[]>} */
const loadQuestions = () => loadJson("akka-questions.json");

/** @param {string} line Such as "15 node kill n1", with its time in seconds. */
const moveOf = line => line.replace(/^[\d.]+/, seconds => `@${Number(seconds) * 1e6}`);

/**
 * @param {Omit<import("./types.js").Application, "summary">} subject A question or an application.
 * @param {string} kind What to call it in the settings.
 * @returns {Promise<import("./types.js").Saved>}
 */
export async function runOf({ values, settings, script, answersFrom }, kind) {
  const hocon = settings && `${await loadSettings()}\n# For this ${kind}\n${settings.join("\n")}\n`;
  return { setup: { name: AKKA, values, hocon, answersFrom }, branches: script && [script.map(moveOf)] };
}

/** @type {(name: string) => Promise<import("./types.js").Link>} Its run opens at the moment that shows the answer. */
export async function linkOfQuestion(name) {
  const question = (await loadQuestions()).find(known => known.name === name);
  if (!question) throw new Error(`The playground has no question called “${name.slice(0, 60)}”.`);
  return { question, saved: await runOf(question, "question") };
}

export async function openQuestions() {
  const list = make("div");
  openSheet("What users of Akka.Cluster ask", list);
  put(list, await loadQuestions().then(questions => questions.map(({ name, topic, title }) =>
    offer(topic, make("a", { href: `#${AKKA}/${name}` }, title))), messageOf));
}
