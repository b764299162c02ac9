// <run-caption> tells the protocol's last event in one large sentence. It passes over steps that change nothing, or stay within a node.
import { make, update } from "../base/dom.js";
import { seconds } from "../base/words.js";
import { inksOf, withInks } from "../stage/inks.js";
import { spelledOut } from "../stage/numbers.js";
import { viewOf } from "../stage/view.js";
import { isStandalone, viewpointOf } from "./akka-frames.js";

const MAX_LETTERS = 150;
/** Such as "(5.2, 5.4)", "(rule 2)" or "(phase 1b)". */
const SECTIONS = / \((\d\.\d[\d., ]*|(rule|phase) \w+)\)/g;

/** @param {import("./backend.js").Turn} turn */
const isEvent = ({ role, why, highlight, isLocal, isAsked, answers }) => Boolean(highlight) || isAsked || answers || !role || (why !== "" && !isLocal);

/** @param {import("./backend.js").Turn} turn A role gets its capital here, because a lesson may rename it first. */
export const headlineOf = ({ role, headline, what }) => role && headline ? headline[0].toUpperCase() + headline.slice(1) : headline ?? what;

/** @param {string} text Gives as many of its sentences as a caption has room for, and at least one. */
function beginningOf(text) {
  const [first, ...others] = text.split(/(?<=\.) /);
  const room = others.findIndex((_, last) => [first, ...others.slice(0, last + 1)].join(" ").length > MAX_LETTERS);
  return [first, ...room < 0 ? others : others.slice(0, room)].join(" ");
}

/** @param {import("./frames.js").AkkaFrame} akka What the cluster waits for, or else its newest event. */
function captionOfCluster({ explanation: [sentence], events: [event] }) {
  if (sentence && (sentence.topic !== "calm" || !event)) return make("p", {}, viewpointOf(sentence), beginningOf(sentence.text));
  return event && make("p", {}, make("span", { class: "cause" }, `At ${seconds(event.at)}: `), beginningOf(event.text));
}

/** @param {import("./frames.js").AkkaFrame} akka While it plays, what the cluster waits for matters more than a message. */
const isAboutActors = akka =>
  Boolean(akka.actors) && (akka.actors?.isStep || isStandalone(akka) || (akka.explanation[0]?.topic === "calm" && Boolean(akka.actors?.caption)));

export class RunCaption extends HTMLElement {
  /** @param {import("./backend.js").Backend} backend A lesson's caption leaves out a role's talk with itself, and the paper's sections. */
  constructor(backend, isOfLesson = false) {
    super();
    /** @param {import("./backend.js").Turn} turn */
    const isChosen = ({ isOwnMessage, highlight, answers }) => !isOfLesson || !isOwnMessage || Boolean(highlight) || answers;
    backend.frames.add(frame => {
      const { akka, isApplication } = frame;
      this.hidden = isStandalone(akka) && !akka?.actors;
      const ofActors = akka && isAboutActors(akka) ? akka.actors?.caption ?? "" : undefined;
      if (ofActors !== undefined) return update(this, ofActors, () => make("p", {}, ofActors));
      if (akka && isApplication) return update(this, [akka.explanation[0], akka.events[0]], () => captionOfCluster(akka));
      const turns = backend.scenario?.time?.steps.map(step => step.turn) ?? [];
      // Whoever steers has just chosen the last step, whatever it did. A lesson may add what a role tells itself.
      const isWanted = frame.play?.saved.setup.steered ? isChosen : isEvent;
      const turn = [...turns].reverse().find(isWanted) ?? turns.at(-1);
      const { actors, numberName } = viewOf(frame, backend.scenario);
      const inks = inksOf(actors);
      /** @param {string} text */
      const readable = text => withInks(spelledOut(isOfLesson ? text.replace(SECTIONS, "") : text, numberName), inks);
      update(this, [turn, ...inks], () => turn && make("p", {},
        make("span", { class: turn.why && "cause" }, readable(headlineOf(turn)), turn.why && " → "), readable(turn.why)));
    });
  }
}

customElements.define("run-caption", RunCaption);
