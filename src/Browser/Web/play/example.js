// The moving example of the front page: a recording, which plays while it is in view.
import { calm, make } from "../base/dom.js";
import { stageOf } from "../run/cluster.js";
import { Recording } from "../run/recording.js";
import { readLink } from "./links.js";
import { openingOf } from "./site.js";

/** @type {(place: Element, name: string) => Promise<void>} */
async function playIn(place, name) {
  const { saved } = await readLink(name);
  const frames = saved ? await openingOf(saved) : [];
  const recording = new Recording(frames);
  place.appendChild(stageOf(recording)).inert = true;
  await recording.tryTo({ do: "go", to: calm.matches ? frames.length >> 1 : 0 });
  new IntersectionObserver(changes => {
    if (changes.at(-1)?.isIntersecting && !calm.matches) recording.playback.play();
    else recording.pause();
  }).observe(place);
}

/** @param {string} name Of a scenario. */
export function exampleOf(name) {
  const place = make("a", { class: "example", href: `#${name}`, title: "Open this run" });
  playIn(place, name).catch(console.debug);
  return place;
}
