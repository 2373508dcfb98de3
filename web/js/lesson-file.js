// Opens lesson files in the player. The query of LANG/open/ says where the file comes from:
//   ?src=URL      this origin; a draft of `highwater serve` is polled for changes
//   ?from=parent  the embedding page, which posts it
//   ?from=tab     the user dropped or chose it
// A history needs none of them, because its link has its lines.
import { historyFile, onDrop, readLesson, storeLesson, storedLesson, typedName } from "./file-drop.js";
import { currentLink } from "./fragment.js";
import { reportFailure, requestFile } from "./frame.js";
import { showDraft, showOpened, showsHistory } from "./history.js";
import { historyID, useFilePage } from "./link.js";
import { program } from "./program.js";
import { t } from "./say.js";

/** @typedef {import("./file-drop.js").LessonFile} LessonFile */

const pollInterval = 200;
const data = document.documentElement.dataset;
const query = new URLSearchParams(data.draft ? { src: data.draft } : location.search);
const byID = (/** @type {string} */ id) => /** @type {HTMLElement} */ (document.getElementById(id));

/** @type {{file: LessonFile, search: string} | null} arrived before the simulator */
let pending = null;
let polling = false;

const linkedLesson = () => currentLink().get("lesson");

/** @type {Map<string, LessonFile>} by lesson id */
export const openedFiles = new Map();

/** Reports whether the page has no lesson to show yet. */
export const awaitingFile = () => "awaitingFile" in data;

/** Lets the user drop or choose a file. Call it before the engine's event guard. */
export function wireLessonFiles() {
  const input = /** @type {HTMLInputElement} */ (byID("file-input"));
  const take = (/** @type {File} */ file) => readLesson(file.name, file).then(openOwnLesson,
    (error) => showErrors(t("file-unreadable", { name: file.name, error: error.message })));
  onDrop(take);
  input.addEventListener("change", async () => {
    if (input.files?.length) await take(input.files[0]);
    input.value = ""; // so that the same file can be chosen again
  });
  document.addEventListener("click", ({ target }) => {
    if (target instanceof Element && target.closest("[data-choose-file]")) input.click();
  });
  byID("file-close").addEventListener("click", () => showErrors(""));
}

/**
 * Opens a file that exists only on the user's machine.
 * @param {LessonFile} file
 * @param {() => void} [then] is called once it is open or refused, but not if the user stops it
 */
export function openOwnLesson(file, then) {
  polling = false;
  open(file, "?from=tab", then);
}

/** Reports whether the page opens the history of its address, and no file. */
export const opensLinkedHistory = () =>
  !data.lesson && !query.has("src") && !query.has("from") && linkedLesson() === historyID;

/** @param {string} reason why the linked history cannot be read, or empty if it can */
export function showLinkRefusal(reason) {
  showErrors(reason);
  byID("lesson-file").hidden = !reason;
}

/** Fetches the file that the address names, if any. */
export async function loadLessonFile() {
  if (data.lesson && !data.draft || opensLinkedHistory()) return;
  if (!data.lesson) data.awaitingFile = "";
  const src = query.get("src");
  const stored = query.get("from") === "tab" && storedLesson();
  if (src) {
    await follow(src, null);
  } else if (query.get("from") === "parent") {
    const { name, file } = await requestFile();
    open(await readLesson(name, file), "?from=parent");
  } else if (stored) {
    openOwnLesson(stored);
  } else {
    showErrors("");
  }
}

/** @param {{lesson: string, alert: string}} status ends the wait if a link has brought a history */
export function noteLinkedHistory({ lesson, alert }) {
  if (!awaitingFile() || linkedLesson() !== historyID) return;
  const isOpen = lesson === historyID; // until then, the session has its first lesson
  if (isOpen) delete data.awaitingFile;
  if (isOpen || alert) showErrors(isOpen ? "" : alert);
}

/** Passes a waiting file to the simulator, which has just started. */
export function openPendingFile() {
  if (pending) open(pending.file, pending.search);
  pending = null;
}

/**
 * @param {string} src
 * @param {string | null} version the ETag of what is on screen; null on the first request
 */
async function follow(src, version) {
  try {
    const url = new URL(src, location.href);
    if (url.origin !== location.origin) throw new Error(t("file-other-origin"));
    const response = await fetch(url, { cache: "no-cache", credentials: "omit" });
    if (version === null) polling = response.headers.has("Highwater-Draft");
    if (!response.ok) throw new Error(polling ? await response.text() : `HTTP ${response.status}`);
    const name = decodeURIComponent(url.pathname.replace(/.*\//, ""));
    const file = await readLesson(name, await response.blob());
    const latest = response.headers.get("ETag") ?? "";
    if (version === null || polling && latest !== version) {
      open(file, `?src=${encodeURIComponent(src).replaceAll("%2F", "/")}`);
    }
    version = latest;
  } catch (error) {
    version = "";
    showErrors(t("file-unreadable", { name: src, error: /** @type {Error} */ (error).message }));
  }
  if (polling) setTimeout(follow, pollInterval, src, version);
}

/**
 * @param {LessonFile} file
 * @param {string} search the query that finds the file again
 * @param {() => void} [then]
 */
function open(file, search, then) {
  if (!program()) pending = { file, search };
  program()?.playAhead(file.name, file.bytes, () => {
    openPlayed(file, search);
    then?.();
  });
}

/** Gives the console a history to stand beside, if there is no earlier picture to keep. */
export function needHistory(search = "?from=tab") {
  if (showsHistory() && !awaitingFile()) return;
  delete data.awaitingFile; // or the address would be opened again
  openPlayed({ ...historyFile("cluster"), name: "empty" }, search);
}

/** @param {LessonFile} file @param {string} search */
function openPlayed(file, search) {
  const simulator = program();
  const { id, isHistory, errors, draft, cleanText } = simulator.openLesson(file.name, file.bytes);
  if (draft && (file.name === typedName || simulator.isHistory(draft.text))) {
    needHistory(search);
    showDraft(draft);
    return;
  }
  if (id) {
    // A history's address has the lines as they were, and the file may have changed since.
    if (awaitingFile() && isHistory && search !== "?from=tab") {
      history.replaceState(history.state, "", String(currentLink().without("history")));
    }
    if (awaitingFile() && linkedLesson() === id && file.name !== typedName) simulator.open(String(currentLink().on("")));
    delete data.awaitingFile;
    data.lesson = id;
    useFilePage(id, isHistory && search === "?from=tab" ? "" : search);
  }
  if (isHistory) {
    showOpened(file.name === typedName ? new TextDecoder().decode(file.bytes) : undefined);
  } else if (id) {
    openedFiles.set(id, file);
    if (search === "?from=tab") storeLesson({ name: file.name, cleanText });
  }
  showErrors(errors ?? "");
}

/** @param {string} errors one per line; none closes the panel, unless it must ask for a file */
function showErrors(errors) {
  const list = byID("file-errors");
  byID("lesson-file").hidden = !errors && !awaitingFile();
  if (list.textContent === errors) return;
  list.textContent = errors;
  if (errors && awaitingFile()) reportFailure(errors);
}
