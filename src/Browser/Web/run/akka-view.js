// The view of a run that can also show an Akka cluster. A page that runs only algorithms need not download these parts.
import { AkkaCluster } from "./akka-cluster.js";
import { AkkaStory } from "./akka-story.js";
import { RunView } from "./view.js";

/** @param {import("./backend.js").Backend} backend */
export const viewWithAkka = backend => new RunView(backend, { cluster: new AkkaCluster(backend), story: new AkkaStory(backend) });
