// What a reader has done in a figure's steps. It lets another engine go on from the same step, and
// keeps the figure that closing them, or a try, brings back. It needs no DOM.

/** @typedef {import("./engine.js").Report} Report */

export const [openLine, closeLine] = ["steps on", "steps off"];

const lineTo = (/** @type {number} */ position) => `steps to=${position}`;

/** Whether a report is of something that the reader has opened over the figure itself. */
export const isCovered = (/** @type {Report | null} */ report) =>
  !!report?.offer?.steps?.closes || !!report?.try?.result;

export class StepTrail {
  /** @type {Report | null} the figure under the steps or the try */ figure = null;
  /** @type {string[]} each link that was followed, after the way to its step */ #lines = [];

  /**
   * @param {Report | null} before
   * @param {Report} now
   */
  hear(before, now) {
    if (!now.offer?.steps) this.#lines = [];
    this.figure = isCovered(now) ? this.figure ?? before : null;
  }

  /**
   * @param {number} position
   * @param {string} line
   */
  add(position, line) { this.#lines.push(lineTo(position), line); }

  /** @param {number} position */
  linesTo(position) { return [...this.#lines, lineTo(position)]; }
}
