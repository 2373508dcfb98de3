// Plays an example of the sandbox from its recording until the simulator has arrived, which then
// goes on from the same moment. publish/site/example_recordings.go describes the files.
import { byID } from "./dom.js";
import { loadJSON } from "./load.js";
import { Shapes } from "./shapes.js";
import { wanted } from "./system.js";

/**
 * @typedef {import("./fragment.js").Link} Link
 * @typedef {Record<string, any>} Status
 * @typedef {{shapes: import("./shapes.js").Changes, status?: Status}} Frame
 * @typedef {{rate: number, width: number, height: number, frames: Frame[]}} Recording
 */

const site = document.documentElement.dataset;

/** @type {[name: string, history: string][]} in the order of the sandbox's list */
export const recordedExamples = JSON.parse(site.examples || "[]");

/** A window below this height gets the low picture, in pixels. */
const lowBelow = 770;
/** A page that was hidden goes on where it was, and this is the most that one turn plays, in seconds. */
const turnMost = 0.1;

/**
 * The example that a link opens: at its start, or else at its end.
 * @param {Link} link
 * @returns {{name: string, atEnd: boolean} | null}
 */
export function exampleOf(link) {
  const isPlain = link.get("lesson") === "lines" && (link.get("lang") ?? site.lang) === site.lang &&
    !link.without("lesson", "example", "history", "v", "at", "lang", "theme", "motion", "back").size;
  const atEnd = link.has("history");
  const found = recordedExamples.find(([name, history], i) =>
    atEnd ? history === link.get("history") : link.has("example") ? name === link.get("example") : i === 0);
  return isPlain && found && link.get("at") === (atEnd ? "end" : null) ? { name: found[0], atEnd } : null;
}

/**
 * @param {string} name
 * @returns {Promise<Recording | null>} null if there is none for the reader's theme, or it did not come
 */
export async function loadExample(name) {
  const { theme, dark, contrast } = wanted();
  if (theme === "contrast" || theme === "auto" && contrast) return null;
  const stage = innerWidth < 700 ? "tall" : innerHeight < lowBelow ? "low" : "wide";
  const shade = theme === "dark" || theme === "auto" && dark ? "dark" : "light";
  return loadJSON(`${site.root}${site.lang}/sandbox/examples/${name}.${stage}.${shade}.json.gz?${site.build}`)
    .catch(() => null); // the simulator shows it, or says what is wrong with the network
}

export class ExamplePlayer {
  #shapes = new Shapes();
  #recording;
  #show;
  /** The playhead, in frames. */ #position = 0;
  /** The last frame whose changes have been applied. */ #applied = -1;
  /** The last frame that had a status. */ #told = 0;
  /** @type {Status} */ #status = {};
  #isPlaying = false;

  /**
   * @param {Recording} recording
   * @param {boolean} atEnd it does not play
   * @param {(status: Status) => void} show
   */
  constructor(recording, atEnd, show) {
    this.#recording = recording;
    this.#show = show;
    const { motion, reduced } = wanted();
    const plays = !atEnd && motion !== "none" && (motion === "full" || !reduced);
    /** Whether the simulator opens it at its start, and plays. */
    this.playsFromStart = this.#isPlaying = plays;
    this.#goTo(plays ? 0 : Infinity);
    this.#shapes.svg.setAttribute("preserveAspectRatio", "xMidYMax"); // its time bar stays beside the play button
    byID("poster").replaceChildren(this.#shapes.svg);
    requestAnimationFrame((time) => this.#turn(time, time));
  }

  get hasEnded() { return this.#applied === this.#recording.frames.length - 1; }

  /** The simulator's playhead at the frame on screen, between those of two statuses. */
  get beat() {
    const ahead = this.#recording.frames.slice(this.#told + 1);
    const next = ahead.findIndex(({ status }) => status), { beat } = this.#status;
    const nextBeat = ahead[next]?.status?.beat ?? beat;
    return beat + (nextBeat - beat) * (this.#applied - this.#told) / (next + 1 || 1);
  }

  stop() { this.#isPlaying = false; }

  /**
   * Where a pointer is in the recorded picture.
   * @param {MouseEvent} event
   * @returns {[x: number, y: number, width: number, height: number]}
   */
  placeOf({ clientX, clientY }) {
    const { x, y } = new DOMPoint(clientX, clientY).matrixTransform(this.#shapes.svg.getScreenCTM()?.inverse());
    return [x, y, this.#recording.width, this.#recording.height];
  }

  /**
   * @param {number} before the time of the last turn, in milliseconds
   * @param {number} now
   */
  #turn(before, now) {
    if (!this.#isPlaying || this.hasEnded) return;
    this.#goTo(this.#position + Math.min((now - before) / 1000, turnMost) * this.#recording.rate);
    requestAnimationFrame((time) => this.#turn(now, time));
  }

  /** @param {number} position in frames, never before the present one */
  #goTo(position) {
    const { frames } = this.#recording, before = this.#status;
    this.#position = Math.min(position, frames.length - 1);
    while (this.#applied < Math.floor(this.#position)) {
      const { shapes, status } = frames[++this.#applied];
      this.#shapes.apply(shapes);
      if (!status) continue;
      this.#status = { ...this.#status, ...status };
      this.#told = this.#applied;
    }
    this.#shapes.draw();
    if (this.#status !== before) this.#show(this.#status);
  }
}
