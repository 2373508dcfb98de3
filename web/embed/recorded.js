// Plays a bare figure from its recording; publish/recording describes the format.
import { Link } from "../js/fragment.js";
import { Shapes } from "../js/shapes.js";
import { loadScript, word } from "./basics.js";
import { colourVariable, setColours } from "./colours.js";
import { loadFonts } from "./fonts.js";
import { migrateRecording } from "./migrate.js";
import { closeLine, openLine } from "./step-trail.js";

/**
 * @typedef {import("./engine.js").Look} Look
 * @typedef {import("./engine.js").Position & {file: string, isUnrecorded?: boolean}} RecordedPosition
 * @typedef {import("./engine.js").Try & {faultsAt: Record<string, import("./engine.js").Change[]>}} Panel
 * @typedef {object} Motion
 * @property {number} version
 * @property {number} rate
 * @property {string} lesson
 * @property {string} title
 * @property {string} still
 * @property {string} [tries] the file with the panels of "Try it yourself"
 * @property {Record<string, Panel>} [panels] alone, in that file
 * @property {string} [steps] the file with the take of "Step by step"
 * @property {number} [height] of such a take
 * @property {Record<string, string>} [attributes]
 * @property {{label: string, positions: RecordedPosition[], stills?: string,
 *   handle?: import("./engine.js").Handle, byMoves?: boolean}} [control]
 * @property {(import("./engine.js").Stop & {frame: number, rest: number})[]} stops
 * @property {{frame: number, stop: string, step: number, caption: string, link: string,
 *   offer?: import("./engine.js").Offer}[]} moments
 * @property {import("../js/shapes.js").Changes[]} frames
 * @property {Record<string, Take>} [takes] alone, in the file of a control's stills
 * @typedef {Motion & import("./colours.js").Palette} Take
 *
 * @typedef {object} Playing times are in seconds
 * @property {number} until a frame
 * @property {number} rest that is left before it moves
 * @property {number} time of the last turn
 * @property {number} reported when it last was
 * @property {number} [haste] is set on the way into a cue: how many times faster it moves, with no rests
 *
 * @typedef {object} RecordedOptions
 * @property {URL} url of the first take
 * @property {Look} look
 * @property {import("./engine.js").Resume | null} resume
 * @property {string} language
 * @property {() => boolean} reduced motion
 * @property {(stop: string) => number} readingTime of the stop's line, in seconds
 * @property {(attributes: Record<string, string>) => boolean} covers called before the first report
 */

// In seconds.
const [restLeast, turnMost, reportTime] = [0.7, 0.1, 0.1];
const cueMost = 2.5; // as in viz/app/player

/** The command of a row in the diagram of steps. */
const rowLine = /^steps to=(\d+)$/;

/** A download that failed may succeed later. */
class DownloadError extends Error {}

export class Recorded {
  #shapes = new Shapes((colour) => `var(${colourVariable(colour)})`);
  svg = this.#shapes.svg;
  /** @type {Map<string, Promise<Take>>} by file; the first take has no name */ #takes = new Map();
  /** @type {Take | null} */ #take = null;
  /** @type {Take["control"]} */ #control;
  /** The position of the parameter. */ #chosen = -1;
  /** The position whose take is on screen. */ #shown = -1;
  /** The playhead, in frames. */ #frame = 0;
  /** The last frame whose changes have been applied. */ #applied = -1;
  /** @type {Playing | null} */ #playing = null;
  /** The file with the motion that the take on screen lacks, if it lacks any. */ #motion = "";
  /** Counts the pauses and plays, so that one cancels a play that waits for its motion. */ #pauses = 0;
  /** @type {{take: Take, frame: number, motion: string} | null} what open steps cover */
  #covered = null;
  /** The reader has asked for the steps, and their take is on its way. */ awaitsSteps = false;
  /** Their take could not be downloaded just now. */ #lacksSteps = false;
  /** @type {Promise<unknown>} ends when the value that was last chosen is shown, or has failed */
  #arrival = Promise.resolve();
  /** @type {Take["panels"]} */ #panels;
  #closed = false;
  /** @type {import("./engine.js").Listener} */ listener;

  /**
   * @param {import("./engine.js").Listener} listener
   * @param {RecordedOptions} options
   */
  constructor(listener, options) {
    this.listener = listener;
    this.options = options;
    this.#guard(this.#open());
  }

  /** @param {Promise<unknown>} work */
  #guard(work) {
    return work.catch((error) =>
      this.#closed || this.listener.fail(error.message, error instanceof DownloadError));
  }

  /**
   * @param {string} file
   * @returns {Promise<Take>}
   */
  #load(file) {
    const { language, url: first } = this.options;
    const url = new URL(file, first).href;
    const take = this.#takes.get(file) ?? loadScript(url).then((script) => {
      const recording = Reflect.get(script ?? {}, "recording");
      const migrated = recording && migrateRecording(recording);
      if (migrated) return migrated;
      this.#takes.delete(file);
      if (recording) throw new Error(word(language, "newer-recording", { page: url }));
      throw new DownloadError(word(language, "no-page", { page: url }));
    });
    this.#takes.set(file, take);
    return take;
  }

  async #open() {
    const { resume, covers } = this.options;
    const [first] = await Promise.all([this.#load(""), loadFonts()]);
    if (this.#closed || !covers(first.attributes ?? {})) return;
    this.#control = first.control;
    const positions = first.control?.positions ?? [];
    const at = positions.findIndex((p) => resume?.choice ? p.line === resume.choice : !p.file && !p.isUnrecorded);
    const take = await this.#load(positions[at]?.file ?? "");
    const row = take.steps ? resume?.steps.at(-1)?.match(rowLine) : null;
    const steps = row && await this.#load(take.steps ?? "");
    if (this.#closed) return;
    this.#chosen = at;
    this.#use(take);
    const position = resume?.report.position ?? take.stops.findIndex(({ id }) => id === take.still);
    if (steps) this.#cover({ take, frame: this.#frameAt(position) }, steps);
    this.seek(row ? Number(row[1]) : position);
  }

  /** @param {Take} take */
  #use(take) {
    this.#take = take;
    this.#shown = this.#chosen;
    this.#applied = Infinity;
    setColours(this.svg, take, this.options.look);
  }

  get #stops() { return this.#take?.stops ?? []; }

  /** The index of the last stop reached. */
  get #stopIndex() { return this.#stops.findLastIndex(({ frame }) => frame <= this.#frame); }

  /** @param {Look} look */
  setLook(look) {
    this.options.look = look;
    if (!this.#take) return;
    setColours(this.svg, this.#take, look);
    this.#report();
  }

  /** The take of a value, without its motion if the recording has it so. */
  async #loadStills(/** @type {RecordedPosition} */ { file, line }) {
    const loaded = await this.#load(file && (this.#control?.stills ?? file));
    return loaded.takes?.[line] ?? loaded;
  }

  /** The take of the value that was chosen is on its way. */
  get awaitsValue() { return this.#chosen !== this.#shown; }

  /** Whether only the simulator can show the value that a command sets. */
  lacks(/** @type {string} */ line) { return !!this.#control?.positions.find((p) => p.line === line)?.isUnrecorded; }

  /** Whether the recording has what a command of the steps leads to. */
  hasStepsFor(/** @type {string} */ line) {
    if (line === openLine) return !this.#lacksSteps && (this.awaitsValue || !!this.#take?.steps);
    return line === closeLine || rowLine.test(line);
  }

  /** @param {string} line for which it has the steps */
  stepThrough(line) {
    const row = line.match(rowLine);
    if (row) this.seek(Number(row[1]));
    else if (line === closeLine) this.#closeSteps();
    else this.#guard(this.#openSteps());
  }

  /** If it cannot open those of the present value after all, the figure asks again, and may get the simulator. */
  async #openSteps() {
    this.awaitsSteps = true;
    await this.#arrival;
    const take = this.#take;
    const steps = take?.steps ? await this.#load(take.steps).catch(() => null) : null;
    const isWanted = this.awaitsSteps && !this.#closed;
    this.awaitsSteps = false;
    if (!isWanted || !take) return;
    if (!steps || take !== this.#take || this.awaitsValue) {
      this.#lacksSteps = !steps;
      this.listener.askStepsAgain?.();
      this.#lacksSteps = false;
      return;
    }
    this.#cover({ take, frame: this.#frame }, steps);
    this.seek(0);
  }

  /**
   * @param {{take: Take, frame: number}} figure
   * @param {Take} steps
   */
  #cover(figure, steps) {
    this.#covered = { ...figure, motion: this.#motion };
    this.#motion = "";
    this.#use(steps);
  }

  #closeSteps() {
    if (!this.#covered) return;
    const { take, frame, motion } = this.#covered;
    this.#covered = null;
    this.#motion = motion;
    this.#use(take);
    this.#frame = frame;
    this.pause();
  }

  async offerTries() {
    const { tries } = await this.#load("");
    this.#panels = tries ? (await this.#load(tries).catch(() => null))?.panels : undefined;
    if (this.#panels) this.#report();
    else if (!this.#closed) this.listener.askForOffers?.();
  }

  /** Loads the other values of the parameter, because the reader is about to move it. */
  prepare() {
    // A file that fails is reported when it is chosen.
    const positions = this.#control?.positions ?? [];
    return Promise.allSettled(positions.map((position) => this.#loadStills(position)));
  }

  /**
   * The figure stays at its stop, so that the reader sees the outcome change.
   * @param {string} line
   * @param {boolean} toOutcome it goes on to its still instead
   * @param {import("./engine.js").From} [from] or to this stop
   */
  choose(line, toOutcome, from) {
    this.#change(line, (take) => {
      const stays = !this.#playing && !toOutcome && this.#stops[Math.ceil(this.#position)].id;
      const kept = take.stops.some(({ id }) => id === stays);
      return kept && stays || from?.stop || take.still;
    }, () => from?.play && this.play(from.play));
  }

  /** @param {import("./engine.js").Move} move */
  move({ choice, grip }) {
    const { id } = this.#stops[this.#stopIndex];
    const playOn = () => {
      const decided = this.#stopIndex;
      if (grip) this.seek(decided + 1); // the reader has brought the object there
      const rest = grip ? this.options.readingTime(this.#stops[this.#stopIndex].id) : 0;
      this.#withMotion(() => this.#run(this.#nextWait(decided + 1), rest));
    };
    if (choice && this.#control) this.#change(choice, () => id, playOn);
    else playOn();
  }

  /** Loads the whole takes that cues will play. A file that fails is reported when it is played. */
  prepareCues(/** @type {string[]} */ choices) {
    const positions = this.#control?.positions.filter(({ line }) => choices.includes(line)) ?? [];
    return Promise.allSettled(positions.map(({ file }) => this.#load(file)));
  }

  /** @param {import("./engine.js").Way} way */
  playInto({ choice, from, to }) {
    const indexOf = (/** @type {string} */ stop) => this.#stops.findIndex(({ id }) => id === stop);
    this.#withWholeTake(choice, () => {
      const stop = [from, to].find((id) => id && indexOf(id) < 0);
      if (stop) {
        const stops = this.#stops.map(({ id }) => id).join(", ");
        this.listener.refuseChoice(word(this.options.language, "no-stop", { stop, stops }), choice);
        return this.pause();
      }
      if (from) this.#frame = this.#stops[indexOf(from)].frame;
      const until = to ? this.#stops[indexOf(to)].frame : this.#frame;
      const seconds = (until - this.#frame) / (this.#take?.rate ?? 1);
      this.#run(until, 0, Math.max(seconds / cueMost, 1));
    });
  }

  /**
   * @param {string} choice
   * @param {import("./engine.js").Report} report
   */
  returnTo(choice, { position }) { this.#withWholeTake(choice, () => this.seek(position)); }

  /**
   * Stands still until a value's take has arrived with its motion, and then goes on at the same
   * position in it. Whatever the engine is asked meanwhile takes over.
   * @param {string} choice or empty for the present value
   * @param {() => void} then
   */
  #withWholeTake(choice, then) {
    const positions = this.#control?.positions ?? [];
    const at = choice ? positions.findIndex(({ line }) => line === choice) : this.#chosen;
    const pauses = ++this.#pauses;
    const isStale = () => this.#closed || pauses !== this.#pauses || at !== this.#chosen;
    const stay = (/** @type {string} */ reason) => {
      this.#chosen = this.#shown;
      this.listener.refuseChoice(reason, positions[this.#shown]?.line ?? "");
      this.#report();
    };
    this.#playing = null;
    if (choice && at < 0) return stay(word(this.options.language, "no-value", { choice }));
    this.#chosen = at;
    this.#arrival = this.#guard(this.#load(positions[at]?.file ?? "").then((take) => {
      if (this.#closed || at !== this.#chosen || at === this.#shown && isStale()) return;
      const position = this.#position;
      this.#motion = "";
      if (take !== this.#take) this.#use(take);
      this.#frame = this.#frameAt(position);
      if (isStale()) this.pause();
      else then();
    }, (error) => isStale() || stay(error.message)));
  }

  /**
   * Shows another value's take, once it has arrived.
   * @param {string} line
   * @param {(take: Take) => string} stopIn names the stop at which to show it
   * @param {() => void} then
   */
  #change(line, stopIn, then) {
    const positions = this.#control?.positions ?? [];
    const at = this.#chosen = positions.findIndex((p) => p.line === line);
    this.#arrival = this.#guard(this.#loadStills(positions[at]).then((take) => {
      if (this.#closed || at !== this.#chosen) return;
      const stop = stopIn(take);
      this.#use(take);
      this.#motion = this.#control?.stills ? positions[at].file : "";
      this.seek(Math.max(take.stops.findIndex(({ id }) => id === stop), 0));
      then();
    }, (error) => {
      if (this.#closed || at !== this.#chosen) return;
      this.#chosen = this.#shown; // the slider goes back, and its next move tries again
      this.listener.refuseChoice(error.message, positions[this.#shown].line);
      this.#report();
    }));
  }

  get #position() {
    const index = this.#stopIndex;
    const [from, to] = this.#stops.slice(index, index + 2);
    return index + (to ? (this.#frame - from.frame) / (to.frame - from.frame) : 0);
  }

  /** @param {number} position */
  #frameAt(position) {
    const index = Math.min(Math.floor(position), this.#stops.length - 1);
    const [from, to = from] = this.#stops.slice(index, index + 2);
    return Math.round(from.frame + (position - index) * (to.frame - from.frame));
  }

  /** @param {number} position */
  seek(position) {
    this.#frame = this.#frameAt(position);
    this.pause();
  }

  /** Replaces the stills of a value with its whole take, if need be, and then plays. */
  #withMotion(/** @type {() => void} */ play) {
    if (!this.#motion) {
      play();
      return;
    }
    const pauses = this.#pauses;
    const cancelled = () => this.#closed || pauses !== this.#pauses || this.#chosen !== this.#shown;
    this.#guard(this.#load(this.#motion).then((take) => {
      if (cancelled()) return;
      const position = this.#position;
      this.#motion = "";
      this.#use(take);
      this.seek(position);
      play();
    }, (error) => {
      if (cancelled()) return;
      this.listener.refuseChoice(error.message, this.#control?.positions[this.#shown].line ?? "");
      this.#report(); // the next press tries again
    }));
  }

  /** @param {import("./engine.js").Play} how */
  play({ fromStart, waits, leaves }) {
    this.#withMotion(() => {
      const last = this.#stops[this.#stops.length - 1].frame;
      const again = fromStart || this.#frame >= last;
      if (again) this.#frame = 0;
      else if (leaves) this.#frame++;
      const rests = again && !this.#moment?.offer?.machine;
      this.#run(waits ? this.#nextWait(Math.ceil(this.#position)) : last, rests ? this.#restAt(0) : 0);
    });
  }

  /** The frame of the first decision from a stop on, or else the last. */
  #nextWait(/** @type {number} */ index) {
    return (this.#stops.slice(index).find(({ waits }) => waits) ?? this.#stops[this.#stops.length - 1]).frame;
  }

  next() {
    if (this.#playing) {
      const { until, haste } = this.#playing;
      if (haste) this.#frame = until;
      else this.#advance(Infinity);
      this.#run(until, this.#restAt(this.#stopIndex));
      return;
    }
    this.#withMotion(() => this.#run(this.#stops[this.#stopIndex + 1]?.frame ?? this.#frame, 0));
  }

  previous() {
    this.#playing = { until: this.#stops[this.#stopIndex - 1]?.frame ?? 0, rest: 0, time: NaN, reported: -Infinity };
    this.#requestTurn(this.#playing);
    this.#report();
  }

  pause() {
    this.#pauses++;
    this.#playing = null;
    this.#draw();
    this.#report();
  }

  close() {
    this.#closed = true;
    this.#playing = null;
  }

  /** In seconds. Unless the way has an action of its own, the line has already been shown there. */
  #restAt(/** @type {number} */ index) {
    const stop = this.#stops[index];
    const previous = this.#stops[index - 1] ?? stop;
    const rate = this.#take?.rate ?? 1;
    const isNew = stop.action && stop.action !== stop.title || this.options.reduced();
    const way = isNew ? 0 : (stop.frame - previous.frame) / rate;
    return Math.max(stop.rest / rate, restLeast, this.options.readingTime(stop.id) - way);
  }

  /**
   * @param {number} until a frame
   * @param {number} rest before it moves, in seconds
   * @param {number} [haste]
   */
  #run(until, rest, haste) {
    if (until <= this.#frame) {
      this.pause();
      return;
    }
    this.#pauses++;
    this.#playing = { until, rest, haste, time: NaN, reported: -Infinity };
    this.#requestTurn(this.#playing);
    this.#draw();
    this.#report();
  }

  /** @param {Playing} playing */
  #requestTurn(playing) {
    requestAnimationFrame((time) => playing === this.#playing && this.#turn(playing, time / 1000));
  }

  /**
   * @param {Playing} playing
   * @param {number} time
   */
  #turn(playing, time) {
    const elapsed = Math.min(time - playing.time || 0, turnMost);
    playing.time = time;
    playing.rest -= elapsed;
    const isReversed = playing.until < this.#frame;
    if (isReversed) this.#frame = Math.max(this.#frame - elapsed * (this.#take?.rate ?? 0), playing.until);
    const arrived = !isReversed && playing.rest <= 0 && this.#advance(elapsed * (playing.haste ?? 1));
    if (isReversed ? this.#frame <= playing.until : this.#frame >= playing.until) return this.pause();
    if (arrived && !playing.haste) playing.rest = this.#restAt(this.#stopIndex);
    this.#requestTurn(playing);
    this.#draw();
    if (arrived || playing.rest <= 0 && time - playing.reported >= reportTime) {
      playing.reported = time;
      this.#report();
    }
  }

  /** Tells whether it has reached a stop. With reduced motion a scene goes there at once. */
  #advance(/** @type {number} */ seconds) {
    const next = this.#stops[this.#stopIndex + 1]?.frame ?? this.#frame;
    const jumps = this.options.reduced() && !this.#moment?.offer?.machine;
    const frames = jumps ? Infinity : seconds * (this.#take?.rate ?? 0);
    this.#frame = Math.min(this.#frame + frames, next);
    return this.#frame === next;
  }

  #draw() {
    const frame = Math.floor(this.#frame);
    if (!this.#take || frame === this.#applied) return;
    if (frame < this.#applied) {
      this.#shapes.clear();
      this.#applied = -1;
    }
    try {
      while (this.#applied < frame) this.#shapes.apply(this.#take.frames[++this.#applied]);
      this.#shapes.draw();
    } catch (error) {
      this.listener.fail(`${this.options.url}: ${/** @type {Error} */ (error).message}`);
    }
  }

  get #moment() {
    const moments = this.#take?.moments;
    return moments?.findLast(({ frame }) => frame <= this.#frame) ?? moments?.[0];
  }

  #report() {
    if (!this.#take || !this.#moment || this.#closed) return;
    const { lesson, title, still, stops, height } = this.#take;
    const { stop, step, caption, link, offer } = this.#moment;
    const choice = this.#control?.positions[this.#chosen]?.line ?? "";
    const panel = this.#panels?.[choice];
    this.listener.report({ lesson, title, still, stops, stop, step, caption, offer, height,
      try: panel && { ...panel, faults: panel.faultsAt[stop] ?? [] },
      endless: !!offer?.machine,
      link: String(new Link(link).with({ theme: this.options.look.theme })),
      position: this.#position, playing: !!this.#playing,
      control: this.#covered ? undefined
        : this.#control && { ...this.#control, at: this.#chosen, choice, isAwaited: this.awaitsValue } });
  }
}
