// Decides when a screen reader is told what has come of the reader's action. A figure that plays by
// itself says nothing.

/** @typedef {import("./engine.js").Report} Report */

/** A machine's counters are told so often after a move, and so many milliseconds apart at least. */
const countersTold = 3;
/** The line of one with cards changes for as long as it runs, so it too is told only so often. */
const linesTold = 8;
const settlingTime = 2000;
/** A scene pauses for less than this on its way from a press to playing, or during a drag. */
const restTime = 300;

export class Announcer {
  /** An action has not been answered yet. */ #due = false;
  /** When the reader last acted, or a machine was last told. */ #quietSince = NaN;
  #tellingsLeft = 0;
  #told = { line: "", state: "" };
  /** The index of the last stop reached. */ #stop = 0;
  #timer = 0;

  /** @param {(text: string) => void} say */
  constructor(say) { this.say = say; }

  acted() {
    this.#due = true;
    this.#quietSince = performance.now();
    this.#tellingsLeft = countersTold;
  }

  /**
   * @param {import("./engine.js").Machine} machine
   * @param {boolean} playing
   */
  #hearMachine({ line, state, game }, playing) {
    const isNew = line !== this.#told.line && (!game || countersTold - this.#tellingsLeft < linesTold);
    const settled = !playing || performance.now() - this.#quietSince >= settlingTime;
    if (!this.#quietSince) this.#told = { line, state };
    if (!this.#quietSince || !isNew && !(settled && this.#tellingsLeft > 0 && state !== this.#told.state)) return;
    this.#told = { line, state };
    this.#quietSince = performance.now();
    this.#tellingsLeft--;
    this.say(isNew ? `${line} ${state}` : state);
  }

  /**
   * @param {Report} status
   * @param {string} line under the picture
   */
  hear({ playing, offer, control, position }, line) {
    const arrived = Math.floor(position) > this.#stop;
    this.#stop = Math.floor(position);
    const machine = offer?.machine;
    clearTimeout(this.#timer);
    if (machine) {
      this.#hearMachine(machine, playing);
    } else if (this.#due && playing && arrived) {
      this.say(line);
    } else if (this.#due && !playing) {
      const outcome = control?.positions[control.at]?.outcome;
      const moves = offer?.moves?.map(({ name }) => `${name}.`) ?? [];
      this.#timer = window.setTimeout(() => {
        this.#due = false;
        this.say([line, offer?.facts, ...moves].filter(Boolean).join(" ") || (outcome ?? ""));
      }, restTime);
    }
  }
}
