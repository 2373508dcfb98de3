// Hands a file to the player from a page that has none. The file travels through the tab's storage,
// so the box's worker removes its secrets first.
import { askBox } from "./box-worker.js";
import { readLesson, storeLesson } from "./file-drop.js";

/** @typedef {import("./file-drop.js").CleanLesson} CleanLesson */

/** @param {CleanLesson | null} file without one, the player's page asks for a file */
export function goToPlayer(file) {
  const { root, lang } = document.documentElement.dataset;
  if (file) storeLesson(file);
  location.assign(`${root}${lang}/open/${file ? "?from=tab" : ""}`);
}

/**
 * @param {File} file
 * @returns {Promise<CleanLesson | null>} null if the player has to read the file itself
 */
async function cleanLesson(file) {
  const isLesson = /\.(lesson|txt)$|^[^.]+$/.test(file.name) && file.size > 0;
  if (!isLesson || !document.documentElement.dataset.box) return null;
  const { name, bytes } = await readLesson(file.name, file);
  const { cleanText } = await askBox({ verb: "clean", text: "", bytes });
  return cleanText ? { name, cleanText } : null;
}

/** @param {File} file */
export async function openInPlayer(file) {
  goToPlayer(await cleanLesson(file).catch(() => null));
}
