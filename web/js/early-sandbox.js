// What the sandbox shows while the simulator is on its way: an example plays from its recording, and
// any other history has its lines in the editor. Nothing is saved or linked meanwhile, because only
// the simulator can remove the passwords from a text. Presses, commands and edits wait in the one
// queue of program.js.
import { byID, el, text } from "./dom.js";
import { exampleOf, ExamplePlayer, loadExample } from "./example-recording.js";
import { currentLink } from "./fragment.js";
import { release, saveDraft } from "./history-drafts.js";
import { headingOf, unpack } from "./history-link.js";
import { editor, restoreEdits, showHistory, unfold, whenPlayed } from "./history.js";
import { showLinkRefusal } from "./lesson-file.js";
import { historyID } from "./link.js";
import { withEdit } from "./merge-edit.js";
import * as page from "./page.js";
import { forgetPresses, keepPress, onKeptPress, program, say } from "./program.js";
import { showSandbox } from "./sandbox.js";
import { t } from "./say.js";

const html = document.documentElement;

/** @type {ExamplePlayer | null} */
let example = null;
/** Counts the addresses, so that an earlier one's download is not shown. */
let visits = 0;
/** The address whose lines are in the editor. */
let shownAddress = "";
/** @type {Map<string, string>} the editor's text by address, where the reader has changed it */
const edits = new Map();
/** The editor's text as the reader saw it before the next edit in the queue. */
let seen = "";
/** @type {(() => void)[]} each finds what a press has hit, before any has changed the picture */
const aims = [];
/** The cluster goes on between two presses as long as the reader has waited, up to this many milliseconds. */
const pauseMax = 2000;
let lastPressAt = Number.MAX_SAFE_INTEGER;

/** @param {string} lines */
function showLinkedLines(lines) {
  const { title, remarks } = headingOf(lines);
  if (title) document.title = `${title} · Highwater`;
  text(byID("title"), title);
  showSandbox({ verdict: "", text: "", news: "", tone: "", offers: [], tools: [], bar: [], buttons: [], scenarios: [] });
  showHistory({ canUndo: false,
    history: { text: lines, remarks, credit: t("history-preview"), line: 0, notes: [], examples: [] } });
  unfold(true);
}

/** @param {Promise<boolean>} isSimulatorAtHand a recording would then only flash by */
async function showAddress(isSimulatorAtHand) {
  const link = currentLink(), visit = ++visits;
  if (program() || link.get("lesson") !== historyID) return;
  const named = exampleOf(link), packed = link.get("history");
  const recording = named && !await isSimulatorAtHand ? await loadExample(named.name) : null;
  const { lines, reason } = recording || packed === null ? { lines: "", reason: "" }
    : await unpack(packed).then((lines) => ({ lines, reason: "" }), (error) => ({ lines: "", reason: error.message }));
  if (visit !== visits || program()) return;
  example?.stop();
  example = null;
  if (html.dataset.early) forgetPresses(); // they were meant for the history before
  showHistory({ canUndo: false });
  showLinkRefusal(reason);
  delete html.dataset.early;
  if (recording) html.dataset.early = "example";
  else if (lines) html.dataset.early = "lines";
  if (recording) example = new ExamplePlayer(recording, !!named?.atEnd, page.showRecorded);
  else if (lines) showLinkedLines(lines);
  shownAddress = link.fragment;
  if (!edits.has(shownAddress)) return;
  seen = editor.input.value;
  restoreEdits(edits.get(shownAddress) ?? "");
  keepEdit();
}

/** Typing in one line is one edit. */
function keepEdit() {
  const typed = editor.input.value;
  edits.set(shownAddress, typed);
  keepPress(`edit ${editor.caretLine()}`, () => {
    restoreEdits(withEdit(editor.input.value, seen, typed));
    seen = typed;
  }, null);
}

/** @param {MouseEvent} event */
function keepPressInPicture(event) {
  if (!example || program()) return;
  const place = example.placeOf(event), mark = el("span", { class: "kept-press", "aria-hidden": "true" });
  const { left, top } = byID("stage").getBoundingClientRect();
  Object.assign(mark.style, { left: `${event.clientX - left}px`, top: `${event.clientY - top}px` });
  byID("stage").append(mark);
  let click = () => {};
  aims.push(() => { click = program().aimAt(...place); });
  const pause = Math.max(0, Math.min(event.timeStamp - lastPressAt, pauseMax));
  lastPressAt = event.timeStamp;
  keepPress("", () => {
    if (pause > 0) say(`do wait ${Math.ceil(pause)}ms`);
    click();
  }, mark);
}

/**
 * @param {Promise<boolean>} isSimulatorAtHand
 * @returns {Promise<void>} resolves when the first picture needs the network no more
 */
export function showSandboxEarly(isSimulatorAtHand) {
  html.dataset.awaitingFile = "";
  addEventListener("hashchange", () => showAddress(isSimulatorAtHand));
  byID("stage").addEventListener("click", keepPressInPicture);
  editor.input.addEventListener("beforeinput", () => {
    if (html.dataset.early && !edits.has(shownAddress)) seen = editor.input.value;
  });
  editor.input.addEventListener("input", () => html.dataset.early && keepEdit());
  addEventListener("beforeunload", (event) => edits.size > 0 && event.preventDefault()); // the browser asks first
  onKeptPress(() => example?.stop()); // the press belongs to the moment on screen
  return showAddress(isSimulatorAtHand);
}

/** Puts the caret back where it stood in the text as typed. @param {string} typed @param {number} caret */
function resumeTyping(typed, caret) {
  const { input } = editor;
  const place = input.value.startsWith(typed.slice(0, caret)) ? caret : input.value.length - typed.length + caret;
  unfold(true);
  input.focus();
  input.setSelectionRange(place, place);
}

/**
 * Call it before the simulator's first status is shown.
 * @returns {() => Promise<void>} brings the simulator to the moment of the recording, and does what the reader has done
 */
export function leaveEarlySandbox() {
  const edited = edits.get(shownAddress), left = [...edits.values()].filter((text) => text !== edited);
  const lines = example?.playsFromStart ? [`seek beat=${example.beat.toFixed(3)}`, "play"] : [];
  const isTyping = document.activeElement === editor.input, caret = editor.input.selectionEnd;
  if (html.dataset.early === "lines" && edited === undefined && !isTyping) unfold(false);
  if (edited !== undefined) editor.replace(0, edited.length, seen); // the queue has the edits
  example?.stop();
  example = null;
  edits.clear();
  delete html.dataset.early;
  return async () => {
    lines.forEach(say);
    for (const text of left) {
      release();
      saveDraft(program().withoutSecrets(text), "");
    }
    for (const aim of aims) aim();
    for (const action of forgetPresses()) {
      action();
      await whenPlayed();
      showHistory(JSON.parse(program().status())); // the next edit needs the lines that this has written
    }
    if (isTyping && edited !== undefined) resumeTyping(edited, caret);
  };
}
