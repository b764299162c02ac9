// Records a part of the page as a video, while the reader goes on with the run.
import { button, download, make, put } from "../base/dom.js";
import { paint } from "../base/pixels.js";
import { boxOf, pictureOf } from "../run/picture.js";

const MAX_SECONDS = 120;
const FRAMES_PER_SECOND = 25;
const BITS_PER_SECOND = 4e6;
/** Slides and messengers take the first most readily. */
const FORMATS = ["video/mp4;codecs=avc1", "video/webm;codecs=vp9", "video/webm"];

const formatOf = () => FORMATS.find(format => globalThis.MediaRecorder?.isTypeSupported(format));

export const canFilm = () => formatOf() !== undefined;

/**
 * It ends when the reader stops it or leaves, or at the limit.
 * @param {Element} part
 * @param {string} name Of the file, without its ending.
 */
export async function film(part, name) {
  const { width, height } = boxOf(part);
  const size = { width: 2 * Math.ceil(width / 2), height: 2 * Math.ceil(height / 2) }; // Encoders refuse odd sizes.
  const canvas = make("canvas", size);
  const mimeType = formatOf();
  await paint(pictureOf(part, size), canvas);
  const recorder = new MediaRecorder(canvas.captureStream(FRAMES_PER_SECOND), { mimeType, videoBitsPerSecond: BITS_PER_SECOND });
  const clock = make("span");
  const stopper = button(["● Stop recording ", clock], () => recorder.stop(), { class: "primary recording" });
  /** @type {Blob[]} */
  const pieces = [];
  recorder.ondataavailable = ({ data }) => pieces.push(data);
  recorder.onstop = () => download(`${name}.${mimeType?.includes("mp4") ? "mp4" : "webm"}`, new Blob(pieces));
  document.body.append(stopper);
  recorder.start();
  const began = performance.now();
  try {
    for (let seconds = 0; recorder.state === "recording" && part.checkVisibility() && seconds < MAX_SECONDS;) {
      put(clock, `${Math.floor(seconds)} s`);
      const due = new Promise(resume => setTimeout(resume, 1000 / FRAMES_PER_SECOND));
      await Promise.all([paint(pictureOf(part, size), canvas), due]);
      seconds = (performance.now() - began) / 1000;
    }
  } finally {
    stopper.remove();
    if (recorder.state === "recording") recorder.stop();
  }
}
