// Names a pressed key as the program's tables do. viz/paint/ebit/input.go has the same rule for the window.

/** @type {Record<string, string | undefined>} the signs that are shortcuts, by their keys on a US keyboard */
const signCodes = { "+": "Equal", "=": "Equal", "-": "Minus", "?": "Slash", "[": "BracketLeft", "]": "BracketRight" };

/**
 * A Latin letter names its key wherever the layout has it. A key without one, as in Russian, keeps
 * the name of its position on a US keyboard.
 * @param {KeyboardEvent} event
 */
export function codeOf({ key, code }) {
  if (/^[a-z]$/i.test(key)) return `Key${key.toUpperCase()}`;
  const isSignOnLetterKey = /^[!-~]$/.test(key) && code.startsWith("Key");
  return isSignOnLetterKey ? "Unidentified" : code;
}

/** A layout may have a sign on any key, with or without Shift. @param {KeyboardEvent} event */
export const chordOf = (event) => signCodes[event.key] ?? (event.shiftKey ? "Shift+" : "") + codeOf(event);
