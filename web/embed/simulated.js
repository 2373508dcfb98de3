// Plays a bare figure that no recording covers, in the page's simulator.
import { Shapes } from "../js/shapes.js";
import { choiceLines, playLines, positionLine, returnLines, seekLine, slideLines, wayLines } from "./commands.js";
import { loadFonts } from "./fonts.js";
import { hex } from "./theme.js";

/**
 * @typedef {import("./engine.js").Look} Look
 * @typedef {import("./engine.js").Report & {beat?: number}} SimulatedReport
 * @typedef {object} SimulatedOptions
 * @property {import("./simulator.js").Simulator} simulator
 * @property {string} link
 * @property {Promise<{src?: string, blob?: Blob}>} file
 * @property {import("../js/figure-content.js").Needs} [needs]
 * @property {Look} look
 * @property {import("./engine.js").Resume | null} resume
 * @property {boolean} reduced motion
 */

/**
 * A recording has no beats, so the simulator takes over at the last stop reached. All of a machine's
 * state is in its link, which may be too long for a command.
 * @param {import("./engine.js").Resume & {report: SimulatedReport}} resume
 */
function resumeRequest({ choice, moves, steps, report: { beat, stop, link, offer } }) {
  if (offer?.machine) return { link, lines: ["pause", ...steps] };
  const seek = offer?.steps ? "" : seekLine(beat === undefined ? { id: stop } : { beat });
  return { lines: [choice, ...moves, seek, ...steps].filter(Boolean) };
}

/** @param {Look} look */
function lookRequest({ width, height, theme, accent, text, ground }) {
  const colours = Object.entries({ accent, text, ground })
    .flatMap(([name, rgb]) => rgb ? [`${name}=${hex(rgb)}`] : []);
  return { size: { width, height }, lines: [`theme ${theme}`, ["colours", ...colours].join(" ")] };
}

export class Simulated {
  #shapes = new Shapes();
  svg = this.#shapes.svg;
  /** @type {import("./commands.js").Range} */ #range = { stops: [] };
  /** Counts requests. A status from before the last one is out of date. */ #serial = 0;
  /** @type {Map<number, (refusal: string) => void>} by serial */ #attempts = new Map();
  /** The request of the last value of a drag, until its picture has come. */ #sliding = 0;
  /** @type {string[] | null} the commands of the value that waits for it */ #nextSlide = null;
  #closed = false;

  /**
   * @param {import("./engine.js").Listener} listener
   * @param {SimulatedOptions} options
   */
  constructor(listener, { simulator, link, file, needs, look, resume, reduced }) {
    const { port1, port2 } = new MessageChannel();
    this.listener = listener;
    this.simulator = simulator;
    this.port = port1;
    port1.onmessage = ({ data }) => this.#hear(data);
    simulator.join(this, port2, file).catch((error) => this.fail(error.message));
    loadFonts();
    this.#post({ open: { link, reduced }, needs });
    this.takeOver(listener, look, resume);
  }

  /**
   * @param {import("./engine.js").Listener} listener
   * @param {Look} look
   * @param {import("./engine.js").Resume | null} resume
   */
  takeOver(listener, look, resume) {
    const { size, lines } = lookRequest(look);
    this.listener = listener;
    const resumed = resume ? resumeRequest(resume) : { lines: [] };
    this.#post({ ...resumed, size, lines: [...resumed.lines, ...lines] });
  }

  /**
   * A value of a drag that still waits goes first, or it would undo what the reader did after it.
   * @param {object} request
   */
  #post(request) {
    if (this.#nextSlide) this.#slideOn();
    this.port.postMessage({ ...request, serial: ++this.#serial });
  }

  /** @param {Record<string, any>} message */
  #hear(message) {
    if (this.#closed) return;
    if (message.type === "changes") {
      this.#shapes.apply(JSON.parse(message.changes));
      requestAnimationFrame(() => this.#shapes.draw()); // it has little to do a second time
    } else if (message.type === "progress") {
      this.listener.progress(message.share);
    } else if (message.type === "attempted") {
      this.#attempts.get(message.serial)?.(message.refusal);
      this.#attempts.delete(message.serial);
    } else if (message.fatal) {
      this.fail(message.text);
    } else if (message.type === "error") {
      this.listener.emit(message);
    } else if (message.serial === this.#serial) {
      this.#range = message.status;
      this.#shapes.draw();
      this.listener.report(message.status);
    }
    if (message.type === "status" && this.#sliding && message.serial >= this.#sliding) this.#slideOn();
  }

  /** @param {string} text */
  fail(text) {
    if (!this.#closed) this.listener.fail(text);
  }

  simulatorDied() {
    if (!this.#closed) this.listener.simulatorDied();
  }

  /** @param {string[]} lines */
  run(...lines) { this.#post({ lines }); }

  /**
   * Runs commands of the reader, whose mistakes are no error of the page.
   * @param {string[]} lines
   * @param {string} [link] is opened first
   * @returns {Promise<string>} why one was refused, or nothing
   */
  attempt(lines, link) {
    this.#post({ link, lines, attempt: true });
    return new Promise((resolve) => { this.#attempts.set(this.#serial, resolve); });
  }

  /** @param {Look} look */
  setLook(look) { this.#post(lookRequest(look)); }

  /** @param {import("./engine.js").Play} how */
  play(how) { this.run(...playLines(this.#range, how)); }

  /** @param {import("./engine.js").Move} move */
  move({ line }) { this.#post({ lines: [line], attempt: true }); } // a request may just have arrived

  /** @param {Parameters<typeof slideLines>} slide */
  slide(...slide) { this.drag(slideLines(...slide)); }

  /**
   * Each value is a run, so those that the finger passes during one are left out.
   * @param {string[]} lines
   */
  drag(lines) {
    this.#nextSlide = lines;
    if (!this.#sliding) this.#slideOn();
  }

  #slideOn() {
    const lines = this.#nextSlide;
    this.#nextSlide = null;
    if (lines) this.run(...lines);
    this.#sliding = lines ? this.#serial : 0;
  }

  /** @param {string[]} lines */
  stepThrough(...lines) { this.run(...lines); }

  offerTries() { this.run("again offers"); }

  pause() { this.run("pause"); }

  next() { this.run("next"); }

  previous() { this.run("prev"); }

  /** @param {number} position */
  seek(position) { this.run(positionLine(this.#range, position)); }

  /** @param {Parameters<typeof choiceLines>} choice */
  choose(...choice) {
    this.#nextSlide = null;
    this.run(...choiceLines(...choice));
  }

  /** @param {import("./engine.js").Way} way */
  playInto(way) { this.run(...wayLines(way)); }

  /** @param {Parameters<typeof returnLines>} moment */
  returnTo(...moment) { this.run(...returnLines(...moment)); }

  close() {
    this.#closed = true;
    this.#post({ close: true });
    this.simulator.leave(this);
  }
}
