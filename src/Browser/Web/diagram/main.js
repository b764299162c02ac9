// A saved diagram: a page with its data in it.
import { make } from "../base/dom.js";
import { SpaceTimeDiagram } from "./diagram.js";

const data = document.getElementById("data")?.textContent;
if (data) {
  const diagram = new SpaceTimeDiagram(JSON.parse(data));
  const wanted = new URLSearchParams(location.hash.slice(1)).get("event");
  if (wanted !== null) diagram.chooseNumbered(Number(wanted));
  document.body.append(make("main", {}, diagram));
  // A frame leaves the keys to its report until it is clicked.
  if (window.parent === window) diagram.focus();
  Object.assign(window, { diagram });
}
