// The actors of a failure on the playground's stage. A click on an actor or a message goes to the next line that is about it.
import { ProgramStage } from "../akka/program-stage.js";
import { onEvent } from "../base/dom.js";
import { openMemberMenu } from "../run/akka-menus.js";
import { viewOf } from "../stage/view.js";

/**
 * @typedef {import("./failed-run.js").FailedRun} FailedRun
 * @typedef {import("./failed-run.js").Scene} Scene
 */

/** @type {(run: FailedRun, isWanted: (scene: Scene) => boolean) => void} After the last such line comes the first. */
function showNext(run, isWanted) {
  const rows = run.rows.flatMap(({ scene }, row) => scene && isWanted(scene) ? [row] : []);
  if (rows.length > 0) run.showRow(rows.find(row => row > run.moment.row) ?? rows[0]);
}

/** @type {(run: FailedRun, nodes: import("../run/frames.js").AkkaNode[]) => Scene} Between two lines, nothing is known to happen. */
function sceneOf(run, nodes) {
  const { row, isOfRow } = run.moment;
  const { scene = { actors: [], hops: [] } } = run.rows[row] ?? {};
  if (isOfRow) return scene;
  const living = scene.actors.filter(({ node }) => nodes.some(({ name, life }) => name === node && life !== "down"));
  return { actors: living.map(actor => ({ ...actor, event: undefined, isAside: false })), hops: [] };
}

/** @param {FailedRun} run */
export function actorsOf(run) {
  const stage = new ProgramStage();
  stage.canZoom = false;
  onEvent(stage, "member", (name, card) => openMemberMenu(run, name, card));
  onEvent(stage, "open-actor", id => showNext(run, ({ acting }) => acting === id));
  onEvent(stage, "message", ({ id }) => showNext(run, ({ hops }) => hops.some(hop => hop.id === id && hop.standing !== "delivered")));
  run.frames.add(frame => {
    const nodes = frame.akka?.nodes ?? [];
    const { actors, hops, acting } = sceneOf(run, nodes);
    stage.show({ nodes, sides: viewOf(frame, undefined).sides, actors, hops, open: acting });
  });
  return stage;
}
