// The learner's progress. It stays on this device. internal/course does the same for the desktop.

/**
 * @typedef {{lesson: string, route: string, stop: string}} Place without a lesson, the chapter's page
 */

const completedKey = "highwater.read"; // lessons, separated by spaces; only earlier releases wrote it
const scenesKey = "highwater.scenes"; // LESSON/SCENE of the figures seen in chapters, likewise
const placeKey = "highwater.place"; // route, lesson and stop, likewise
const levelPrefix = "highwater.level."; // and its lesson

/** What could not be stored lasts as long as the page. @type {Map<string, string>} */
const unsaved = new Map();

/** @param {string} key */
function load(key) {
  let text = unsaved.get(key);
  try {
    text ??= localStorage.getItem(key) ?? "";
  } catch {
    // Storage is blocked, as in a frame of an opaque origin.
  }
  return (text ?? "").split(/\s+/).filter(Boolean);
}

/**
 * @param {string} key
 * @param {string[]} words
 */
function store(key, words) {
  const text = words.join(" ");
  if (text === load(key).join(" ")) return;
  try {
    localStorage.setItem(key, text);
    unsaved.delete(key);
  } catch {
    unsaved.set(key, text); // blocked or full
  }
}

export const completed = () => load(completedKey);

/**
 * A scene counts as read if its figure or a predecessor was seen, or the lesson of either completed.
 * @param {string[]} scenes each as LESSON/SCENE, followed by its former names after commas
 */
export function readScenes(scenes) {
  const [seen, done] = [load(scenesKey), completed()];
  return scenes.filter((names) =>
    names.split(",").some((scene) => seen.includes(scene) || done.includes(scene.split("/")[0])));
}

/** @param {string} scene as LESSON/SCENE */
export const recordScene = (scene) => store(scenesKey, [...new Set([...load(scenesKey), scene])]);

/** @returns {Place} where the learner left off; check it against the routes before use */
export function lastPlace() {
  const [route = "", lesson = "", stop = ""] = load(placeKey);
  return { route, lesson, stop };
}

/** @param {Place} place */
export const leaveAt = ({ route, lesson, stop }) =>
  store(placeKey, [route, lesson, stop].filter(Boolean));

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
