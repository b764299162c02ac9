// All that the views know of a run: its frames, what can happen next, and its commands.
// LabBackend is a running lab, EngineBackend the simulator or the checker, AkkaBackend Akka.Cluster in the browser,
// ShotBackend the pictures of a lesson, and Recording a list of frames.
import { Listeners } from "../base/listeners.js";
import { Commands } from "./commands.js";

/**
 * @typedef {import("./frames.js").Frame} Frame
 * @typedef {import("./frames.js").ScenarioFrame} ScenarioFrame
 * @typedef {import("./frames.js").TimeFrame} Time
 * @typedef {import("./frames.js").FlightFrame} Flight
 * @typedef {import("./frames.js").ToldTurn} Turn
 * @typedef {import("./frames.js").RowFrame} Row
 * @typedef {import("./requests.js").FrameRequest} Move Such as step, back, go `to` a moment, or take an offered `move`.
 * @typedef {import("./requests.js").ActorsLook} ActorsLook
 *
 * The console's protocol:
 * @typedef {string | {text: string, tone?: string}} Cell
 * @typedef {{line?: Cell | Cell[], table?: {title?: string, columns: {name: string}[], rows: Cell[][]}, data?: unknown,
 *   progress?: string, error?: string, exit?: number}} Output
 * @typedef {{name: string, description: string, kind: string, positional?: boolean, mandatory?: boolean, mayBeEmpty?: boolean,
 *   allowed?: string[], minimum?: number, maximum?: number, default?: string}} Parameter
 * @typedef {{name: string, description: string, example?: string, parameters: Parameter[]}} Command
 * @typedef {{name: string, commands: Command[]}} Palette
 * @typedef {{line: string, palette?: string, command?: string, arguments?: Record<string, unknown>}} Call A typed call has only its line.
 */

const unsupported = () => new Error("This run cannot do that.");

export class Backend {
  /** @type {Frame | undefined} The newest. */
  frame;
  /** @type {ScenarioFrame | undefined} The one in view. */
  scenario;
  /** @type {import("../stage/stage.js").Motion | undefined} Its messages and timers. */
  motion;
  /** @type {Palette[]} */
  palettes = [];
  /** A line that is worth trying first. */
  firstCommand = "";
  /** Whether real processes run, which do not wait for the reader. */
  isLive = false;
  /** False while the newest frame may be out of date. */
  isConnected = true;
  /** @type {ActorsLook | undefined} What the frames are to have of a program's actors; undefined for nothing. */
  actorsLook;
  /** Whether it has a record of messages, so that lookAtActors and searchRecord work. */
  canChangeLook = false;
  /** Whether that record has Akka's own messages too. */
  hasAkkasMessages = true;
  /** @type {Listeners<Frame>} */
  frames = new Listeners();
  /** @type {Listeners<{now: number, slow?: number}>} The same frame, at another time or speed. */
  ticks = new Listeners();
  /** @type {Commands} */
  commands = new Commands(this);

  /**
   * @param {Frame} frame
   * @param {ScenarioFrame | undefined} scenario
   * @param {Backend["motion"]} motion
   */
  publish(frame, scenario = frame.scenarios[0], motion = scenario?.time) {
    Object.assign(this, { frame, scenario, motion });
    this.frames.tell(frame);
  }

  /** @param {string} life */
  nodesThatAre(life) {
    return (this.frame?.nodes ?? []).filter(node => node.life === life).map(node => node.name);
  }

  /** @param {number} _at A time in the newest frame. */
  nameOf(_at) {
    return this.frame?.play?.name ?? "";
  }

  /** Holds the moment, so that it can be read. */
  pause() {}

  /** @param {Promise<unknown>} _answer Lets time pass while a command waits for it. A sheet hides the controls that would. */
  playUntil(_answer) {}

  /** @param {boolean} _isWanted A back end may leave out the figures while nobody looks at them. */
  wantFigures(_isWanted) {}

  /** @type {(move: Move, seconds?: number) => Promise<boolean>} Resolves to whether it worked, once its frame is out. */
  tryTo() {
    return Promise.resolve(false);
  }

  /** @param {ActorsLook | undefined} look Resolves once a frame has it. */
  async lookAtActors(look) {
    this.actorsLook = look;
    await this.tryTo({ do: "stay" });
  }

  /** @type {(words: string, show: import("./requests.js").Search["show"]) => Promise<import("./frames.js").RecordLine[]>} The newest first. */
  searchRecord() {
    return Promise.reject(unsupported());
  }

  /** @type {(call: Call, signal?: AbortSignal) => AsyncIterable<Output>} The last output has the exit code. */
  execute() {
    throw unsupported();
  }

  /** @type {(address: string) => Promise<import("./frames.js").ActorDetails>} */
  inspect() {
    return Promise.reject(unsupported());
  }

  /** @type {(upTo: {property?: string, at?: number}, signal: AbortSignal) => Promise<string>} A space-time diagram's data, as JSON. */
  diagram() {
    return Promise.reject(unsupported());
  }

  /** @returns {Promise<string>} The HTML of a saved diagram, without its data. */
  diagramPage() {
    return Promise.reject(unsupported());
  }
}
