// Where the book draws a lesson's stops. The table is Book.Drawn of book/lessonsearch.
import { language } from "./say.js";
import { sections } from "./sections.js";

/** @typedef {{lesson: string, variant?: string, stop?: string}} Place */

/** @param {string} page its address from the directory of a language */
export const addressOf = (page) => `${document.documentElement.dataset.root}${language()}/${page}`;

/**
 * @param {Place} place without a stop, the whole lesson
 * @returns {string | undefined} the page and anchor of the section that draws it
 */
export function sectionOf({ lesson, variant = "", stop = "" }) {
  const drawing = (/** @type {string} */ key) =>
    Object.entries(sections[language()]).find(([, keys]) => keys.includes(key))?.[0];
  return drawing(`${lesson}/${variant}/${stop}`) ?? drawing(`${lesson}//${stop}`);
}
