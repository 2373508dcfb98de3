// The lines of the sandbox. Presses and the clock write them, and the reader may edit them.
import { byID, el, part, text as setText } from "./dom.js";
import { drafts, hasUnstoredDraft, heldID, hold, isOvertaken, noteOpened, release, saveDraft } from "./history-drafts.js";
import { followEdits, listNotes } from "./history-notes.js";
import { LineEditor } from "./line-editor.js";
import { showLineHelp } from "./line-help.js";
import { program } from "./program.js";
import { t } from "./say.js";

/**
 * @typedef {import("./history-drafts.js").Draft} Draft
 * @typedef {import("./history-notes.js").Note} Note
 * @typedef {import("./sandbox.js").Control} Control
 * @typedef {{text: string, opened?: string, remarks: string, credit: string, line: number, notes: Note[],
 *   examples: {title: string, text: string}[]}} History
 */

const draftTitleMax = 60;
/** An editor that is scrolled to within so many pixels of its end follows new lines. */
const endReach = 48;

export const editor = new LineEditor();
/** @type {History | undefined} the one in the picture */
let shown;
/** @type {{text: string, errors: Note[]}} the editor's text when it was last refused */
let refused = { text: "", errors: [] };
/** @type {Control[]} */
let scenarios = [];
/** Whether the reader has added to the lines in the picture, or changed them, since they were opened. */
let isChanged = false;

/** The simulator drops the spaces that end a line or the text, and the editor need not. */
const trimmed = (/** @type {string} */ text) => text.split("\n").map((line) => line.trimEnd()).join("\n").trimEnd();

const editorHas = (/** @type {string} */ text) => trimmed(editor.input.value) === trimmed(text);

export const isEdited = () => !shown || !editorHas(shown.text);

export const isRefused = () => refused.errors.length > 0 && editorHas(refused.text);

function draw() {
  const current = isEdited() ? 0 : shown?.line;
  const errors = followEdits(refused.errors, refused.text, editor.input.value);
  const notes = isEdited() ? [] : shown?.notes ?? [];
  const marks = new Map(notes.map((note) => [note.line, "noted"])).set(current ?? 0, "current");
  for (const note of notes.filter(({ skipped }) => skipped)) marks.set(note.line, "skipped");
  for (const error of errors) marks.set(error.line, "refused");
  program()?.noteEdits(!!shown && isEdited(), isRefused() ? errors : []);
  editor.draw((line) => marks.get(line) ?? "");
  byID("history-run").hidden = !isEdited();
  editor.input.setAttribute("aria-invalid", String(errors.length > 0));
  listNotes("history-errors", errors);
  byID("history-refused").hidden = errors.length === 0;
  listNotes("history-notes", notes);
  showLineHelp(editor);
  showChoices();
}

/** @returns {Draft[]} those that are not in the editor, each text once */
export function otherDrafts() {
  const own = trimmed(program()?.withoutSecrets(editor.input.value) ?? "");
  return drafts().filter((draft, i, all) =>
    trimmed(draft.text) !== own && all.findIndex(({ text }) => text === draft.text) === i);
}

/**
 * A draft's first line. If others begin with the same, the first line that none of them has in that place follows.
 * @param {{text: string, time?: Draft["time"]}} draft
 * @param {Draft[]} [all]
 */
function titleOf(draft, all = []) {
  const linesOf = (/** @type {{text: string}} */ { text }) => text.trim().split("\n").map((line) => line.replace(/^[# ]+/, ""));
  const short = (/** @type {string} */ line) =>
    [...line].slice(0, draftTitleMax).join("") + ([...line].length > draftTitleMax ? "…" : "");
  const lines = linesOf(draft);
  const alike = all.filter((other) => other !== draft).map(linesOf).filter((other) => short(other[0]) === short(lines[0]));
  if (!alike.length) return short(lines[0]);
  const own = lines.find((line, i) => line && alike.every((other) => short(other[i] ?? "") !== short(line)));
  return `${short(lines[0])} · ${own ? short(own) : new Date(draft.time ?? 0).toLocaleString(document.documentElement.lang)}`;
}

/** Lists the examples, the scenarios and the reader's drafts. */
function showChoices() {
  const examples = shown?.examples ?? [];
  const own = otherDrafts().map((draft, _, all) => ({ id: draft.id, title: titleOf(draft, all) }));
  const label = own.length > 0 ? t("history-examples-drafts") : t("history-examples");
  byID("history-examples").setAttribute("aria-label", label);
  part(byID("history-examples"), [examples, scenarios, own], () => [el("option", { value: "" }, label),
    examples.map(({ title, text }) => el("option", { value: text }, title)),
    scenarios.length > 0 && el("optgroup", { label: t("history-scenarios") },
      scenarios.map(({ label, line }) => el("option", { "data-line": line }, label))),
    own.length > 0 && el("optgroup", { label: t("history-drafts") },
      own.map(({ id, title }) => el("option", { "data-draft": id }, title)))]);
  byID("history-back").hidden = own.length === 0 || !!heldDraft();
  setText(byID("history-back"), t("history-back", { title: own[0]?.title }));
  byID("history-unstored").hidden = !hasUnstoredDraft();
}

const heldDraft = () => drafts().find(({ id }) => id === heldID(shown?.text ?? ""));

/** Saves the editor's lines as the reader's, unless there is nothing of theirs in them. */
export function keepEdits() {
  if (!shown) return;
  if (!program()) return draw(); // only the simulator can remove its secrets
  const isOwn = !editorHas("") && !shown.examples.some(({ text }) => editorHas(text));
  saveDraft(isOwn ? program().withoutSecrets(editor.input.value) : "", shown.text);
  setText(byID("history-result"), "");
  draw();
}

/** Puts back what the reader has typed before the simulator arrived. @param {string} text */
export function restoreEdits(text) {
  if (!editorHas(text)) editor.replace(0, editor.input.value.length, text);
  keepEdits();
}

/** Saves what presses have written, before other lines take its place. */
export function keepPresses() {
  if (isChanged) keepEdits();
}

/** Lists the drafts of other tabs, and saves the editor's lines anew if one has changed or deleted theirs. */
export function followOtherTabs() {
  if (!shown) return;
  if (isOvertaken(heldID(shown.text))) keepEdits();
  else showChoices();
}

/**
 * Puts other lines into the editor.
 * @param {string} text
 * @param {string} [id] of the draft that they are
 */
export function showLines(text, id) {
  if (id && shown) hold({ id, beside: shown.text });
  if (id) noteOpened(id);
  editor.open(text);
  editor.reveal(1);
  refused = { text, errors: [] };
  draw();
}

/** Gives the editor the draft that was left beside the picture, or else the picture's own lines. */
export function restoreLines() {
  if (!shown) return;
  const text = heldDraft()?.text ?? shown.text;
  noteOpened(heldID(shown.text));
  refused = { text, errors: [] };
  if (!editorHas(text)) editor.open(text);
  setText(byID("history-result"), isEdited() ? t("history-restored") : "");
  if (isEdited()) unfold(true);
  draw();
}

/** @param {string} remarks the comments after the title, which are what the author has to say */
function showRemarks(remarks) {
  byID("history-remarks").hidden = !remarks;
  setText(byID("history-remarks"), `${t("history-remarks")} ${remarks}`);
}

/** @param {boolean} isOpen on a narrow page, the lines are folded until they are asked for */
export function unfold(isOpen) {
  byID("history-toggle").setAttribute("aria-expanded", String(isOpen));
  byID("history").toggleAttribute("data-unfolded", isOpen);
}

/**
 * Writes into the editor what a press, the clock or Undo has done to its lines. Their draft follows.
 * @param {string} before
 * @param {string} now
 */
function followPicture(before, now) {
  const id = heldID(before);
  const { node, input } = editor;
  const showsEnd = node.scrollTop + node.clientHeight >= node.scrollHeight - endReach;
  editor.follow(now);
  refused = { text: now, errors: [] };
  if (!now.startsWith(before.replace(/\nclock \S+$/, ""))) {
    release(); // the draft keeps the lines that Undo, a rewind or a link has dropped
  } else if (id) {
    hold({ id, beside: now });
    saveDraft(now, now);
  }
  draw();
  if (showsEnd && document.activeElement !== input) editor.reveal(now.split("\n").length);
}

/** @param {{history?: History, sandbox?: {scenarios: Control[]}, canUndo: boolean, turn?: object}} status */
export function showHistory({ history, sandbox, canUndo, turn }) {
  const before = shown;
  shown = history;
  const readsLayouts = !!document.documentElement.dataset.exporter;
  scenarios = (sandbox?.scenarios ?? []).filter(({ id }) => readsLayouts || id !== "layout");
  isChanged = canUndo || isChanged && !!turn;
  document.documentElement.toggleAttribute("data-history", !!history);
  byID("history").hidden = !history;
  if (!history) return;
  setText(byID("history-credit"), history.credit);
  showRemarks(history.remarks);
  editor.input.setAttribute("aria-label", t("history-lines"));
  const goesOn = !!before && titleOf(before) === titleOf(history);
  if (history.text === before?.text) draw();
  else if (goesOn && editorHas(before.text)) followPicture(before.text, history.text);
  else if (goesOn && history.opened === before.opened) keepEditsBeside(before.text, history.text);
  else restoreLines();
  if (history.line !== before?.line && !isEdited()) editor.reveal(history.line);
}

/** Leaves the reader's edits in the editor while the picture goes on. @param {string} before @param {string} now */
function keepEditsBeside(before, now) {
  if (heldID(before)) hold({ id: heldID(before), beside: now });
  draw();
}

/**
 * Shows the lines that the simulator has just taken, without waiting for its next status.
 * @param {string} [typed] their text, if the reader has typed or pasted it
 */
export function showOpened(typed) {
  const status = JSON.parse(program().status());
  const { text } = status.history;
  const isNew = text !== shown?.text;
  const id = typed !== undefined && shown && editorHas(typed) && heldID(shown.text);
  if (id) {
    hold({ id, beside: text });
    if (!editorHas(text)) editor.replace(0, editor.input.value.length, text); // it has lost a post's marks
    saveDraft(editor.input.value, text);
  } else {
    release();
  }
  shown = undefined;
  showHistory(status);
  if (typed !== undefined && isNew) keepEdits();
}

/** @param {{text: string, errors: Note[]}} draft lines that were refused, so the picture stays */
export function showDraft(draft) {
  if (!editorHas(draft.text)) {
    release();
    editor.open(draft.text);
  }
  refused = draft;
  unfold(true);
  keepEdits();
  editor.reveal(draft.errors[0]?.line ?? 1);
  byID("history-errors").scrollIntoView({ block: "nearest" });
}

/** @param {string} progress of a long history that is being played; empty at its end */
export function showProgress(progress) {
  const dialog = /** @type {HTMLDialogElement} */ (byID("history-wait"));
  setText(byID("history-progress"), progress);
  if (!progress) dialog.close();
  else if (!dialog.open) dialog.showModal();
}

/** @returns {Promise<Event> | undefined} only while a long history is being played */
export function whenPlayed() {
  const dialog = byID("history-wait");
  return dialog.hasAttribute("open") ? new Promise((resolve) => dialog.addEventListener("close", resolve, { once: true })) : undefined;
}

export const showsHistory = () => !!shown;
