// What the box has found in the book, kept with the browser's history entry for Back and a reload.
// The reader's words are not kept, because no rule finds every secret in a sentence.

/** @typedef {import("./search.js").Summary} Summary */

/** @returns {Summary[]} the results that this entry has shown */
export const keptResults = () => history.state?.results ?? [];

/** @param {Summary[]} results */
export function keepResults(results) {
  // A browser limits how often an entry may be replaced, and this runs at each key press.
  if (JSON.stringify(results) === JSON.stringify(keptResults())) return;
  history.replaceState({ ...history.state, results }, "");
}
