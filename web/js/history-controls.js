// What the reader can do with the lines of a history: edit, replace, run and stop them.
import { around, byID, text as setText } from "./dom.js";
import { recordedExamples } from "./example-recording.js";
import { historyFile } from "./file-drop.js";
import { currentLink } from "./fragment.js";
import { hasUnstoredDraft, leaveEntry } from "./history-drafts.js";
import { editor, followOtherTabs, isEdited, isRefused, keepEdits, keepPresses, otherDrafts, restoreLines,
  showDraft, showLines, unfold } from "./history.js";
import { needHistory, openOwnLesson } from "./lesson-file.js";
import { wireLineHelp } from "./line-help.js";
import { nameNow } from "./link.js";
import { keepPress, program, say } from "./program.js";
import { t } from "./say.js";
import { ownKeys } from "./share-parts.js";

/** Leaves the lines in the console, where they can be shortened. */
function stop() {
  const text = program()?.stopAhead();
  if (!text) return;
  needHistory();
  showDraft({ text, errors: [] });
  setText(byID("history-result"), t("history-stopped"));
  byID("history-run").focus();
}

/** @param {string} text @param {() => void} [then] */
function run(text, then) {
  if (!program()) return keepPress("run", () => run(editor.input.value, then));
  unfold(false);
  setText(byID("history-result"), "");
  openOwnLesson(historyFile(text), then);
}

/**
 * Runs an example or a draft in place of the editor's lines, to which Back returns.
 * @param {{text: string, id?: string} | undefined} other
 * @param {() => void} [then]
 */
function runOther(other, then) {
  if (!other) return;
  if (!program()) return keepPress("open", () => runOther(other, then));
  keepPresses();
  nameNow();
  leaveEntry();
  showLines(other.text, other.id);
  run(other.text, then);
}

/** Opens a scenario in place of the editor's lines. @param {string} line */
function openScenario(line) {
  keepPresses();
  nameNow();
  unfold(false);
  say(line);
}

/** Plays the lines as the reader has left them, and leaves the editor as it is. */
function playEdits() {
  if (!program()) return keepPress("play the edits", playEdits, null);
  if (isEdited() && !isRefused() && editor.input.value.trim()) openOwnLesson(historyFile(editor.input.value));
}

/** @param {FocusEvent} event */
function playOnLeaving({ relatedTarget }) {
  const staysAtLines = relatedTarget instanceof Element &&
    relatedTarget.closest("#history-words, #history-run, #history-errors, #history-examples, #history-wait");
  if (!staysAtLines && document.hasFocus()) playEdits();
}

/** Writes the offers of a button over their lines, as one change for Ctrl+Z. @param {Event} event */
function takeOffers(event) {
  const button = around(event, "[data-offers]");
  if (!button) return;
  /** @type {import("./history-notes.js").Note[]} */
  const notes = JSON.parse(button.dataset.offers ?? "");
  const lines = editor.input.value.split("\n");
  const end = (/** @type {typeof notes[0]} */ note) => note.line + (note.more ?? 0);
  const [first, last] = [notes[0].line, Math.max(...notes.map(end))];
  const before = lines.slice(0, first - 1).reduce((length, text) => length + text.length + 1, 0);
  const replaced = lines.slice(first - 1, last);
  const length = replaced.join("\n").length;
  for (const note of notes.toReversed()) replaced.splice(note.line - first, end(note) - note.line + 1, note.offer ?? "");
  unfold(true);
  editor.replace(before, before + length, replaced.join("\n"));
  keepEdits();
  run(editor.input.value, focusLines);
}

/** Gives the focus of a button that has gone to the lines, or to the button that unfolds them. */
function focusLines() {
  const toggle = byID("history-toggle");
  (toggle.offsetParent ? toggle : editor.input).focus({ preventScroll: true });
}

/**
 * The field of a lesson's console would join pasted lines. A history opens on a cluster of its own,
 * and other commands act on the present one, up to the first error.
 * @param {ClipboardEvent} event
 */
function openPasted(event) {
  const text = event.clipboardData?.getData("text") ?? "";
  if (program() ? program().commands(text).length < 2 : !text.trim().includes("\n")) return;
  event.preventDefault();
  runPasted(text);
}

/** @param {string} text */
function runPasted(text) {
  if (!program()) keepPress("", () => runPasted(text));
  else if (program().isHistory(text)) run(text);
  else program().commands(text).every((/** @type {string} */ command) => program().say(command));
}

export function wireHistory() {
  byID("history-editor").prepend(editor.node);
  ownKeys(editor.node);
  ownKeys(byID("history-wait"));
  byID("history-wait").addEventListener("cancel", stop);
  byID("history-stop").addEventListener("click", stop);
  editor.input.setAttribute("aria-describedby", "history-errors history-form");
  editor.input.addEventListener("input", (event) => {
    keepEdits();
    if (/** @type {InputEvent} */ (event).inputType === "insertLineBreak") playEdits();
  });
  editor.input.addEventListener("focus", () => {
    byID("history-editor").toggleAttribute("data-typing", true);
    say("pause"); // or else the clock would write too
  });
  editor.input.addEventListener("blur", playOnLeaving);
  for (const type of ["storage", "pageshow"]) addEventListener(type, followOtherTabs);
  addEventListener("beforeunload", (event) => {
    if (hasUnstoredDraft()) event.preventDefault(); // the browser asks before it leaves
  });
  wireLineHelp(editor, keepEdits);
  ownKeys(byID("history-words"));
  addEventListener("popstate", restoreLines);
  byID("history-editor").addEventListener("click", takeOffers);
  byID("history-back").addEventListener("click", () => runOther(otherDrafts()[0], focusLines));
  editor.input.addEventListener("keydown", (event) => {
    if (event.key === "Enter" && (event.ctrlKey || event.metaKey)) run(editor.input.value);
  });
  byID("history-run").addEventListener("click", () => run(editor.input.value));
  byID("history-toggle").addEventListener("click", () =>
    unfold(byID("history-toggle").getAttribute("aria-expanded") !== "true"));
  const examples = /** @type {HTMLSelectElement} */ (byID("history-examples"));
  examples.addEventListener("change", () => {
    const { value, dataset, index } = examples.selectedOptions[0];
    const [recorded] = value && !program() && recordedExamples[index - 1] || [];
    examples.value = "";
    if (dataset.draft) runOther(otherDrafts().find(({ id }) => id === dataset.draft));
    else if (dataset.line) openScenario(dataset.line);
    else if (recorded) location.hash = currentLink().without("history", "v", "at").with({ example: recorded }).fragment;
    else if (value) runOther({ text: value });
  });
  byID("line").addEventListener("paste", openPasted);
  byID("line").addEventListener("focus", () => byID("history-field").toggleAttribute("data-asked", true));
  byID("player").addEventListener("pointerdown", () => byID("history-field").removeAttribute("data-asked"));
}
