// The page of a running lab.
import { make } from "../base/dom.js";
import { headerOf, listenToKeys, PageNotice } from "../run/page.js";
import { LabBackend } from "./lab-backend.js";
import { labViewOf } from "./lab-view.js";

const lab = new LabBackend();
const notice = new PageNotice();
const { view, bar } = labViewOf(lab);

document.body.append(headerOf(undefined, bar), notice, make("main", {}, view));
listenToKeys(key => {
  const node = lab.frame?.nodes[Number(key) - 1];
  return node ? view.querySelector(`.node[data-node="${CSS.escape(node.name)}"]`) : null;
});
// A link that is pasted into this tab changes only the fragment.
addEventListener("hashchange", () => location.reload());

notice.tell("Connecting to the lab…");
lab.frames.add(() => lab.isConnected && notice.tell());
lab.follow(reason => notice.tell(reason));
