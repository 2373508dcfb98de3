// Keeps lists of words in the browser's storage.

/** What could not be stored lasts as long as the page. @type {Map<string, string>} */
const unsaved = new Map();

/** @param {string} key */
export function load(key) {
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
export function store(key, words) {
  const text = words.join(" ");
  if (text === load(key).join(" ")) return;
  try {
    localStorage.setItem(key, text);
    unsaved.delete(key);
  } catch {
    unsaved.set(key, text); // blocked or full
  }
}
