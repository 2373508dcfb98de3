// Looks a query up in the lesson index. This is the counterpart of internal/lessonsearch/query.go,
// which documents the scoring; a browser test holds the two equal.

/** @typedef {{lesson: string, variant?: string, stop?: string}} Place */
/**
 * @typedef {object} Index
 * @property {Place[]} places
 * @property {Record<string, Record<string, number>>} words
 * @property {string[]} ignored
 */

const wordsMax = 50;
const resultsMax = 10;

/** @param {string} text */
const splitWords = (text) => text.replace(/\borg\.apache\.(?:[a-z]+\.)+/g, "").toLowerCase()
  .replace(/ё/g, "е").match(/[\p{L}\p{N}]+(?:[._][\p{L}\p{N}]+)*/gu) ?? [];

/**
 * @param {string} query
 * @param {string} word
 */
function similarity(query, word) {
  let shared = 0;
  while (shared < query.length && query[shared] === word[shared]) shared++;
  const ending = Math.max(query.length, word.length) - shared;
  if (ending === 0) return 4;
  if (shared >= 4 && ending <= Math.min(3, shared - 3)) return 3;
  return shared >= 3 && shared === query.length ? 2 : 0;
}

/**
 * Rates every place for one query word.
 * @param {Index} index
 * @param {string} query
 */
function scores(index, query) {
  const out = index.places.map(() => 0);
  for (const [word, weights] of Object.entries(index.words)) {
    const factor = similarity(query, word);
    if (!factor) continue;
    for (const [place, weight] of Object.entries(weights)) {
      out[Number(place)] = Math.max(out[Number(place)], factor * weight);
    }
  }
  return out;
}

/** @param {number[]} list */
const sum = (list) => list.reduce((total, n) => total + n, 0);

/**
 * @param {Index} index
 * @param {string} query
 * @returns {number[] | null} positions in index.places, best first; null if the query is too long
 */
export function lookUp(index, query) {
  const words = [...splitWords(query)];
  if (words.length > wordsMax) return null;
  const byWord = words.filter((w) => !index.ignored.includes(w)).map((w) => scores(index, w));
  const results = [...new Set(index.places.map((place) => place.lesson))].map((lesson) => {
    const places = index.places.flatMap((place, i) => place.lesson === lesson ? [i] : []);
    const totals = places.map((i) => sum(byWord.map((row) => row[i])));
    const found = byWord.filter((row) => places.some((i) => row[i] > 0)).length;
    const best = Math.max(...totals);
    const score = 2 * found < byWord.length ? 0 : found * (8 * best + sum(totals));
    return { place: places[totals.indexOf(best)], score };
  });
  return results.filter((result) => result.score > 0).sort((a, b) => b.score - a.score)
    .slice(0, resultsMax).map((result) => result.place);
}
