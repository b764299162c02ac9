// The nodes and their links, and cutting them with the pointer.
import { act } from "./actions.js";
import { $, button, calm, draw, put, say, shorten, update } from "./dom.js";
import { lab, leader, lifeOf, nodesThatAre } from "./lab.js";
import { openNodeMenu } from "./menus.js";

export const RADIUS = 41, nodes = new Map();
const LANE = 5, MIN_DRAG = 10, MOMENT_MS = 2500;
const SIGNS = { down: "✕", paused: "‖", starting: "…", silent: "?" }, MOMENTS = { election: "♛", decision: "⚑", cut: "✂" };
const ring = $("ring"), knife = draw("path", { class: "knife" });

// By direction, such as n1>n2: where its arrow starts and ends.
export const links = new Map();

const pressable = press => ({
  role: "button", tabindex: 0, click: press,
  keydown: event => { if (event.key === "Enter" || event.key === " ") { event.preventDefault(); press(); } },
});

// A text that is longer than its room is squeezed a little, and then cut.
const fitted = (text, letters, width) =>
  draw("tspan", text.length > letters ? { textLength: width, lengthAdjust: "spacingAndGlyphs" } : {}, shorten(text, Math.round(letters * 1.33)));

function build(names) {
  nodes.clear();
  links.clear();
  const angles = names.map((_, i) => 2 * Math.PI * i / names.length), lowest = Math.max(...angles.map(angle => -Math.cos(angle)));
  names.forEach((name, i) => nodes.set(name, nodeAt(name, 195 * Math.sin(angles[i]), lowest > -1 ? -143 + 286 * (1 - Math.cos(angles[i])) / (1 + lowest) : 0)));
  for (const from of nodes.values()) {
    for (const to of nodes.values()) if (from !== to) links.set(`${from.name}>${to.name}`, linkOf(from, to));
  }
  put(ring, [...nodes.values(), ...links.values()].map(one => one.element), [...nodes.values()].map(node => [node.moment, node.tally]), knife);
}

function nodeAt(name, x, y) {
  const caption = draw("text", { class: "caption", y: 20 }), sign = draw("text", { class: "sign", y: -18 }), body = draw("circle", { class: "body", r: RADIUS });
  const element = draw("g", { id: `node-${name}`, transform: `translate(${x} ${y})`, ...pressable(() => openNodeMenu(name)) },
    draw("circle", { class: "halo", r: RADIUS + 5 }), body, sign, draw("text", { class: "name", y: 4 }, name), caption);
  const outside = { x, y: y > 0 ? y + RADIUS + 21 : y - RADIUS - 12 };
  return { name, x, y, element, body, caption, sign, moment: draw("text", outside), tally: draw("text", { ...outside, class: "tally" }) };
}

function linkOf(from, to) {
  const name = `${from.name}>${to.name}`, angle = Math.atan2(to.y - from.y, to.x - from.x), [cos, sin] = [Math.cos(angle), Math.sin(angle)];
  const near = RADIUS + 5, far = Math.hypot(to.x - from.x, to.y - from.y) - near;
  const point = along => ({ x: from.x + along * cos - LANE * sin, y: from.y + along * sin + LANE * cos });
  const toggle = () => lab.frame.cuts.includes(name) ? act("partition", "heal", { links: name }) : act("partition", "one-way", { links: name, add: true });
  const title = draw("title");
  const element = draw("g", { "class": "link", "data-link": name, "transform": `translate(${from.x} ${from.y}) rotate(${angle * 180 / Math.PI}) translate(0 ${LANE})`, ...pressable(toggle) },
    title, draw("rect", { class: "grip", x: near, y: -LANE, width: far - near, height: 2.6 * LANE }), draw("path", { class: "wire", d: `M${near} 0H${far - 6}` }),
    draw("path", { class: "tip", d: `M${far} 0l-9 -3.5v7z` }), draw("path", { class: "cross", d: `M${(near + far) / 2 - 3} -3l6 6m0 -6l-6 6` }));
  return { name, from, to, start: point(near), end: point(far), element, title };
}

export function showRing() {
  const { frame } = lab, leads = leader();
  const names = frame.nodes.map(node => node.name);
  if (`${[...nodes.keys()]}` !== `${names}`) build(names);
  for (const { name, life } of frame.nodes) showNode(nodes.get(name), life, lab.scenario?.parts.find(part => part.node === name));
  for (const { name, from, to, element, title } of links.values()) {
    const isCut = element.classList.toggle("cut", frame.cuts.includes(name));
    element.classList.toggle("idle", lifeOf(from.name) === "down" || lifeOf(to.name) === "down");
    say(title, `${isCut ? "Heal" : "Cut"} the link from ${from.name} to ${to.name}`);
  }
  say($("headline"), `${leads ? `${leads.node} leads, ` : lab.scenario?.hasLeaders ? "No leader, " : ""}${nodesThatAre("running").length} of ${nodes.size} up`);
  Object.assign($("kill-leader"), { hidden: !lab.scenario?.hasLeaders, disabled: !leads });
  $("revive").disabled = !nodesThatAre("down").length && !nodesThatAre("paused").length;
  $("heal").disabled = !frame.cuts.length && !frame.flaps;
  update($("rules"), [frame.rules, frame.flaps], () => [
    frame.flaps && button("links are flapping ✕", () => act("partition", "heal")),
    frame.rules.map(rule => button(`${shorten(rule.text, 64)} ✕`, () => act("link", "clear", { id: rule.id }), { title: `Remove ${rule.text}` }))]);
}

function showNode(node, life, part) {
  const leads = life === "running" && part?.leads !== undefined;
  const caption = life === "running" ? part?.caption || "running" : life === "silent" ? "no answer" : life;
  node.element.setAttribute("class", `node ${life}${leads ? " leader" : ""}${life === "running" && part?.isTraitor ? " traitor" : ""}`);
  node.element.setAttribute("aria-label", `${node.name}, ${caption}`);
  update(node.caption, caption, () => fitted(caption, 10, 66));
  say(node.sign, leads ? "♛" : SIGNS[life] ?? (part?.trouble ? "⚠" : ""));
  const tally = life === "running" && part?.tallies[0];
  update(node.tally, tally, () => tally && fitted(`${tally.what} ${tally.has} of ${tally.needs}`, 18, 146));
  node.moment.style.display = tally ? "none" : "";
  for (const highlight of part?.highlights ?? []) showMoment(node, highlight);
}

export function endMoment(node) {
  clearTimeout(node.timer);
  for (const pulse of node.body.getAnimations()) pulse.cancel();
  node.kind = null;
  put(node.moment);
}

// An election is rare, so the commits that follow it do not replace it. It ends the mark of the last winner.
function showMoment(node, { kind, text }) {
  if (node.kind === "election" && kind !== "election") return;
  if (kind === "election") for (const other of nodes.values()) if (other !== node && other.kind === kind) endMoment(other);
  if (node.kind !== kind && !calm.matches) node.body.animate({ strokeWidth: ["16px", "2px"] }, 700);
  node.kind = kind;
  node.moment.setAttribute("class", `moment ${kind}`);
  put(node.moment, fitted(`${MOMENTS[kind]} ${text}`, 18, 146));
  clearTimeout(node.timer);
  node.timer = setTimeout(endMoment, MOMENT_MS, node);
}

const side = (a, b, p) => (b.x - a.x) * (p.y - a.y) > (b.y - a.y) * (p.x - a.x);

const crossedBy = (a, b) => [...links.values()].filter(({ from, to }) => side(a, b, from) !== side(a, b, to) && side(from, to, a) !== side(from, to, b));

// A line through the whole ring is a split; a shorter one cuts just the links that it crosses.
function cut(a, b) {
  const crossed = crossedBy(a, b), add = lab.frame.cuts.length ? true : undefined;
  const groups = [true, false].map(which => [...nodes.values()].filter(node => side(a, b, node) === which).map(node => node.name));
  if (!crossed.length) return;
  if (crossed.length === 2 * groups[0].length * groups[1].length) act("partition", "split", { groups: groups.sort().join("|"), add });
  else act("partition", "one-way", { links: crossed.map(link => link.name).join(), add });
}

function preview(a, b) {
  const crossed = a ? crossedBy(a, b) : [];
  knife.setAttribute("d", a ? `M${a.x} ${a.y}L${b.x} ${b.y}` : "");
  for (const link of links.values()) link.element.classList.toggle("crossed", crossed.includes(link));
}

const pointOf = event => new DOMPoint(event.clientX, event.clientY).matrixTransform(ring.getScreenCTM().inverse());
let pressed = null;

ring.addEventListener("pointerdown", event => { pressed = event.button === 0 ? pointOf(event) : null; });
ring.addEventListener("pointermove", event => {
  const here = pointOf(event);
  if (!pressed || !event.buttons) return;
  if (Math.hypot(here.x - pressed.x, here.y - pressed.y) > MIN_DRAG) ring.setPointerCapture(event.pointerId);
  if (ring.hasPointerCapture(event.pointerId)) preview(pressed, here);
});
for (const type of ["pointerup", "pointercancel"]) {
  addEventListener(type, event => {
    if (type === "pointerup" && pressed && ring.hasPointerCapture(event.pointerId)) cut(pressed, pointOf(event));
    preview(pressed = null);
  });
}
