// The simulator's commands for what an engine is asked to do. It needs no DOM.

/** @typedef {{stops: import("./engine.js").Stop[], endless?: boolean}} Range */

export const seekLine = (/** @type {{id?: string, beat?: number}} */ { id, beat = 0 }) =>
  id ? `seek stop=${id}` : `seek beat=${beat.toFixed(3)}`;

/**
 * Played from its end, a figure starts again with a rest at its first stop.
 * @param {Range} range
 * @param {import("./engine.js").Play} how
 */
export function playLines({ stops, endless }, { fromStart, waits, leaves }) {
  const end = stops.at(-1);
  return [...fromStart && end && !endless ? [seekLine(end)] : [], ...leaves ? ["play"] : [],
    waits ? "play until=move" : "play"];
}

/**
 * @param {Range} range
 * @param {number} position
 */
export function positionLine({ stops }, position) {
  const index = Math.floor(position);
  const [from, to] = stops.slice(index, index + 2).map(({ beat = 0 }) => beat);
  return seekLine(position === index ? stops[index] : { beat: from + (position - index) * (to - from) });
}

/**
 * @param {string} line
 * @param {boolean} toOutcome it then goes to the end of the range
 * @param {import("./engine.js").From} [from] or to this stop
 */
export function choiceLines(line, toOutcome, from) {
  const move = from?.stop ? seekLine({ id: from.stop }) : "end";
  const play = from?.play ? playLines({ stops: [] }, from.play) : [];
  return ["pause", line, ...toOutcome ? [move] : [], ...play];
}

/**
 * @param {number} share of the handle's axis
 * @param {boolean} toOutcome
 */
export const slideLines = (share, toOutcome) =>
  choiceLines(`slide share=${share.toFixed(4)}`, toOutcome);

/** @param {import("./engine.js").Way} way */
export const wayLines = ({ choice, from, to }) =>
  ["pause", choice, from && seekLine({ id: from }), to && `play to=${to}`].filter(Boolean);

/**
 * @param {string} choice
 * @param {import("./engine.js").Report} report
 */
export const returnLines = (choice, report) =>
  ["pause", choice, positionLine(report, report.position)].filter(Boolean);
