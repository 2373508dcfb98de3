// Takes a lesson file from the user, and keeps it for this tab so that it survives a reload.

/** @typedef {{name: string, bytes: Uint8Array}} LessonFile */
/**
 * A file whose secrets the simulator has removed. Only such a file may be stored.
 * @typedef {{name: string, cleanText: string}} CleanLesson
 */

const storageKey = "highwater.lesson-file";

// One byte more than lesson.BytesMax, so that the parser refuses an oversized file.
const readLimit = (1 << 18) + 1;

/**
 * @param {string} name
 * @param {Blob} blob
 * @returns {Promise<LessonFile>}
 */
export async function readLesson(name, blob) {
  return { name, bytes: new Uint8Array(await blob.slice(0, readLimit).arrayBuffer()) };
}

/** @param {(file: File, items: DataTransferItemList) => void} dropped */
export function onDrop(dropped) {
  addEventListener("dragover", (event) => {
    if (event.dataTransfer?.types.includes("Files")) event.preventDefault();
  }, true);
  addEventListener("drop", (event) => {
    const file = event.dataTransfer?.files[0];
    if (!file) return;
    event.preventDefault();
    dropped(file, event.dataTransfer.items);
  }, true);
}

/** @param {CleanLesson} file */
export function storeLesson({ name, cleanText }) {
  const bytes = new TextEncoder().encode(cleanText);
  try {
    sessionStorage.setItem(storageKey, JSON.stringify({ name, bytes: [...bytes] }));
  } catch {
    // Without storage, the page asks for the file again after a reload.
  }
}

/** @returns {LessonFile | null} */
export function storedLesson() {
  try {
    const file = JSON.parse(sessionStorage.getItem(storageKey) ?? "null");
    return file && { name: file.name, bytes: Uint8Array.from(file.bytes) };
  } catch {
    return null;
  }
}

/** The name under which typed or pasted lines are opened. */
export const typedName = "console";

/** @type {(text: string) => LessonFile} */
export const historyFile = (text) => ({ name: typedName, bytes: new TextEncoder().encode(text) });
