// What a message carries, and what the reader can do to it.
import { button, make } from "./dom.js";
import { millis, part, scenario, steer } from "./held.js";
import { openMenu } from "./menus.js";

/** @type {Record<string, string>} */
const LABELS = { deliver: "Deliver it now", drop: "Drop it", duplicate: "Duplicate it", hold: "Hold it" };

/** @type {(flight: import("./held.js").Flight, now: number) => string} */
function fateOf({ id, message, due, waitsForDisk }, now) {
  if (message.lostTo) return `It is lost: ${message.lostTo}.`;
  if (due === undefined) return `Message ${id} waits for you.`;
  return waitsForDisk ? "It leaves once its sender's disk is written." : `Message ${id} arrives in ${millis(due - now)}.`;
}

/**
 * Time is paused first, or the message would be gone before it is read.
 * @param {import("./held.js").Flight} flight
 * @param {Element} beside
 */
export function openMessageMenu(flight, beside) {
  const { id, message, isOnLink, commands = isOnLink ? ["deliver", "drop", "duplicate"] : ["deliver"] } = flight;
  const time = scenario()?.time;
  if (time?.slow && !document.body.classList.contains("watching")) steer("pause");
  /** @param {string} command */
  const item = command => button(LABELS[command], () => {
    /** @type {HTMLDialogElement} */ (part("node-menu")).close();
    steer(command, { message: id });
  }, { class: "acts" });
  openMenu(beside, message.name, ` from ${message.key.from} to ${message.to}`,
    make("code", {}, message.text),
    make("p", { class: "hint" }, message.isLie && make("b", { class: "bad" }, "It is a lie. "), fateOf(flight, time?.now ?? 0)),
    !message.lostTo && make("div", { class: "buttons" }, [...new Set(commands)].map(item)));
}
