// The panel with an algorithm's figures and rows of state.
import { part } from "../live/held.js";
import { showState } from "../live/state.js";
import { onFrame, session } from "./session.js";

const isWide = matchMedia("(min-width: 1200px)");
/** @type {boolean | undefined} */
let isWanted;

/** @param {boolean} isShown */
function show(isShown) {
  part("state").hidden = !isShown;
  part("open-figure").ariaCurrent = String(isShown);
  if (isShown && session.frame) showState();
}

/** @param {boolean | undefined} choice Without one, the run that opens next decides. */
export function showFigurePanel(choice) {
  isWanted = choice;
  show(Boolean(choice));
}

export const toggleFigurePanel = () => showFigurePanel(Boolean(part("state").hidden));

// An algorithm that lays out its stage shows its idea there. The others need their figures for that.
onFrame(({ about, scenarios: [{ stage, figures = [] }] }) => {
  const isNeeded = !stage || (stage.layout === "Automatic" && isWide.matches && Boolean(part("code").hidden));
  if (about) show(figures.length > 0 && (isWanted ?? isNeeded));
  else if (!part("state").hidden) showState();
});
