// The door for what a reader's browser has kept from an earlier release: progress, bookmarks and
// drafts.
// web/embed/migrate.js is that for published figures, and book/migrate for all else.
import { currentLink, Link } from "./fragment.js";
import { load } from "./storage.js";

/** Progress was once a list of whole lessons. It stays stored, as a page knows only its scenes. */
const completedLessons = () => load("highwater.read");

/**
 * @param {string[]} scenes each as LESSON/SCENE
 * @returns {string[]} those whose lessons were completed
 */
export function completedScenes(scenes) {
  const completed = completedLessons();
  return scenes.filter((scene) => completed.includes(scene.split("/")[0]));
}

/**
 * The learner's place once had a lesson and a stop after its chapter.
 * @returns {string} the address of that stop, or empty if the lesson is completed or has gone
 */
export function unfinishedLesson() {
  const { root, lang, lessons = "" } = document.documentElement.dataset;
  const [route, lesson, at = ""] = load("highwater.place");
  if (!lessons.split(" ").includes(lesson) || completedLessons().includes(lesson)) return "";
  return String(new Link(`${root}${lang}/${lesson}/`).with({ route, at }));
}

/** The pages that have taken over sections of the front page, by the first word of an anchor. */
const movedSections = new Map([["terms", "glossary"], ["term", "glossary"], ["truth", "accuracy"],
  ["files", "accuracy"], ["authors", "authors"], ["builder", "authors"]]);

/** Leaves the front page if its address names such a section. */
export function followFormerAnchor() {
  const { root, lang } = document.documentElement.dataset;
  const link = currentLink();
  const page = movedSections.get(link.anchor.split("-")[0]);
  if (page) location.replace(String(link.on(`${root}${lang}/${page}/`)));
}

/**
 * Gives today's keys to the drafts that were written when some defaults were not Kafka's.
 * @param {string} keyPrefix today's
 * @param {(text: string) => string} migrateHistory writes those defaults into a text
 */
export function moveFormerDrafts(keyPrefix, migrateHistory) {
  const formerPrefix = "highwater.history-draft.";
  for (const key of Object.keys(localStorage).filter((key) => key.startsWith(formerPrefix))) {
    const [, time, text] = localStorage[key].match(/^(\d+) (.*)$/s) ?? [];
    try {
      if (text) localStorage.setItem(keyPrefix + key.slice(formerPrefix.length), `${time} ${migrateHistory(text)}`);
      localStorage.removeItem(key);
    } catch {
      // The storage is full, so the draft waits under its former key.
    }
  }
}

/**
 * A history's link of an earlier release has another first letter. Its title can be read all the same.
 * @param {string} packed
 * @param {string} mark today's first letter
 */
export const withTodaysMark = (packed, mark) => packed.replace(/^a/, mark);
