// The verdict. It says "holds" only for what the lab has judged up to a moment ago.
import { $, button, make, openSheet, say, update } from "./dom.js";
import { lab } from "./lab.js";
import { confirmFreshStart } from "./menus.js";
import { openDiagram } from "./past.js";

const SIGNS = { holds: "✓", broken: "✗", notJudged: "?", idle: "–" };

export function showVerdict(isConnected) {
  const verdicts = (lab.scenario?.verdicts ?? []).map(verdict =>
    isConnected || verdict.standing !== "holds" ? verdict : { ...verdict, standing: "notJudged", sentence: "The page has lost the lab." });
  const those = standing => verdicts.filter(verdict => verdict.standing === standing);
  const standing = ["broken", "notJudged", "holds"].find(one => those(one).length) ?? "idle";
  const earliest = one => Math.min(...those(one).map(verdict => verdict.at)), count = those(standing).length;
  $("verdict").className = standing;
  say($("standing"), `${SIGNS[standing]} ${{
    broken: `${count === 1 ? `${those("broken")[0]?.name} is` : `${count} properties are`} broken`,
    notJudged: `${count === 1 ? `${those("notJudged")[0]?.name}: not` : "Not"} judged${earliest("notJudged") ? ` since ${lab.engine.when(earliest("notJudged"))}` : ""}`,
    holds: count === 1 ? "1 property holds" : `${count} properties hold`,
    idle: "Not judged",
  }[standing]}`);
  say($("judged"), standing === "broken" ? `at ${lab.engine.when(earliest("broken"))}`
    : standing === "holds" ? `judged up to ${lab.engine.when(earliest("holds"))}`
    : lab.scenario?.verdicts?.length === 0 && !lab.engine.isSimulated ? "This scenario has no properties that can be judged on a cluster." : "");

  const doubts = [...new Map(those("notJudged").map(verdict => [verdict.sentence, verdict.needsFreshStart]))];
  update($("findings"), [those("broken"), doubts], () => [
    those("broken").map(({ name, sentence }) => make("p", {},
      make("span", {}, make("b", {}, `${name}: `), sentence), button("Show that moment", () => openDiagram(name), { class: "primary" }))),
    doubts.map(([sentence, needsFreshStart]) => make("p", {}, sentence, needsFreshStart && button("Start afresh…", confirmFreshStart)))]);
  update($("properties"), [lab.scenario?.name, verdicts.map(verdict => verdict.standing)], () => verdicts.map(({ name, claim, standing: its }) =>
    button([make("b", {}, SIGNS[its]), ` ${name}`, (its === "idle" || its === "notJudged") && ": not judged"], explain, { class: its, title: claim })));
}

const explain = () => openSheet(`The properties of ${lab.scenario.name} at ${lab.engine.when(lab.frame.now)}`, lab.scenario.verdicts.map(verdict =>
  make("div", { class: "offer" }, make("b", {}, `${SIGNS[verdict.standing]} ${verdict.name}`), make("div", {}, verdict.claim, make("p", { class: "hint" }, verdict.sentence)))));
