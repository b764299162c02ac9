// The header's way to the reader's kept work, and the warning that stands while the browser refuses to keep some of it.
import { button, make, update } from "../base/dom.js";
import { hasVersions } from "./kept-work.js";
import { ofBrowser, ofTab, writes } from "./storage.js";

const WARNINGS = {
  full: "This browser's storage is full, so your latest work is not kept. Remove what you no longer need, or take it along with Share.",
  blocked: "This browser blocks storage, so your work and progress are lost when you leave or reload. Take your work along with Share.",
};

/** @param {() => unknown} open Shows the list of versions. */
export function workControls(open) {
  const opener = button("Your work", open, { class: "your-work" });
  const warning = make("div", { class: "unkept", role: "alert" });
  const show = () => {
    const refusal = ofBrowser.refusal ?? ofTab.refusal;
    opener.hidden = !hasVersions();
    warning.hidden = !refusal;
    update(warning, refusal, () => refusal && [WARNINGS[refusal], refusal === "full" && button("Make room…", open)]);
  };
  writes.add(show);
  addEventListener("beforeunload", event => ofBrowser.refusal && hasVersions() && event.preventDefault());
  show();
  return { opener, warning };
}
