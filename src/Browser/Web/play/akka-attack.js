// What helps a reader to bring out the mistake of an example: its goal, its operations, a hint, and a run that does it.
import { button, make } from "../base/dom.js";
import { runOf } from "./akka-questions.js";
import { allTopics } from "./topics.js";

/**
 * @param {import("./types.js").Application} application
 * @param {import("../run/backend.js").Backend} backend
 * @param {(saved: import("./types.js").Saved) => unknown} run Opens a run of the code that is running.
 */
export function attackOf(application, backend, run) {
  const topic = allTopics().find(known => known.name === application.topic);
  const showMe = async () => run(await runOf({ ...application, script: application.attack }, "example"));
  const calls = (application.attack ?? []).flatMap(line => [...line.matchAll(/client call (\w+) --node (\w+)/g)]);

  /** @type {(name: string, node: string) => void} The call is answered only when time passes, so the page goes on to its first message. */
  function call(name, node) {
    backend.pause();
    const stopWatching = backend.frames.add(() => {
      stopWatching();
      backend.tryTo({ do: "next-message" });
    });
    backend.commands.run("client", "call", { name, node }).finally(stopWatching);
  }

  return [
    make("p", {}, application.summary),
    calls.map(([, name, node]) => button(`${name} on ${node}`, () => call(name, node))),
    button("Show me", showMe),
    make("details", {}, make("summary", {}, "Hint"), make("p", {}, application.hint)),
    topic && make("a", { href: `#lesson/${topic.lessons?.[0]}` }, `Learn ${topic.title}`),
  ];
}
