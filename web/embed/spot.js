// Where a reader has taken a figure, in words that fit every language, so that an address can hold it.

/**
 * @typedef {object} Spot
 * @property {string} stop at which the figure itself rests, or which it has last passed
 * @property {string} value the command of its control's value, or empty
 * @property {string} tried the command of the try on screen, or empty
 * @property {number} step of the steps on screen, or -1
 * @typedef {import("./rules.js").Rules} Rules
 */

/**
 * @param {Rules} rules
 * @returns {Spot | null} null until the figure has a picture
 */
export function spotOf(rules) {
  const { figureStatus: report, status } = rules;
  if (!report) return null;
  const control = report.control;
  return { stop: report.stops[Math.floor(report.position)]?.id ?? "", value: control?.choice ?? "",
    tried: status?.try?.result?.line ?? "", step: rules.showsSteps ? rules.shownStep : -1 };
}

/**
 * The presses that lead to a spot. It yields while the figure has yet to answer the last one.
 * @param {Rules} rules
 * @param {Spot} spot
 * @returns {Generator<void>}
 */
export function* wayTo(rules, { stop, value, tried, step }) {
  if (!rules.showsSteps) {
    const cue = { stop, from: stop, choice: value };
    const isListed = !value || rules.status?.control?.positions.some(({ line }) => line === value);
    rules.act(() => {}); // the figure is its reader's again, and no paragraph's
    if (isListed) rules.askCue(cue);
    else rules.simulate(["pause", value, `seek stop=${stop}`], () => { rules.choice = value; });
    while (!rules.restsAt(cue)) yield;
  }
  if (tried) {
    rules.tryChange(tried);
    while (!rules.hasTry) yield;
  }
  if (step < 0) return;
  if (!rules.showsSteps) rules.toggleSteps();
  while (!rules.showsSteps) yield;
  rules.scrub(Math.min(step / Math.max((rules.status?.stops.length ?? 1) - 1, 1), 1));
}
