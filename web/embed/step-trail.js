// What a reader has done in a figure's steps. It lets another engine go on from the same step, and
// keeps the figure that closing them brings back. It needs no DOM.

/** @typedef {import("./engine.js").Report} Report */

export const [openLine, closeLine] = ["steps on", "steps off"];

const lineTo = (/** @type {number} */ position) => `steps to=${position}`;

export class StepTrail {
  /** @type {Report | null} the figure under the steps, if the reader has opened them */ figure = null;
  /** @type {string[]} each link that was followed, after the way to its step */ #lines = [];
  /** They were opened by the question under the figure, so the way back leads there. */ beganInBranch = false;

  /**
   * @param {Report | null} before
   * @param {Report} now
   */
  hear(before, now) {
    if (!now.offer?.steps) {
      this.#lines = [];
      this.beganInBranch = false;
    }
    this.figure = now.offer?.steps?.closes ? this.figure ?? before : null;
  }

  /**
   * @param {number} position
   * @param {string} line
   */
  add(position, line) { this.#lines.push(lineTo(position), line); }

  /** @param {string[]} lines that lead from the start of the steps into a "What if" */
  beginInBranch(lines) {
    this.#lines = [lineTo(0), ...lines];
    this.beganInBranch = true;
  }

  /** @param {number} position */
  linesTo(position) { return [...this.#lines, lineTo(position)]; }
}
