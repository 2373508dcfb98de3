// The learner's progress. It stays on this device. book/course does the same for the desktop.
import { completedScenes } from "./migrate.js";
import { load, store } from "./storage.js";

const scenesKey = "highwater.scenes"; // LESSON/SCENE of the figures seen in chapters
const placeKey = "highwater.place"; // begins with the chapter in which the learner left off
const paragraphKey = "highwater.paragraph"; // a chapter, and the keys of the place in it
const levelPrefix = "highwater.level."; // and its lesson

/**
 * A scene counts as read if its figure or a predecessor was seen.
 * @param {string[]} scenes each as LESSON/SCENE, followed by its former names after commas
 */
export function readScenes(scenes) {
  const named = scenes.flatMap((names) => names.split(","));
  const seen = [...load(scenesKey), ...completedScenes(named)];
  return scenes.filter((names) => names.split(",").some((scene) => seen.includes(scene)));
}

/** @param {string} scene as LESSON/SCENE */
export const recordScene = (scene) => store(scenesKey, [...new Set([...load(scenesKey), scene])]);

/** @returns {string} where the learner left off; check it against the chapters before use */
export const lastChapter = () => load(placeKey)[0] ?? "";

/** @param {string} chapter */
export const leaveAt = (chapter) => store(placeKey, [chapter]);

/**
 * @param {string} chapter
 * @param {string} keys of the place in it, or empty if the learner has come to its end
 */
export function leaveAtPlace(chapter, keys) {
  leaveAt(chapter);
  store(paragraphKey, keys ? [chapter, keys] : []);
}

/** @returns {string} the keys of the place at which the learner left a chapter, if that was the last one */
export function placeLeftIn(/** @type {string} */ chapter) {
  const [last, keys = ""] = load(paragraphKey);
  return last === chapter && chapter === lastChapter() ? keys : "";
}

/**
 * @param {string} level
 * @returns {string} the keys of its link that hold the reader's progress
 */
export const savedLevel = (level) => load(levelPrefix + level).join("");

/**
 * @param {string} level
 * @param {string} keys
 */
export const keepLevel = (level, keys) => store(levelPrefix + level, [keys]);

/** A figure tells its page of a save. The event has the arguments of keepLevel, as storage may be blocked. */
export const levelEvent = "highwater-level";
