// Downloads the lessons and texts of a bare figure; see internal/publish/site/figure_content.go.
import { loadJSON, loadLessons } from "./load.js";

/**
 * @typedef {Awaited<ReturnType<typeof loadLessons>>} Content
 * @typedef {{lesson: string, language: string}} Needs the lesson is empty if the figure has its own file
 */

/** @type {Map<string, Promise<any>>} by address */
const requested = new Map();

/**
 * A download that has failed is tried again by the next figure.
 * @param {string} url
 * @param {(url: string) => Promise<any>} load
 */
function once(url, load) {
  const request = requested.get(url) ?? load(url).catch((error) => {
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
  if (!needs) return once(downloads.lessons, loadLessons);
  const url = downloads.texts[needs.language];
  const { texts, kept, files } = await once(url, loadLessons);
  const id = needs.lesson || Object.keys(files)[0]; // a session needs a lesson to start
  if (!Object.hasOwn(files, id)) return contentFor(downloads); // its error lists the other lessons
  return { texts, kept, lessons: [await once(new URL(files[id], url).href, loadJSON)] };
}
