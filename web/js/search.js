// The questions of the front page's box. The index is downloaded when the box is first used.
import { byID, el } from "./dom.js";
import { keepResults } from "./kept-results.js";
import { noticeUpdate } from "./late-failure.js";
import { covers, lookUp } from "./search-index.js";

/** @typedef {{title: string, text: string, href: string}} Summary */
/**
 * @typedef {{index: import("./search-index.js").Index, summaries: Summary[], terms: Summary[],
 *   forms: (Summary & {pattern: string})[], signs: string, phrases: string[][],
 *   reportLengthMin: number, lookup: string}} SearchData
 */

/** A question with a value of one of Kafka's configs may be a complaint. */
const SETTING = /\b(acks|retries|[a-z]+(\.[a-z]+)+) ?= ?\S/;

/** @type {Promise<SearchData | null> | null} */
let download = null;

/**
 * @returns {Promise<SearchData | null>} null after a failure; the next call tries again
 */
export function loadIndex() {
  download ??= fetch(byID("search").dataset.index ?? "").then((response) => response.json()).catch(() => {
    download = null;
    noticeUpdate();
    return null;
  });
  return download;
}

/**
 * Returns the glossary entry whose name has the query and the least besides.
 * @param {string} query
 * @param {Summary[]} terms
 * @returns {Summary[]}
 */
function definitions(query, terms) {
  const wanted = query.toLowerCase();
  const byLength = (/** @type {Summary} */ a, /** @type {Summary} */ b) => a.title.length - b.title.length;
  return terms.filter(({ title }) => wanted.length > 1 && title.toLowerCase().includes(wanted))
    .sort(byLength).slice(0, 1);
}

/**
 * Tells whether a text is worth the download of the program that classifies it.
 * @param {string} text
 * @param {SearchData | null} data
 */
export function mayBeMore(text, data) {
  if (!data) return /[\n=:]/.test(text);
  if (text.includes("\n") || !lookUp(data.index, text)) return true;
  const hasSigns = new RegExp(data.signs).test(text.endsWith("?") ? text.replaceAll(/[=:\d]/g, " ") : text);
  return hasSigns || data.phrases.some((pieces) => pieces.every((piece) => text.includes(piece)));
}

/**
 * Tells whether a question goes to that program once it is entered. Until then it has its results.
 * @param {string} text
 * @param {SearchData | null} data
 */
export function mayBeComplaint(text, data) {
  return SETTING.test(text) || !!data && text.length >= data.reportLengthMin;
}

/**
 * Tells whether Enter can open the first result without asking that program.
 * @param {string} text
 * @param {SearchData | null} data
 */
export function isLookup(text, data) {
  return !text || !data || [data.lookup, ...data.forms.map(({ pattern }) => pattern)]
    .some((pattern) => new RegExp(pattern).test(text.toLowerCase()));
}

/** @param {Summary} summary without an address, a definition */
export function resultOf({ title, text, href }) {
  const words = [el("strong", {}, title), el("span", {}, text)];
  if (!href) return el("li", { class: "definition" }, words);
  const root = document.documentElement.dataset.root ?? "";
  return el("li", {}, el("a", { href: root + href }, words));
}

/**
 * Tells whether a complaint's words are on another subject. Without the index, they are not.
 * @param {string} query
 */
export async function isUncovered(query) {
  const data = await loadIndex();
  return !!data && !covers(data.index, query);
}

/**
 * @param {string} query
 * @param {boolean} isQuestion any other text empties the list
 * @param {SearchData | null} data
 * @returns {"" | "failed" | "long" | "nothing"} why a question has no results
 */
export function showResults(query, isQuestion, data) {
  const list = byID("results");
  list.replaceChildren();
  list.dataset.query = query;
  if (!query) keepResults([]);
  if (!isQuestion) return "";
  if (!data) return "failed";
  const found = lookUp(data.index, query);
  if (!found) return "long";
  const forms = data.forms.filter(({ pattern }) => new RegExp(pattern).test(query.toLowerCase()));
  const results = [...forms.slice(0, 1), ...found.map((place) => data.summaries[place])];
  const shown = [...definitions(query, data.terms), ...results];
  list.append(...shown.map(resultOf));
  keepResults(shown);
  return results.length ? "" : "nothing";
}
