// Messages that have not arrived when the picture ends: a dotted line towards the receiver, a ring, and what the message carries.
// Messages without effect, which their receivers ignore, are only listed in the panel.
const LOST = 1, NO_EFFECT = 2;
const underWay = Array.from(M.to.keys()).filter(m => M.to[m] < 0 && M.lost[m] !== NO_EFFECT);
// A node may have been killed before it saved the trace of a receipt, so cluster traces cannot tell that a message is still coming.
const openFate = D.source === "cluster" ? "without a known receipt" : "still in flight";
const lostCount = M.lost.filter(fate => fate === LOST).length;

// Messages of one turn in the same direction stand side by side: the place of each, and the groups.
const sideOf = m => Math.sign(M.lane[m] - E.lane[M.from[m]]) || -1;
const keyOf = m => 2 * M.from[m] + (sideOf(m) > 0 ? 1 : 0);
const besideOf = new Map(), groupOf = new Map();
for (const m of underWay) {
  const group = groupOf.get(keyOf(m)) ?? [];
  besideOf.set(m, group.length);
  group.push(m);
  groupOf.set(keyOf(m), group);
}

function underWayLine(m, x0, y0, y1) {
  const far = Math.min(32, Math.max(18, Math.abs(y1 - y0) * .62));
  return [x0, y0, x0 + 22 + 13 * besideOf.get(m), y0 + sideOf(m) * far];
}

function drawUnderWay(messages) {
  ctx.font = ink.small; ctx.lineWidth = 1.6; ctx.strokeStyle = ink.flight;
  for (const [m, [x0, y0, x1, y1]] of messages) {
    ctx.setLineDash([2, 2.5]);
    ctx.beginPath(); ctx.moveTo(x0, y0); ctx.lineTo(x1, y1); ctx.stroke();
    ctx.setLineDash([]);
    ctx.fillStyle = ink.card;
    ctx.beginPath(); ctx.arc(x1, y1, 3.6, 0, 7); ctx.fill(); ctx.stroke();
  }
  // A label only where it covers no ring and no other label.
  const taken = messages.map(([, [, , x1, y1]]) => [x1 - 4, x1 + 4, y1]);
  const isFree = (left, right, top) => !taken.some(([from, to, at]) => from < right && to > left && Math.abs(at - top) < 11);
  for (const [m, [, , x1, y1]] of messages) {
    const group = groupOf.get(keyOf(m));
    if (group.at(-1) !== m) continue;
    const types = new Set(group.map(one => text(M.type[one]))), left = x1 + 8;
    const said = (types.size > 1 ? [[...types].join(", ")] : gistsOf(text(M.text[m]))).find(one => isFree(left, left + ctx.measureText(one).width, y1));
    if (!said) continue;
    taken.push([left, left + ctx.measureText(said).width, y1]);
    rimmed(said, left, y1 + 4, ink.flight);
  }
}

// With a rim, so that it can be read in front of arrows.
function rimmed(said, sx, sy, color) {
  ctx.strokeStyle = ink.card; ctx.lineWidth = 3.5; ctx.lineJoin = "round";
  ctx.strokeText(said, sx, sy);
  ctx.fillStyle = color;
  ctx.fillText(said, sx, sy);
  ctx.strokeStyle = ink.flight; ctx.lineWidth = 1.6;
}
