// Downloads the lessons and texts of a bare figure or of the sandbox; see publish/site/figure_content.go.
import { loadJSON } from "./load.js";

/**
 * @typedef {{lessons: {Name: string, Text: string}[], texts: string, isPartial?: boolean}} Content
 * @typedef {{lesson: string, language: string}} Needs the lesson is empty if the figure has its own file
 */

/** @type {Map<string, Promise<any>>} by address */
const requested = new Map();

/**
 * A download that has failed is tried again by the next figure.
 * @param {string} url
 */
function once(url) {
  const request = requested.get(url) ?? loadJSON(url).catch((error) => {
    requested.delete(url);
    throw error;
  });
  requested.set(url, request);
  return request;
}

/**
 * @param {{lessons: string, texts: Record<string, string>}} downloads
 * @param {Needs} [needs] without them, it gets all lessons in both languages
 * @returns {Promise<Content>}
 */
export async function contentFor(downloads, needs) {
  if (!needs) return once(downloads.lessons);
  const url = downloads.texts[needs.language];
  const { texts, files } = await once(url);
  const id = needs.lesson || Object.keys(files)[0]; // a session needs a lesson to start
  if (!Object.hasOwn(files, id)) return contentFor(downloads); // its error lists the other lessons
  return { texts, lessons: [await once(new URL(files[id], url).href)], isPartial: true };
}
