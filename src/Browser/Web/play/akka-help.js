// What the player of Akka.NET says about itself. A program without a cluster hears nothing of clusters.
import { openSheet } from "../base/dialogs.js";
import { make } from "../base/dom.js";

export const HELP_WITH_CLUSTER = [
  "Each disc is a node with its own actor system. Click a node to stop, pause or starve it. Drag a line between nodes to partition them.",
  "A crown marks a leader, and an arc the countdown of its resolver. The moving dots are heartbeats: a link reddens while they stay away. "
    + "Under a node are its singletons, which have a star, and its shards.",
  "Fields shows what each node believes. ✓ marks the members that have seen the newest gossip. "
    + "Phi rates the silence since the last heartbeat: past the mark on its bar, that member is unreachable.",
  "Akka waits a lot. “Next event” hurries through a wait. Drag the slider back and do something else: that begins a branch.",
];

export const HELP_WITHOUT_CLUSTER = [
  "Each box is a process of your program, with its first actors and their simple fields. Click it to see all actors, or to kill or pause it.",
  "The program's output is under the boxes. When it reads a line, you can type one there.",
  "Time is virtual. Drag the slider back and do something else: that begins a branch.",
];

/** @param {{akka: string, hasCluster: boolean}} run */
export function openDifferences({ akka, hasCluster }) {
  const differences = [
    `Time is virtual, and work takes none of it.${hasCluster ? " A node starts at once, and is never slow unless you starve it." : ""}`,
    "All code shares one thread, so a dispatcher has no threads of its own, and a blocking call such as Wait or ReadLine is compiled to "
      + "an await. Each process has its own static fields, environment and files.",
    hasCluster
      ? "Packets go through memory in about a millisecond, with no TCP, TLS or DNS. A partition drops them, as the lab does on processes."
      : "The program has no network. Akka's remoting goes through memory.",
    "A journal on a database is replaced by one in the page's memory. The page says so whenever the lab replaces something.",
  ];
  const real = `This page runs the program from its Main, on the published assemblies of ${akka}. Three hooks in Akka supply the `
    + "settings of an actor system, hand that system to the page, and put each dispatcher on the page's thread. Akka's logic is unchanged.";
  openSheet("What is real here?", make("p", {}, real),
    make("h3", {}, "What differs from processes"), differences.map(text => make("p", {}, text)),
    make("p", {}, "Download, under Code, gives the same files, and the commands that run them on your machine."));
}
