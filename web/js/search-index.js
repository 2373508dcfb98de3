// Looks a query up in the lesson index. This is the counterpart of text/rank/query.go,
// which documents the scoring, and of lessonsearch's Search; a browser test holds them equal.

/** @typedef {{lesson: string, variant?: string, stop?: string}} Place */
/**
 * @typedef {object} Index
 * @property {Place[]} places
 * @property {number[]} owners
 * @property {Record<string, Record<string, number>>} lessons
 * @property {Record<string, Record<string, number>>} words
 * @property {Record<string, string>} synonyms
 * @property {string[]} ignored
 * @property {string[]} endings
 * @property {Record<string, string[]>} subjects
 */

const wordsMax = 50;
const resultsMax = 10;
const prefixMin = 3;
const stemMin = 4;
const weakestShare = 3;

/** @param {string} text */
const splitWords = (text) => text.replace(/\borg\.apache\.(?:[a-z]+\.)+/g, "").toLowerCase()
  .replace(/ё/g, "е").match(/[\p{L}\p{N}]+(?:[._][\p{L}\p{N}]+)*/gu) ?? [];

/** @param {string} word */
const isNumber = (word) => /^\d+$/.test(word);

/**
 * The scores of a term, by position in index.places.
 * @param {Index["words"]} table
 * @param {string} term
 * @returns {[number, number][]}
 */
const scoresOf = (table, term) => Object.entries(Object.hasOwn(table, term) ? table[term] : {})
  .map(([place, score]) => [Number(place), score]);

/**
 * @param {Index} index
 * @param {string} word
 * @returns {string}
 */
function stem(index, word) {
  const ending = index.endings.find((e) => word.endsWith(e) && word.length - e.length >= stemMin);
  return ending && !/[._]/.test(word) ? stem(index, word.slice(0, -ending.length)) : word;
}

/**
 * Returns the term under which a stem is indexed.
 * @param {Index} index
 * @param {string} stem
 */
const termOf = (index, stem) => Object.hasOwn(index.synonyms, stem) ? index.synonyms[stem] : stem;

/**
 * Returns the most often used term of the stems that begin with a prefix, or "".
 * @param {Index} index
 * @param {string} prefix
 */
function complete(index, prefix) {
  /** @param {string} term */
  const uses = (term) => Object.keys(index.words[term]).length;
  return [...Object.keys(index.words), ...Object.keys(index.synonyms)]
    .filter((stem) => prefix.length >= prefixMin && stem.startsWith(prefix) && !stem.includes(" "))
    .map((stem) => termOf(index, stem))
    .sort((a, b) => uses(b) - uses(a) || (a < b ? -1 : 1))[0] ?? "";
}

/**
 * @param {Index} index
 * @param {string[]} words
 */
function terms(index, words) {
  /** @param {string} word */
  const term = (word) => termOf(index, stem(index, word));
  /** @param {string} word */
  const known = (word) => Object.hasOwn(index.words, term(word));
  /** @param {string} word */
  const completed = (word) => complete(index, word) || term(word);
  return words.flatMap((word, i) => (known(word) ? [word] : word.split(/[._]/))
    .filter((part) => !index.ignored.includes(part))
    .map((part) =>
      known(part) || i < words.length - 1 || isNumber(part) ? term(part) : completed(part)));
}

/**
 * Tells whether a query is on the book's subject, as lessonsearch's Covers does.
 * @param {Index} index
 * @param {string} query
 */
export function covers(index, query) {
  const stems = terms(index, [...splitWords(query)]);
  const has = (/** @type {string} */ list) => stems.some((s) => index.subjects[list].includes(s));
  if (splitWords(query).some((word) => index.subjects.product.includes(word)) && !has("kafka")) return false;
  if (has("own") || has("trouble") && has("part") || stems.some((s) => /[._]/.test(s))) return true;
  if (has("foreign")) return false;
  const telling = stems.filter((s) => !isNumber(s) && !index.subjects.plain.includes(s));
  const known = telling.filter((s) => Object.hasOwn(index.words, s)).length;
  const unknown = telling.length - known;
  if (has("part")) return known >= unknown;
  return has("trouble") ? known > unknown : known >= 3 * unknown;
}

/**
 * @param {Index} index
 * @param {string} query
 * @returns {number[] | null} positions in index.places, best first; null if the query is too long
 */
export function lookUp(index, query) {
  if (splitWords(query).length > wordsMax) return null;
  if (!covers(index, query)) return [];
  const stems = terms(index, [...splitWords(query)]);
  const pairs = stems.slice(1).map((next, i) => `${stems[i]} ${next}`);
  const ofPlace = index.places.map(() => 0);
  /** @type {Map<number, number>} */
  const ofLesson = new Map();
  for (const term of new Set([...stems, ...pairs])) {
    for (const [place, score] of scoresOf(index.words, term)) ofPlace[place] += score;
    for (const [place, score] of scoresOf(index.lessons, term)) {
      ofLesson.set(place, (ofLesson.get(place) ?? 0) + score);
    }
  }
  const results = [...ofLesson].map(([lesson, score]) => {
    const places = index.owners.flatMap((owner, i) => owner === lesson ? [i] : []);
    const place = places.reduce((best, i) => ofPlace[i] > ofPlace[best] ? i : best);
    return { place, score: score + ofPlace[place] };
  }).sort((a, b) => b.score - a.score || a.place - b.place);
  return results.slice(0, resultsMax).filter(({ score }) => weakestShare * score >= results[0].score)
    .map(({ place }) => place);
}
