// Keeps the lines that the reader has written. A draft has its own key in the browser's storage, so
// that tabs do not overwrite each other's. An entry of the browser's history names the draft that
// is in its editor, which a reload and Back therefore find, and somebody's link does not. Two tabs
// can open one draft; it then belongs to the first that changes it, and the other begins a new one.

import { moveFormerDrafts } from "./migrate.js";
import { program } from "./program.js";

/**
 * @typedef {{id: string, text: string, time: number}} Draft
 * @typedef {{id: string, beside: string}} Held the draft in the editor, and the lines in the picture
 */

const keyPrefix = "highwater.draft.";
const draftsMax = 20;

/** @type {Map<string, Draft>} those that the storage has refused; they last as long as the page */
const unstored = new Map();

/** @type {Draft[] | undefined} what the storage has, until this tab or another changes it */
let stored;
for (const type of ["storage", "pageshow"]) {
  addEventListener(type, () => {
    stored = undefined;
  });
}

/** @returns {Draft[]} */
function readStorage() {
  try {
    if (program()) moveFormerDrafts(keyPrefix, program().migrateHistory);
    return Object.keys(localStorage).filter((key) => key.startsWith(keyPrefix)).flatMap((key) => {
      const [, time, text] = localStorage[key].match(/^(\d+) (.*)$/s) ?? [];
      return text ? [{ id: key.slice(keyPrefix.length), text, time: Number(time) }] : [];
    });
  } catch {
    return []; // there is no storage
  }
}

/** @returns {Draft[]} the latest first */
export function drafts() {
  stored ??= readStorage();
  return [...unstored.values(), ...stored.filter(({ id }) => !unstored.has(id))].sort((a, b) => b.time - a.time);
}

/** @type {Map<string, string | undefined>} by id, what was stored when this tab last opened or saved a draft */
const known = new Map();

/** Asks the storage itself, because the news of another tab's change comes later. @param {string} id */
function storedText(id) {
  stored = readStorage();
  return stored.find((draft) => draft.id === id)?.text;
}

/** Notes that the editor has taken a draft's present text. @param {string} id */
export function noteOpened(id) {
  known.set(id, storedText(id));
}

/** Reports whether another tab has changed or deleted a draft since then. @param {string} id */
export const isOvertaken = (id) => storedText(id) !== known.get(id);

/** @param {string} id */
function forget(id) {
  stored = undefined;
  unstored.delete(id);
  known.delete(id);
  try {
    localStorage.removeItem(keyPrefix + id);
  } catch {
    // There is no storage.
  }
}

/** @type {Held | undefined} stands in for the entry's, if the browser refuses to change that */
let refusedHold;
addEventListener("popstate", () => {
  refusedHold = undefined;
});

/** @type {Held} */
const nothingHeld = { id: "", beside: "" };

/** @returns {Held} */
const heldNow = () => refusedHold ?? history.state?.draft ?? nothingHeld;

/**
 * @param {string} beside the lines in the picture
 * @returns {string} the id of the draft that is in the editor beside them, if any
 */
export const heldID = (beside) => heldNow().beside === beside ? heldNow().id : "";

/** @param {Held} held */
export function hold(held) {
  if (heldNow().id === held.id && heldNow().beside === held.beside) return;
  try {
    history.replaceState({ ...history.state, draft: held }, "");
    refusedHold = undefined;
  } catch {
    refusedHold = held;
  }
}

/** Lets the editor take other lines without changing the draft that it held. */
export const release = () => hold(nothingHeld);

/** Begins a new entry of the browser's history, so that Back returns to what is in the editor. */
export function leaveEntry() {
  try {
    history.pushState(history.state, "");
  } catch {
    // The list of drafts still leads back.
  }
  release();
}

/**
 * Saves the editor's text in the draft that it holds, or else in a new one.
 * @param {string} text an empty one deletes the draft
 * @param {string} beside the lines in the picture
 */
export function saveDraft(text, beside) {
  const time = Date.now();
  const isForked = isOvertaken(heldID(beside));
  if (isForked) {
    unstored.delete(heldID(beside));
    release();
  }
  const id = heldID(beside) || `${time}-${Math.random().toString(36).slice(2)}`;
  if (!text) return forget(id);
  hold({ id, beside });
  stored = undefined;
  try {
    localStorage.setItem(keyPrefix + id, `${time} ${text}`);
    known.set(id, text);
    unstored.delete(id);
  } catch {
    unstored.set(id, { id, text, time });
  }
  // Tabs that save each other's deleted drafts again must come to rest, and a draft that was not
  // stored must not push out one that is.
  if (isForked || unstored.size > 0) return;
  for (const old of drafts().slice(draftsMax)) forget(old.id);
}

/** Reports whether a reload would lose a draft. */
export const hasUnstoredDraft = () => unstored.size > 0;
