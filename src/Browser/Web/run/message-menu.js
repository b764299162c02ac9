// What a message carries, and what the reader can do to it.
import { closingButton, openMenu } from "../base/dialogs.js";
import { make } from "../base/dom.js";
import { millis } from "../base/words.js";

/** @typedef {import("./backend.js").Flight} Flight */

/** @type {Record<string, string>} */
const LABELS = { deliver: "Deliver it now", drop: "Drop it", duplicate: "Duplicate it", hold: "Hold it" };

/** @type {(flight: Flight, now: number) => string} */
function fateOf({ id, message, due, waitsForDisk }, now) {
  if (message.lostTo) return `It is lost: ${message.lostTo}.`;
  if (due === undefined) return `Message ${id} waits for you.`;
  return waitsForDisk ? "It leaves once its sender's disk is written." : `Message ${id} arrives in ${millis(due - now)}.`;
}

/**
 * Time is paused first, or the message would be gone before it is read.
 * @param {import("./backend.js").Backend} backend
 * @param {Flight} flight
 * @param {Element} beside
 */
export function openMessageMenu(backend, flight, beside) {
  const { id, message, isOnLink, commands = isOnLink ? ["deliver", "drop", "duplicate"] : ["deliver"] } = flight;
  const possible = [...new Set(commands)].filter(command => !message.lostTo && backend.commands.find("time", command));
  backend.pause();
  openMenu(beside, message.name, ` from ${message.key.from} to ${message.to}`,
    make("code", {}, message.text),
    make("p", { class: "hint" }, message.isLie && make("b", { class: "bad" }, "It is a lie. "), fateOf(flight, backend.motion?.now ?? 0)),
    make("div", { class: "buttons" },
      possible.map(command => closingButton(LABELS[command], () => backend.commands.steer(command, { message: id })))));
}
