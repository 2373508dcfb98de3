// A cue says what a figure shows while one paragraph is being read. publish/article writes
// its element, and reading.js tells when its paragraph is reached.
import { figuresAround } from "./aside.js";
import { figureByID } from "./basics.js";

/** @typedef {import("./element.js").Figure} Figure */

export const cueSelector = "[data-highwater-cue]";

/** @returns {Element} */
export const paragraphOf = (/** @type {Element} */ node) => node.closest("p, li") ?? node;

/** @returns {import("./engine.js").Cue} */
export const cueOf = (/** @type {HTMLElement} */ { dataset }) =>
  ({ stop: dataset.highwaterCue ?? "", from: dataset.from ?? "", choice: dataset.choice ?? "" });

/** The figure that a cue names, or else the nearest one above it. */
export function figureCuedBy(/** @type {HTMLElement} */ mark) {
  if (mark.dataset.figure) return figureByID(mark.dataset.figure);
  return figuresAround(mark).findLast((figure) =>
    mark.compareDocumentPosition(figure) & Node.DOCUMENT_POSITION_PRECEDING) ?? null;
}

/**
 * A link in a paragraph with a cue means that paragraph's value of the control. Tells whether it
 * stands in one.
 * @param {Element} link
 * @param {Figure} figure
 * @param {string} [stop] in place of the cue's own
 */
export function askCueAround(link, figure, stop) {
  const mark = paragraphOf(link).querySelector(cueSelector);
  if (!(mark instanceof HTMLElement) || figureCuedBy(mark) !== figure) return false;
  const cue = cueOf(mark);
  figure.view?.askCue(stop ? { ...cue, stop, from: "" } : cue);
  return true;
}

/** The paragraph whose cue a figure has last been given, if its reader has come to one. */
export function cuedParagraphOf(/** @type {HTMLElement} */ figure) {
  const marks = /** @type {HTMLElement[]} */ ([...document.querySelectorAll(`[data-cued] ${cueSelector}`)]);
  const mark = marks.find((other) => figureCuedBy(other) === figure);
  return mark && paragraphOf(mark);
}
