// The back end of a project on the simulated machine. The lab that serves this page holds the run, so closing the page loses nothing.
import { Listeners } from "../base/listeners.js";
import { seconds } from "../base/words.js";
import { ask, executeInLab, Refusal, signIn } from "../live/connection.js";
import { PlayedBackend } from "../run/played-backend.js";

/** @typedef {import("../run/frames.js").ProjectStatus} Status */

const RETRY_MS = 2000;

/** @type {(route: string, request: object) => ReturnType<PlayedBackend["ask"]>} A refusal is thrown. */
async function post(route, request) {
  const answer = await (await ask(`api/${route}`, request)).json();
  if (answer.error) throw new Error(answer.error);
  return answer;
}

export class ProjectBackend extends PlayedBackend {
  /** @type {Status | undefined} */
  status;
  /** @type {Listeners<Status>} */
  statuses = new Listeners();
  canChangeLook = true;
  /** @type {PlayedBackend["actorsLook"]} */
  actorsLook = {};
  /** @type {Promise<unknown>} The last request. Each waits for the one before, so that the lab takes them in order. */
  #last = Promise.resolve();
  #waiting = 0;

  /** @type {PlayedBackend["ask"]} */
  ask(request) {
    const answer = this.#last.then(() => post("player", { ...request, actors: this.actorsLook }));
    this.busy.tell(++this.#waiting > 0);
    this.#last = answer.catch(() => {}).then(() => this.busy.tell(--this.#waiting > 0));
    return answer;
  }

  /** @param {import("../run/requests.js").ProjectRequest} request A refusal is thrown. */
  askProject(request) {
    return post("project", request);
  }

  /** @param {import("../run/requests.js").ProjectRequest} request What comes of it shows in the status. */
  async begin(request) {
    this.pause();
    this.notice.tell();
    await this.#last;
    await this.askProject(request).catch(error => this.notice.tell(error));
  }

  /** @type {PlayedBackend["execute"]} Waiting is no move of the run, so the lab's console takes it. */
  async *execute(call, signal) {
    const [, time] = /^(?:pbm\s+)?time\s+wait\s+(\S+)$/.exec(call.line.trim()) ?? [];
    yield* time ? executeInLab({ ...call, palette: "time", command: "wait", arguments: { time } }, signal) : super.execute(call, signal);
  }

  /** @type {PlayedBackend["searchRecord"]} */
  async searchRecord(words, show) {
    return (await this.ask({ do: "search", words, show }, 0)).lines;
  }

  /** @param {number} at */
  nameOf(at) {
    return at ? seconds(at) : "";
  }

  /** Follows the lab's status for as long as the page is open and has a session. */
  async follow() {
    let isCutOff = false;
    for (;;) {
      try {
        if (!this.status) await signIn();
        const status = await (await ask(`api/status?after=${this.status?.version ?? 0}`)).json();
        if (isCutOff) this.notice.tell();
        isCutOff = false;
        this.#take(status);
      } catch (error) {
        this.pause();
        this.notice.tell(error instanceof Refusal ? `${error.message} pbm live link prints a new link.` : error);
        if (error instanceof Refusal) return;
        isCutOff = true;
        await new Promise(resolve => setTimeout(resolve, RETRY_MS));
      }
    }
  }

  /** @param {Status} status */
  #take(status) {
    const { run = 0, moves } = this.status ?? {};
    this.status = status;
    this.statuses.tell(status);
    if (status.run !== run) this.#open();
    else if (run > 0 && status.moves !== moves) this.tryTo({ do: "stay" });
  }

  /** Another run has other actors and messages. A new one plays at once, unless it has nothing to do but wait for a request. */
  async #open() {
    this.pause();
    this.actorsLook &&= {};
    if (!await this.tryTo({ do: "open", saved: { setup: { name: "akka" } } })) return;
    const play = this.frame?.play;
    const isUntouched = play?.at === play?.length && !play?.saved.branches?.flat().some(move => move.includes(" "));
    this.notice.tell();
    if (isUntouched && !this.status?.news && (this.scenario?.load || this.status?.forms.length === 0)) this.playback.play();
  }
}
