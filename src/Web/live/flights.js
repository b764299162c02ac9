// Messages on their links. They are real ones, but sampled, and slowed down until the eye can follow.
import { $, calm, make, number, put, sum } from "./dom.js";
import { lab } from "./lab.js";
import { links } from "./ring.js";
import { legendOf, symbolOf } from "./symbols.js";

const FLIGHT_MS = 800, FORGET_MS = 4000;
const canvas = $("flights"), pen = canvas.getContext("2d"), kinds = new Map();
let flights = [], lately = [], scenario = null, isAnimating = false;

function kindOf(name) {
  if (!kinds.has(name)) {
    const { shape, group } = symbolOf(name), swatch = $("traffic").appendChild(make("b", { class: group }));
    kinds.set(name, { name, shape, colour: getComputedStyle(swatch).color });
    swatch.remove();
  }
  return kinds.get(name);
}

export function showFlights() {
  const parts = lab.scenario?.parts ?? [], now = performance.now(), span = Math.min(lab.frame.millis, 1500);
  if (scenario !== lab.scenario?.name) { scenario = lab.scenario?.name; kinds.clear(); flights = lately = []; }
  // The same share of every node's messages, or a leader would seem to get more answers than it sends questions.
  const share = Math.min(1, ...parts.filter(part => part.sent).map(part => part.messages.length / part.sent));
  const sampleOf = part => part.messages.filter(() => Math.random() < share * part.sent / part.messages.length);
  const fresh = parts.flatMap(part => sampleOf(part).map(message => ({
    link: links.get(`${part.node}>${message.to}`), kind: kindOf(message.name), reach: message.isLost ? .5 : 1, isLie: message.isLie,
    start: calm.matches ? now - message.age % FLIGHT_MS : now + span - message.age,
  }))).filter(flight => flight.link);
  flights = [...flights.filter(flight => !calm.matches && now - flight.start < FLIGHT_MS), ...fresh];
  if (lab.frame.millis) lately = [...lately.filter(one => now - one.at < FORGET_MS), { at: now, millis: lab.frame.millis, sent: sum(parts, part => part.sent), fresh }];
  showLegend();
  if (!isAnimating) paint();
}

// The rate of the last few seconds, and the kinds of messages that were drawn in them.
function showLegend() {
  const sent = sum(lately, one => one.sent), drawn = lately.flatMap(one => one.fresh), rate = sent * 1000 / Math.max(1, sum(lately, one => one.millis));
  put($("traffic"), sent ? `${number(rate)} messages/s, ${sent > drawn.length ? "sampled and " : ""}slowed down:` : lab.scenario?.traits?.messages.length === 0 ? "Akka's own messages, such as its gossip, are not drawn" : "No messages between nodes",
    legendOf(drawn.map(flight => flight.kind.name), drawn.some(flight => flight.isLie)));
}

function paint() {
  const now = performance.now(), view = $("ring").viewBox.baseVal;
  const width = Math.round(canvas.clientWidth * devicePixelRatio), height = Math.round(canvas.clientHeight * devicePixelRatio);
  if (canvas.width !== width || canvas.height !== height) Object.assign(canvas, { width, height });
  const scale = Math.min(width / view.width, height / view.height);
  pen.reset();
  pen.setTransform(scale, 0, 0, scale, width / 2, height / 2);
  Object.assign(pen, { font: "13px sans-serif", textAlign: "center", textBaseline: "middle", strokeStyle: "#e5484d", lineWidth: 2.5 });
  for (const { link: { start, end }, kind, reach, isLie, start: left } of flights) {
    const way = (now - left) / FLIGHT_MS;
    if (way < 0 || way > reach) continue;
    const x = start.x + (end.x - start.x) * way, y = start.y + (end.y - start.y) * way;
    pen.fillStyle = kind.colour;
    pen.fillText(kind.shape, x, y);
    if (isLie) pen.stroke(new Path2D(`M${x - 9} ${y}a9 9 0 1 0 0 -.01`));
  }
  isAnimating = !calm.matches && flights.some(flight => now - flight.start <= FLIGHT_MS);
  if (isAnimating) requestAnimationFrame(paint);
}
