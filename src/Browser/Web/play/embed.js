// The page in somebody else's iframe. It shows one picture, and becomes the playground only when its reader asks.
// Its address is #figure/NAME, or #1/ and the packed picture with the playground's own address. Those are stored data.
import { button, make } from "../base/dom.js";
import { imageAddressOf } from "../base/svg.js";
import { messageOf } from "../base/words.js";
import { DAMAGED, inflate } from "./packing.js";

/** @returns {Promise<{image: string, title: string, opens: string}>} */
async function read() {
  const [kind, name = ""] = location.hash.slice(1).split("/");
  const isFigure = kind === "figure" && /^[\w.-]+$/.test(name);
  if (isFigure) return { image: `read/docs/figures/${name}.svg`, title: name, opens: `?embed#figure/${name}` };
  const { picture, title, fragment } = kind === "1" ? JSON.parse(await inflate(name)) ?? {} : {};
  if (![picture, title, fragment].every(text => typeof text === "string")) throw new Error(DAMAGED);
  return { image: picture && imageAddressOf(picture), title, opens: `?framed#${fragment}` };
}

read().then(({ image, title, opens }) => {
  const still = image ? make("img", { src: image, alt: title }) : make("p", {}, title);
  document.body.append(button([still, make("span", {}, "▶ Run it")], () => location.replace(`./${opens}`)));
}).catch(error => document.body.append(make("p", { role: "alert" }, messageOf(error))));
