// Plays a bare figure that no recording covers, in the page's simulator.
import { Shapes } from "../js/shapes.js";
import { loadFonts } from "./fonts.js";
import { hex } from "./theme.js";

/**
 * @typedef {import("./engine.js").Look} Look
 * @typedef {import("./engine.js").Report & {beat?: number}} SimulatedReport
 * @typedef {object} SimulatedOptions
 * @property {import("./simulator.js").Simulator} simulator
 * @property {string} link
 * @property {Promise<{src?: string, blob?: Blob}>} file
 * @property {Look} look
 * @property {import("./engine.js").Resume | null} resume
 * @property {boolean} reduced motion
 */

const seekLine = (/** @type {{id?: string, beat?: number}} */ { id, beat = 0 }) =>
  id ? `seek stop=${id}` : `seek beat=${beat.toFixed(3)}`;

/** A recording has no beats, so the simulator takes over at the last stop reached. */
const resumeLine = (/** @type {SimulatedReport} */ { beat, stop }) =>
  seekLine(beat === undefined ? { id: stop } : { beat });

/** @param {Look} look */
function lookRequest({ width, height, theme, accent, text, ground }) {
  const colours = Object.entries({ accent, text, ground })
    .flatMap(([name, rgb]) => rgb ? [`${name}=${hex(rgb)}`] : []);
  return { size: { width, height }, lines: [`theme ${theme}`, ["colours", ...colours].join(" ")] };
}

export class Simulated {
  #shapes = new Shapes();
  svg = this.#shapes.svg;
  /** @type {import("./engine.js").Stop[]} */ #stops = [];
  #endless = false;
  /** Counts requests. A status from before the last one is out of date. */ #serial = 0;
  /** @type {Map<number, (refusal: string) => void>} by serial */ #attempts = new Map();
  #closed = false;

  /**
   * @param {import("./engine.js").Listener} listener
   * @param {SimulatedOptions} options
   */
  constructor(listener, { simulator, link, file, look, resume, reduced }) {
    const { port1, port2 } = new MessageChannel();
    this.listener = listener;
    this.simulator = simulator;
    this.port = port1;
    port1.onmessage = ({ data }) => this.#hear(data);
    simulator.join(this, port2, file).catch((error) => this.fail(error.message));
    loadFonts();
    const { size, lines } = lookRequest(look);
    if (resume) lines.push(...[resume.choice, ...resume.moves, resumeLine(resume.report)].filter(Boolean));
    this.#post({ open: { link, reduced }, size, lines });
  }

  /** @param {object} request */
  #post(request) { this.port.postMessage({ ...request, serial: ++this.#serial }); }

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
      this.#stops = message.status.stops;
      this.#endless = message.status.endless;
      this.#shapes.draw();
      this.listener.report(message.status);
    }
  }

  /** @param {string} text */
  fail(text) {
    if (!this.#closed) this.listener.fail(text);
  }

  /** @param {string[]} lines */
  run(...lines) { this.#post({ lines }); }

  /**
   * Runs commands of the reader, whose mistakes are no error of the page.
   * @param {string[]} lines
   * @returns {Promise<string>} why one was refused, or nothing
   */
  attempt(lines) {
    this.#post({ lines, attempt: true });
    return new Promise((resolve) => { this.#attempts.set(this.#serial, resolve); });
  }

  /** @param {Look} look */
  setLook(look) { this.#post(lookRequest(look)); }

  /** @param {boolean} fromStart */
  play(fromStart) {
    const end = this.#stops.at(-1);
    this.run(...fromStart && end && !this.#endless ? [seekLine(end)] : [], "play");
  }

  pause() { this.run("pause"); }

  next() { this.run("next"); }

  /** @param {number} position */
  seek(position) {
    const index = Math.floor(position);
    const [from, to] = this.#stops.slice(index, index + 2).map(({ beat = 0 }) => beat);
    this.run(seekLine(position === index ? this.#stops[index]
      : { beat: from + (position - index) * (to - from) }));
  }

  /**
   * @param {string} line
   * @param {boolean} toOutcome it then goes to the end of the range
   * @param {{stop: string, play: boolean}} [from] or to this stop, from which it may play on
   */
  choose(line, toOutcome, from) {
    const move = from?.stop ? seekLine({ id: from.stop }) : "end";
    this.run("pause", line, ...toOutcome ? [move] : [], ...from?.play ? ["play"] : []);
  }

  close() {
    this.#closed = true;
    this.#post({ close: true });
    this.simulator.leave(this);
  }
}
