// Decides when a screen reader is told what has come of the reader's action. A figure that plays by
// itself says nothing.

/** @typedef {import("./engine.js").Report} Report */

/** How long after a move a machine's counters are told, in milliseconds. */
const settlingTime = 2000;
/** A scene pauses for less than this on its way from a press to playing, or during a drag. */
const restTime = 300;

export class Announcer {
  /** An action has not been answered yet. */ #due = false;
  #actedAt = NaN;
  #machineLine = "";
  #timer = 0;

  /** @param {(text: string) => void} say */
  constructor(say) { this.say = say; }

  acted() {
    this.#due = true;
    this.#actedAt = performance.now();
  }

  /**
   * @param {Report} status
   * @param {string} line under the picture
   */
  hear({ playing, offer, control }, line) {
    const machine = offer?.machine;
    clearTimeout(this.#timer);
    if (machine) {
      const isNew = machine.line !== this.#machineLine;
      const settled = this.#due && (!playing || performance.now() - this.#actedAt >= settlingTime);
      this.#machineLine = machine.line;
      if (settled) this.#due = false;
      if (settled || isNew && this.#actedAt) this.say(isNew ? `${machine.line} ${machine.state}` : machine.state);
    } else if (this.#due && !playing) {
      const outcome = control?.positions[control.at]?.outcome;
      const moves = offer?.moves?.map(({ name }) => `${name}.`) ?? [];
      this.#timer = window.setTimeout(() => {
        this.#due = false;
        this.say([line, ...moves].join(" ") || (outcome ?? ""));
      }, restTime);
    }
  }
}
