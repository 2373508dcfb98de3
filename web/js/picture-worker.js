// Runs the simulator for all bare figures of a page, away from the page's thread. Each figure has a
// port and a session. This is the host that cmd/wasm/figures_js.go calls.
import { contentFor } from "./figure-content.js";
import { Link } from "./fragment.js";
import { checkWebAssembly, Failure, load, loadFonts } from "./load.js";
import { words } from "./words.js";

/**
 * @typedef {{program: string, size: number, loader: string, lessons: string, fonts: string[],
 *   texts: Record<string, string>}} Downloads
 * @typedef {import("./figure-content.js").Needs} Needs
 * @typedef {import("./file-drop.js").LessonFile | null} LessonFile
 * @typedef {import("../embed/engine.js").Report} Report
 * @typedef {import("../embed/engine.js").Stop} Stop
 * @typedef {Record<string, (...args: any[]) => any>} Program
 * @typedef {object} Request what a figure sends; web/embed/simulated.js
 * @property {boolean} [load] it has no figure, and only starts the download
 * @property {{link: string, reduced: boolean}} [open] comes first
 * @property {Needs} [needs] of either
 * @property {{width: number, height: number}} [size] a height of 0 follows the content
 * @property {string} [link] to a state that it had, which is opened before the lines
 * @property {string[]} [lines] commands
 * @property {boolean} [attempt] they and the link are the reader's, who is told how they went
 * @property {boolean} [close]
 * @property {number} serial
 */

const frameTime = 1000 / 60;
const statusTime = 100;
const studyPause = 400;
const marks = /[`*]/g;

/** @type {Promise<Program> | null} */
let started = null;
let isDead = false;

/** @type {Set<Session>} */
const sessions = new Set();
let timer = 0;

/** @type {Set<MessagePort>} those of the figures that wait for the download */
const waiting = new Set();

/**
 * @param {number} got
 * @param {number} size
 */
function tellProgress(got, size) {
  for (const port of waiting) port.postMessage({ type: "progress", share: got / size });
}

/**
 * @param {Downloads} downloads
 * @param {Needs} [needs] of the first figure
 * @returns {Promise<Program>}
 */
async function start(downloads, needs) {
  const [{ go, instance }, { texts }, fonts] = await Promise.all([
    load(downloads.program, downloads.loader, downloads.size, tellProgress, "low"), // behind the recordings
    contentFor(downloads, needs), loadFonts(downloads.fonts)]);
  postMessage("arrived");
  return new Promise((resolve) => {
    const connect = (/** @type {Program} */ program) => resolve(guarded(program, go));
    const host = { options: () => ({ figures: true }), texts: () => texts, connect,
      font: (/** @type {string} */ name) => fonts.get(name) };
    Object.assign(globalThis, { highwater: { host } });
    go.run(instance).finally(die);
  });
}

/** Ends the worker. The figures keep their readers' moves, and can ask for another. */
function die() {
  isDead = true;
  postMessage("died");
  close();
}

/**
 * A call that panics returns as if it had no result, and one that overflows the stack throws.
 * The program survives neither.
 * @param {Program} program
 * @param {{exited?: boolean}} go
 * @returns {Program}
 */
function guarded(program, go) {
  return Object.fromEntries(Object.entries(program).map(([name, call]) => [name, (...args) => {
    try {
      const result = call(...args);
      if (go.exited) throw new Failure("ended");
      return result;
    } catch (error) {
      die();
      throw error;
    }
  }]));
}

/**
 * Waits for the program, and for a figure's content.
 * @param {Downloads} downloads
 * @param {Needs} [needs]
 */
async function prepare(downloads, needs) {
  await checkWebAssembly();
  started ??= start(downloads, needs).catch((error) => {
    started = null; // the next figure tries the download again
    throw error;
  });
  return Promise.all([started, contentFor(downloads, needs)]);
}

/** A command does not wait for the next turn that is due. */
function wake() {
  clearTimeout(timer);
  timer = setTimeout(turn);
}

function turn() {
  const now = performance.now();
  const moving = [...sessions].filter((session) => session.turn(now));
  const studies = !moving.length && [...sessions].some((session) => session.study(now));
  timer = moving.length || studies ? setTimeout(turn, now + frameTime - performance.now()) : 0;
}

class Session {
  /** @type {Program} */ #program = {};
  #id = 0;
  #language = "en";
  #size = { width: 0, height: 0 };
  /** Where its link led, unless that is a stop. */ #openedBeat = -1;
  #serial = 0;
  /** When it last had a turn; 0 while it rests. */ #turnAt = 0;
  /** When it last sent its status; 0 if a command has changed that since. */ #reportedAt = 0;
  #stirred = false;
  /** The thresholds of its handle may not have been found yet. */ #studying = false;
  #hasPreparedSteps = false;
  /** When the reader last moved it. */ #servedAt = -Infinity;

  /**
   * @param {MessagePort} port
   * @param {Downloads} downloads
   * @param {LessonFile} file
   */
  constructor(port, downloads, file) {
    this.port = port;
    this.downloads = downloads;
    this.file = file;
    let queue = Promise.resolve();
    port.onmessage = ({ data }) => {
      queue = queue.then(() => this.#serve(data)).catch((error) => this.fail(error));
    };
  }

  /** @param {Request} request */
  async #serve({ load, open, needs, size, link, lines = [], attempt, close, serial }) {
    if (load) await prepare(this.downloads, needs);
    if (open) await this.#open(open.link, open.reduced, needs);
    if (!sessions.has(this)) return;
    if (close) return this.#close();
    let refusal = link ? this.#program.resume(this.#id, link) : "";
    if (refusal && !attempt) this.port.postMessage({ type: "error", text: refusal });
    for (const line of lines) {
      refusal = this.#program.say(this.#id, line);
      if (refusal && attempt) break;
      if (refusal) this.port.postMessage({ type: "error", text: `${line}: ${refusal}` });
    }
    this.#studying ||= !!attempt; // a try may have more to find out
    if (attempt) this.port.postMessage({ type: "attempted", serial, refusal });
    this.#size = size ?? this.#size;
    this.#serial = serial;
    this.#reportedAt = 0;
    this.#stirred = true;
    this.#servedAt = open ? -Infinity : performance.now();
    wake();
  }

  /**
   * The link is the author's, so any mistake in it is fatal.
   * @param {string} link
   * @param {boolean} reduced
   * @param {Needs} [needs]
   */
  async #open(link, reduced, needs) {
    const keys = new Link(link);
    this.#language = keys.get("lang") ?? "en";
    waiting.add(this.port);
    const [program, { lessons, texts }] =
      await prepare(this.downloads, needs).finally(() => waiting.delete(this.port));
    this.#program = program;
    const { id, error } = program.open({ link, reduced, lessons, texts, lang: this.#language,
      lesson: keys.get("lesson") ?? "", file: this.file });
    if (error) throw new Error(error);
    this.#id = id;
    sessions.add(this);
    const { beat, stops, endless, control } = this.#report();
    this.#openedBeat = endless || stops.some((stop) => stop.beat === beat) ? -1 : beat;
    this.#studying = !!control && !endless;
  }

  #close() {
    if (sessions.delete(this)) this.#program.close(this.#id);
    this.port.close();
  }

  /** @param {Error & {code?: string}} error */
  fail(error) {
    if (isDead) return; // the frame tells every figure at once
    const text = words[this.#language][`fail-${error.code}`] ?? error.message;
    this.port.postMessage({ type: "error", fatal: true, text });
    this.#close();
  }

  /**
   * Sends what has changed, and tells whether the figure still moves.
   * @param {number} now
   */
  turn(now) {
    if (!this.#stirred || !this.#size.width) return false;
    const { changes, height, idle } = this.#program.turn(this.#id,
      this.#turnAt && now - this.#turnAt, this.#size.width, this.#size.height);
    if (changes) this.port.postMessage({ type: "changes", changes });
    if (idle || !this.#reportedAt || now - this.#reportedAt >= statusTime) {
      const status = this.#report();
      this.port.postMessage({ type: "status", serial: this.#serial, status: { ...status, height } });
      this.#reportedAt = now;
    }
    this.#turnAt = idle ? 0 : now;
    this.#stirred = !idle;
    return !idle;
  }

  /**
   * Prepares the steps, or makes one run of the search for thresholds, and tells whether it has more to do.
   * Either would delay the next value under the reader's finger, so it waits for a pause.
   * @param {number} now
   */
  study(now) {
    const prepares = !this.#hasPreparedSteps && this.#size.width > 0;
    if (!this.#studying && !prepares) return false;
    if (now - this.#servedAt < studyPause) return true;
    if (prepares) {
      this.#program.prepareSteps(this.#id, this.#size.width);
      this.#hasPreparedSteps = true;
      return true;
    }
    this.#studying = this.#program.study(this.#id);
    this.#stirred = !this.#studying;
    return true;
  }

  #report() {
    const reached = 1e-3;
    /** @type {Omit<Report, "stops"> & {beat: number, stops: (Stop & {beat: number})[]}} */
    const report = JSON.parse(this.#program.report(this.#id));
    const { stops, beat } = report;
    // The link to an experiment can name a moment after the last stop.
    if (this.#openedBeat > (stops.at(-1)?.beat ?? -1) + reached) {
      stops.push({ id: "", title: "", beat: this.#openedBeat });
    }
    const i = Math.max(stops.findLastIndex((stop) => stop.beat <= beat + reached), 0);
    const way = stops[i + 1] ? (beat - stops[i].beat) / (stops[i + 1].beat - stops[i].beat) : 0;
    return { ...report, position: way > reached ? i + way : i,
      title: report.title.replace(marks, "") };
  }
}

addEventListener("message", ({ data, ports }) => new Session(ports[0], data.downloads, data.file));
