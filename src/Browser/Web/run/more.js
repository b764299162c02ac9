// The one menu that holds all that a first screen does not need.
import { make } from "../base/dom.js";

/** @param {unknown[]} items A click on one of their buttons closes the menu. Their keys work while it is closed. */
export function moreMenu(...items) {
  const menu = make("div", { "popover": "", "role": "group", "aria-label": "More" }, items);
  const opener = make("button", { "type": "button", "aria-label": "More", "title": "More" }, "•••");
  opener.popoverTargetElement = menu;
  // The menu closes first, so that a dialog gives the focus back to the opener.
  menu.addEventListener("click", ({ target }) => {
    if (target instanceof HTMLButtonElement && menu.matches(":popover-open")) menu.hidePopover();
  }, { capture: true });
  return make("div", { class: "more" }, opener, menu);
}

/** @param {HTMLElement} control Whether it is in view, or would be if the menu were open. */
export const isWithinReach = control => Boolean(control.offsetParent) || (Boolean(control.closest(".more")?.checkVisibility()) && !control.closest("[hidden]"));
