// What every view of a run reads from the frame of an Akka cluster.
import { make } from "../base/dom.js";

/** @param {import("./frames.js").AkkaFrame | undefined} akka Whether it is a program of which no node is in a cluster. */
export const isStandalone = akka => Boolean(akka?.program) && Boolean(akka?.nodes.every(node => node.isStandalone));

/** @type {(frame: import("./frames.js").Frame, node: string) => boolean} Only the frames of an application tell. */
export const isStarved = ({ akka }, node) => akka?.starved?.includes(node) ?? false;

/** @param {import("./frames.js").AkkaSentence} sentence One that begins with a node of its side needs no more. */
export const viewpointOf = ({ side, subject = "" }) => side.length > 0 && !side.includes(subject) && make("b", {}, `For ${side.join(", ")}: `);
