// A small picture of each topic's idea, 140 units wide and 72 high. Shapes are placed by their centres.
import { draw } from "../base/dom.js";

/** @typedef {"blue" | "green" | "red" | "gold" | "grey"} Ink */
/** @typedef {(x: number, y: number, text?: string, ink?: Ink, size?: number) => unknown} Shape */

/** @type {Shape} */
const label = (x, y, text) => text ? draw("text", { x, y: y + 4.3 }, text) : null;

/** @type {Shape} */
const node = (x, y, text, ink = "blue", r = 9) => [draw("circle", { cx: x, cy: y, r, "data-ink": ink }), label(x, y, text)];

/** @type {Shape} */
const box = (x, y, text, ink = "blue", width = 18) =>
  [draw("rect", { x: x - width / 2, y: y - 9, width, height: 18, rx: 3, "data-ink": ink }), label(x, y, text)];

/** @type {(d: string, ink?: Ink) => unknown} */
const line = (d, ink = "grey") => draw("path", { d, "data-ink": ink });

/** @type {typeof line} */
const dashed = (d, ink = "grey") => draw("path", { d, "data-ink": ink, "stroke-dasharray": "3 4" });

/** @type {(x: number, y: number) => unknown} */
const cross = (x, y) => line(`M${x - 4} ${y - 4}l8 8m0-8l-8 8`, "red");

/** @type {(x: number, y: number) => unknown} */
const crashed = (x, y) => [node(x, y, "", "red"), cross(x, y)];

/** @type {(fromX: number, fromY: number, x: number, y: number, ink?: Ink) => unknown} */
function arrow(fromX, fromY, x, y, ink) {
  const angle = Math.atan2(y - fromY, x - fromX);
  const [left, right] = [angle - .5, angle + .5].map(side => `${x - 5 * Math.cos(side)} ${y - 5 * Math.sin(side)}`);
  return line(`M${fromX} ${fromY}L${x} ${y}M${left}L${x} ${y}L${right}`, ink);
}

/** @type {(shape: Shape, x: number, y: number, step: number, letters: string, ink?: Ink) => unknown} A shape for each letter. */
const row = (shape, x, y, step, letters, ink) => [...letters].map((letter, place) => shape(x + place * step, y, letter.trim(), ink));

/** @type {(...heights: number[]) => unknown} The processes of a space-time diagram. */
const lanes = (...heights) => line(heights.map(y => `M4 ${y}H136`).join(""));

/** @type {Record<string, () => unknown[]>} */
const PICTURES = {
  "akka": () => [box(24, 36, "Down", "red", 44), dashed("M56 4V68", "red"), line("M92 27L108 45"), box(88, 18, "Up ★", "green", 46),
    box(112, 54, "Up", "green", 46)],
  "stateless-service": () => [arrow(4, 36, 34, 36), box(46, 36), dashed("M57 32L107 15"), crashed(118, 12),
    arrow(57, 36, 106, 36, "green"), node(118, 36, "", "green"), line("M57 40L107 57"), node(118, 60)],
  "acid": () => [dashed("M8 6H132V46H8Z", "green"), box(34, 26, "−5", "blue", 34), arrow(54, 26, 86, 26), box(106, 26, "+5", "blue", 34),
    label(70, 60, "both or neither")],
  "locks": () => [box(28, 13, "0 + 1", "blue", 44), box(112, 13, "0 + 1", "gold", 44), arrow(34, 25, 54, 46, "blue"),
    arrow(106, 25, 86, 46, "gold"), box(70, 58, "1, not 2", "red", 62)],
  "dijkstra": () => [row(node, 14, 36, 22, "   ", "grey"), line("M80 24V12H132V60H80V48"), line("M76 24V48", "red"),
    node(106, 36, "", "green")],
  "logical-clocks": () => [lanes(14, 58), row(node, 18, 14, 26, "12"), arrow(49, 24, 62, 48, "blue"), row(node, 68, 58, 28, "34", "gold"),
    arrow(101, 48, 116, 24, "gold"), node(122, 14, "5")],
  "chandy-lamport": () => [node(11, 42), arrow(21, 42, 118, 42), node(129, 42), row(node, 42, 42, 54, "$$", "gold"),
    box(69, 42, "", "red", 6), label(69, 20, "marker")],
  "flp": () => [line("M14 36H98M14 36L36 11M56 36L78 61M98 36L120 11"), dashed("M108 36H138"), row(node, 14, 36, 42, "???", "gold"),
    row(node, 36, 11, 84, "00"), node(78, 61, "1", "green")],
  "cap": () => [line("M30 16V56"), box(30, 16, "new", "green", 38), box(30, 56, "new", "green", 38),
    line("M74 4l-8 16 8 16-8 16 8 16", "red"), box(110, 36, "old", "grey", 38)],
  "crdt": () => [box(22, 14, "{a}", "blue", 34), box(22, 58, "{b}", "gold", 34), arrow(42, 16, 80, 31), arrow(42, 56, 80, 41),
    box(110, 36, "{a, b}", "green", 52)],
  "byzantine-generals": () => [node(70, 11, "", "red"), arrow(64, 20, 42, 50, "blue"), arrow(76, 20, 98, 50, "red"),
    label(26, 26, "attack"), label(115, 26, "retreat"), dashed("M48 60H92"), row(node, 36, 60, 68, "??")],
  "two-phase-commit": () => [box(70, 12, "commit", "green", 58),
    [24, 70, 116].map(x => [box(x, 60, "yes", "blue", 34), arrow(x, 49, 42 + x * .4, 24)])],
  "raft": () => [node(12, 13, "L", "gold"), node(12, 36, "", "grey"), node(12, 59, "", "grey"), row(box, 40, 13, 21, "1122", "green"),
    box(124, 13, "2", "grey"), row(box, 40, 36, 21, "1122", "green"), row(box, 40, 59, 21, "11", "green")],
  "paxos": () => [line("M28 16H68a20 20 0 0 1 0 40H28a20 20 0 0 1 0-40", "blue"),
    line("M72 12H112a24 24 0 0 1 0 48H72a24 24 0 0 1 0-48", "gold"), row(node, 28, 36, 41, "vv"), node(112, 36, "", "grey")],
  "multi-paxos": () => [label(70, 13, "prepare once"), line("M12 36V28H128V36", "gold"), row(box, 22, 52, 24, "abc", "green"),
    row(box, 94, 52, 24, "  ", "grey")],
  "liars": () => [node(14, 36, "L", "red"), arrow(25, 32, 64, 16), arrow(25, 40, 64, 56, "red"), row(box, 78, 15, 21, "abc"),
    row(box, 78, 57, 21, "ab"), box(120, 57, "x", "red")],
  "pbft": () => [lanes(8, 26, 44), dashed("M4 62H136", "red"), line("M8 8L40 26M8 8L40 44M8 8L40 62", "gold"),
    line("M84 8L50 26L84 44M84 8L50 44L84 26", "blue"), line("M94 8L130 26L94 44L130 8L94 26L130 44Z", "green")],
  "bitcoin": () => [line("M12 36H40L68 18H124M40 36L68 56"), row(box, 12, 36, 28, "12", "gold"), row(box, 68, 18, 28, "345", "gold"),
    box(68, 56, "3", "grey"), cross(88, 56)],
  "proof-of-stake": () => [line("M18 54H122"), row(box, 18, 54, 52, "  ", "green"), box(122, 54),
    line("M18 43Q44 12 68 43M72 43Q96 12 122 43", "green"), label(44, 15, "2/3"), label(96, 15, "2/3")],
  "attacks": () => [line("M12 36L42 16H98"), dashed("M12 36L42 56H126", "red"), box(12, 36), row(box, 42, 16, 28, "$  "),
    row(box, 42, 56, 28, "$   ", "red")],
  "mvcc": () => [line("M24 16H116"), box(24, 16, "v1", "grey", 30), box(70, 16, "v2", "green", 30), box(116, 16, "v3", "blue", 30),
    arrow(70, 50, 70, 28, "green"), label(70, 60, "read"), arrow(116, 50, 116, 28, "blue"), label(116, 60, "write")],
  "truetime": () => [box(42, 14, "", "blue", 64), box(64, 36, "", "blue", 52), box(118, 58, "", "red", 30),
    dashed("M38 2V70M74 2V70", "green"), label(56, 58, "now")],
  "commit-wait": () => [arrow(4, 44, 136, 44), box(62, 44, "wait", "gold", 60), node(22, 44, "t"), node(104, 44, "", "green"),
    label(104, 20, "t is past")],
  "hybrid-clocks": () => [lanes(14, 58), box(32, 14, "10, 0", "blue", 42), arrow(36, 25, 52, 46, "blue"), box(58, 58, "10, 1", "gold", 42),
    box(110, 58, "11, 0", "gold", 42)],
  "two-generals": () => [line("M14 20V70M126 20V70"), row(node, 14, 11, 112, "AB"), arrow(16, 24, 123, 34, "blue"),
    arrow(124, 39, 17, 49, "blue"), dashed("M16 54L76 61", "red"), cross(84, 62)],
  "broadcasts": () => [node(12, 36), [12, 36, 60].map(y => [arrow(23, 36, 66, y), row(box, 80, y, 21, "123", "green")])],
  "king": () => [line("M56 24L53 6l10 8 7-11 7 11 10-8-3 18Z", "gold"), [28, 70, 112].map(x => arrow(56 + x * .2, 28, x, 48, "gold")),
    row(node, 26, 60, 44, "111")],
  "shared-coin": () => [dashed("M18 14L122 58M18 58L122 14"), node(70, 36, "1", "gold", 18), row(node, 18, 14, 104, "11"),
    row(node, 18, 58, 104, "11")],
  "primary-backup": () => [line("M20 56L70 13L120 56"), dashed("M30 56H60M80 56H110"), cross(70, 56), node(20, 56, "P", "green"),
    node(120, 56, "B"), node(70, 13, "?", "gold")],
  "chain-replication": () => [label(22, 10, "write"), arrow(22, 20, 22, 42, "blue"), row(node, 22, 54, 48, "   "), arrow(33, 54, 58, 54),
    arrow(81, 54, 106, 54), arrow(118, 42, 118, 20, "green"), label(118, 10, "read")],
  "sessions": () => [box(70, 12, "I wrote v2", "blue", 76), arrow(56, 24, 34, 47, "green"), box(30, 59, "v2", "green", 30),
    dashed("M84 24L94 34"), cross(100, 40), box(110, 59, "v1", "grey", 30)],
  "spanner": () => [line("M42 36L12 13V59ZM98 36L128 13V59Z"), line("M42 36H98", "green"), label(70, 24, "2PC"),
    row(node, 42, 36, 56, "LL", "gold"), row(node, 12, 13, 116, "  "), row(node, 12, 59, 116, "  ")],
  "ben-or": () => [node(14, 20, "0"), node(14, 52, "1", "green"), arrow(28, 36, 50, 36), node(70, 36, "?", "gold", 15),
    arrow(90, 36, 112, 36), node(126, 20, "1", "green"), node(126, 52, "1", "green")],
  "ricart-agrawala": () => [row(node, 14, 14, 112, "  "), arrow(23, 21, 51, 44), arrow(117, 21, 89, 44), label(24, 42, "ok"),
    label(116, 42, "ok"), line("M54 38H86V70H54Z", "green"), node(70, 54, "", "green")],
  "leases": () => [box(20, 14, "33", "grey", 28), box(20, 58, "34", "green", 28), dashed("M38 16L70 24", "red"), cross(78, 26),
    arrow(38, 56, 88, 41, "green"), box(114, 36, "≥ 34", "blue", 44)],
  "three-phase-commit": () => [box(28, 12, "vote", "blue", 44), line("M16 22V36H30M50 46V60H76"), box(70, 36, "pre-commit", "gold", 82),
    box(106, 60, "commit", "green", 60)],
  "termination": () => [dashed("M70 13L26 58H114Z"), box(70, 13, "idle", "green", 36), box(26, 58, "idle", "green", 36),
    box(114, 58, "idle", "green", 36)],
  "lai-yang": () => [lanes(12, 60), line("M44 12H136M76 60H136", "red"), arrow(14, 12, 120, 57), arrow(56, 12, 73, 53, "red"),
    node(44, 12, "", "red", 4), node(76, 60, "", "red", 4)],
  "rotating-coordinator": () => [crashed(32, 58), node(70, 12, "2", "gold"), node(108, 58, "3"), arrow(39, 49, 62, 22, "gold"),
    arrow(77, 21, 100, 48), arrow(96, 58, 45, 58)],
  "wait-for-all": () => [node(20, 12, "0"), node(20, 36, "1"), crashed(20, 60), arrow(32, 14, 102, 30), arrow(32, 36, 102, 36),
    dashed("M32 58L70 50", "red"), node(118, 36, "?", "gold", 12)],
  "tickets": () => [line("M4 8H54V64H4ZM86 8H136V64H86Z"), row(box, 18, 23, 22, "ab"), box(100, 23, "d"), box(40, 49, "", "grey"),
    arrow(50, 49, 89, 49, "gold"), box(100, 49, "c", "gold")],
  "ping-pong": () => [row(node, 14, 36, 112, "  "), arrow(28, 29, 112, 29, "blue"), arrow(112, 43, 28, 43, "gold"), label(70, 16, "ping"),
    label(70, 55, "pong")],
};

const anyAlgorithm = () => [line("M70 12L36 58H104Z"), node(70, 12), row(node, 36, 58, 68, "  ")];

/** @param {string} topic Its name. */
export const pictureOf = topic => draw("svg", { "viewBox": "0 0 140 72", "aria-hidden": "true" }, (PICTURES[topic] ?? anyAlgorithm)());
