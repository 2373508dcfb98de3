// Names a pressed key as the program's tables do. viz/ebit/input.go has the same rule for the window.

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
