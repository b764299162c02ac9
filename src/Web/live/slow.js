// The ring while time is held: every message where it really is, and each node's timers as arcs.
import { button, calm, draw, make, put, update } from "./dom.js";
import { millis, nodeOf, part, scenario, steer } from "./held.js";
import { lab } from "./lab.js";
import { links, nodes, RADIUS } from "./ring.js";
import { legendOf, symbolOf } from "./symbols.js";

/** @typedef {import("./held.js").Flight} Flight */

const MAX_ARCS = 3;
const GAP = 15;
const HALF_LETTER = 3.2;
/** How far along its link a message waits for the reader. */
const WAITING = 0.3;
/** @type {Record<string, string>} */
const LABELS = { deliver: "Deliver it now", drop: "Drop it", duplicate: "Duplicate it", hold: "Hold it" };

/** @type {Map<number, {flight: Flight, element: SVGElement}>} */
const drawn = new Map();
/** @type {Map<string, {timer: import("./held.js").Timer, element: SVGElement, radius: number}>} */
const arcs = new Map();
/** @type {string[]} The names of timers, in the order in which they got their colours. */
let timerNames = [];
let shownFor = "";
let receivedAt = 0;
let isAnimating = false;

export function showSlow() {
  const { name = "", time } = scenario() ?? {};
  if (shownFor !== name) timerNames = [];
  if (shownFor !== name || !time) {
    put(part("held"));
    drawn.clear();
    arcs.clear();
  }
  shownFor = name;
  if (!time) return;
  receivedAt = performance.now();
  showTimers(time.timers);
  showMessages(time.flights);
  const messages = time.flights.map(flight => flight.message);
  const timers = [...new Set([...arcs.values()].map(arc => kindOf(arc.timer)))].sort();
  update(part("in-view"), [name, timers, messages.map(message => [message.name, message.isLie])], () => [
    legendOf(messages.map(message => message.name), messages.some(message => message.isLie)),
    timers.map(timer => make("span", {}, make("b", { class: colourOf(timer) }, "◠"), `timer “${timer}”`))]);
  if (!isAnimating) move();
}

/** @param {import("./held.js").Timer} timer Its name may end in the number of what it is for. */
const kindOf = timer => timer.name.replace(/[ \-/]?\S*\d\S*$/, "") || timer.name.replace(/[^a-z]*\d.*$/i, "");

/** @param {string} kind */
function colourOf(kind) {
  if (!timerNames.includes(kind)) timerNames.push(kind);
  return `g${"302415"[timerNames.indexOf(kind) % 6]}`;
}

/** @param {import("./held.js").Timer[]} timers The soonest first. */
function showTimers(timers) {
  for (const { element } of arcs.values()) element.remove();
  arcs.clear();
  for (const { name, x, y } of nodes.values()) {
    const own = timers.filter(timer => nodeOf(timer.role) === name).slice(0, MAX_ARCS).sort((a, b) => a.name.localeCompare(b.name));
    for (const [ring, timer] of own.entries()) {
      const radius = RADIUS + 4.5 + 4 * ring;
      const element = draw("circle", { class: `arc ${colourOf(kindOf(timer))}`, r: radius, transform: `translate(${x} ${y}) rotate(-90)` });
      arcs.set(`${timer.role} ${timer.name}`, { timer, element, radius });
      part("held").prepend(element);
    }
  }
}

/**
 * In the playground, a number may mean another message on another branch.
 * @param {Flight} one
 * @param {Flight} other
 */
const isSame = (one, other) => !lab.engine.isSimulated || JSON.stringify(one) === JSON.stringify(other);

/** @param {Flight[]} flights */
function showMessages(flights) {
  for (const [id, { flight: old, element }] of drawn) {
    if (flights.some(flight => flight.id === id && isSame(flight, old))) continue;
    element.remove();
    drawn.delete(id);
  }
  for (const flight of flights.filter(one => !drawn.has(one.id) && nodes.has(nodeOf(one.message.to)))) {
    const { name, key, to, isLie, lostTo } = flight.message;
    const label = `${name} from ${key.from} to ${to}`;
    const element = draw("g", {
      "class": ["flight", symbolOf(name).group, isLie && "lie", lostTo && "lost"].filter(Boolean).join(" "),
      "role": "button", "tabindex": 0, "aria-label": label, "click": () => openMenu(flight),
      "keydown": (/** @type {KeyboardEvent} */ event) => { if (event.key === "Enter") { event.preventDefault(); openMenu(flight); } },
    }, draw("title", {}, label), draw("circle", { r: 8.5 }), draw("text", { y: 4.2 }, symbolOf(name).shape),
    flight.message.label && draw("text", { class: "says", y: -12 }, flight.message.label));
    drawn.set(flight.id, { flight, element });
    part("held").append(element);
  }
}

function move() {
  const time = scenario()?.time;
  const now = (time?.now ?? 0) + (time?.slow ? Math.min(performance.now() - receivedAt, 500) * 1000 / time.slow : 0);
  for (const { timer, element, radius } of arcs.values()) {
    const left = Math.min(1, Math.max(0, (timer.due - now) / (timer.length || 1)));
    element.setAttribute("stroke-dasharray", `${2 * Math.PI * radius * left} 1000`);
  }
  /** @type {Map<string, number[]>} */
  const taken = new Map();
  /** @type {{x: number, y: number, reach: number}[]} */
  const labels = [];
  for (const { flight, element } of drawn.values()) {
    const { x, y } = placeOf(flight, now, taken);
    element.setAttribute("transform", `translate(${x} ${y})`);
    const reach = (flight.message.label?.length ?? 0) * HALF_LETTER;
    const isCovered = labels.some(other => Math.abs(other.y - y) < GAP && Math.abs(other.x - x) < other.reach + reach);
    element.classList.toggle("covered", isCovered);
    if (reach && !isCovered) labels.push({ x, y, reach });
  }
  isAnimating = Boolean(time?.slow) && !calm.matches;
  if (isAnimating) requestAnimationFrame(move);
}

/**
 * A message that would cover an earlier one on its link goes beside it. One that stays inside its node waits at the outer edge.
 * @param {Flight} flight
 * @param {number} now
 * @param {Map<string, number[]>} taken By link, where the messages so far are.
 */
function placeOf({ message, left, due }, now, taken) {
  const name = `${nodeOf(message.key.from)}>${nodeOf(message.to)}`;
  const others = taken.get(name) ?? [];
  taken.set(name, others);
  const link = links.get(name);
  if (!link) {
    const { x, y } = nodes.get(nodeOf(message.to));
    const angle = (x < 0 ? Math.PI : 0) + (x < 0 ? -1 : 1) * (others.push(0) - 1.5) * 0.34;
    return { x: x + (RADIUS + 19) * Math.cos(angle), y: y + (RADIUS + 19) * Math.sin(angle) };
  }
  const [dx, dy] = [link.end.x - link.start.x, link.end.y - link.start.y];
  const length = Math.hypot(dx, dy);
  const way = due === undefined ? WAITING : Math.min(1, Math.max(0, (now - left) / (due - left))) * (message.lostTo ? 0.5 : 1);
  const along = 20 + way * (length - 32);
  const aside = 3 + GAP * Math.min(3, others.filter(other => Math.abs(other - along) < GAP).length);
  others.push(along);
  return { x: link.start.x + (dx * along - dy * aside) / length, y: link.start.y + (dy * along + dx * aside) / length };
}

/** @param {Flight} flight Time is paused first, or the message would be gone before it is read. */
function openMenu({ id, message, due, isOnLink, commands = isOnLink ? ["deliver", "drop", "duplicate"] : ["deliver"] }) {
  const time = scenario()?.time;
  if (time?.slow && !document.body.classList.contains("watching")) steer("pause");
  const menu = /** @type {HTMLDialogElement} */ (part("node-menu"));
  /** @type {(command: string) => unknown} */
  const item = command => button(LABELS[command], () => { menu.close(); steer(command, { message: id }); }, { class: "acts" });
  const fate = message.lostTo ? `It is lost: ${message.lostTo}.`
    : due === undefined ? `Message ${id} waits for you.` : `Message ${id} arrives in ${millis(due - (time?.now ?? 0))}.`;
  put(menu, make("h3", {}, message.name, make("span", { class: "hint" }, ` from ${message.key.from} to ${message.to}`)),
    make("code", {}, message.text), make("p", { class: "hint" }, message.isLie && make("b", { class: "bad" }, "It is a lie. "), fate),
    !message.lostTo && make("div", { class: "buttons" }, [...new Set(commands)].map(item)));
  menu.setAttribute("aria-label", message.name);
  menu.showModal();
  const box = drawn.get(id)?.element.getBoundingClientRect() ?? part("stage").getBoundingClientRect();
  menu.style.left = `${Math.min(box.right + 4, innerWidth - menu.offsetWidth - 8)}px`;
  menu.style.top = `${Math.max(8, Math.min(box.top, innerHeight - menu.offsetHeight - 8))}px`;
}
