// The text of "Make a figure": keeps it, plays it, and has the simulator write actions into it.
import { openOwnLesson } from "./lesson-file.js";
import { program, say } from "./program.js";
import { language, t } from "./say.js";

/**
 * The types of publish/figure.
 * @typedef {{line: number, message: string, warning: boolean}} Problem
 * @typedef {{id: string, preview: string, problems: Problem[],
 *   stops: {id: string, line: number, last: number}[], ends: {line: number, step: number}[]}} Draft
 * @typedef {{text: string, line: number, from: number, to: number}} Edit
 */

/** The id of every draft in the player: figure.PreviewID. */
export const previewID = "figure-draft";

const storageKey = "highwater.figure-text";

/**
 * Passes a request to cmd/wasm/editor_js.go, and throws its error.
 * @param {string} action
 * @param {Record<string, string>} fields
 * @returns {{draft: Draft, edit: Edit}}
 */
export function request(action, fields) {
  const reply = JSON.parse(program().edit({ action, endCaption: t("maker-end"), ...fields }));
  if (reply.error) throw new Error(reply.error);
  return reply;
}

/** @param {Draft} draft */
export const fileName = (draft) => `${draft.id || "my-figure"}.lesson`;

/**
 * Opens a text in the player, up to its first error. If nothing plays, the picture stays.
 * @param {string} text
 * @returns {Draft}
 */
export function play(text) {
  const { draft } = request("check", { text });
  if (draft.preview) {
    const lang = language();
    openOwnLesson({ name: fileName(draft), bytes: new TextEncoder().encode(draft.preview) });
    say(`lang ${lang}`);
    say("experiment on");
  }
  return draft;
}

/** Returns the text that was edited last in this tab, or else in this browser. */
export function storedText() {
  try {
    return sessionStorage.getItem(storageKey) ?? localStorage.getItem(storageKey) ?? "";
  } catch {
    return "";
  }
}

/** Stores nothing before the simulator, which removes secrets, has arrived. @param {string} typed */
export function storeText(typed) {
  if (!program()) return;
  const text = program().withoutSecrets(typed);
  try {
    sessionStorage.setItem(storageKey, text);
    localStorage.setItem(storageKey, text);
  } catch {
    // Without storage, the text lasts until the page is reloaded.
  }
}

/**
 * Returns a lesson as a block for `highwater article`.
 * @param {string} text
 */
export function fenced(text) {
  const longest = (text.match(/`+/g) ?? []).reduce((n, run) => Math.max(n, run.length), 2);
  const fence = "`".repeat(longest + 1);
  return `${fence}highwater\n${text.trim()}\n${fence}`;
}
