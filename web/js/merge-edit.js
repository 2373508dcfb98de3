// Repeats an edit in a text that has gained or lost lines since the reader saw it.

/**
 * Lines that the edit has appended go to the end. No line that the reader did not see is removed.
 * @param {string} text
 * @param {string} seen what the reader has edited
 * @param {string} typed what has become of that
 */
export function withEdit(text, seen, typed) {
  const lines = text.trimEnd().split("\n"), before = seen.trimEnd().split("\n"), after = typed.trimEnd().split("\n");
  let start = 0, kept = 0, from = 0;
  while (start < before.length && before[start] === after[start]) start++;
  while (start + kept < Math.min(before.length, after.length) && before.at(-1 - kept) === after.at(-1 - kept)) kept++;
  const places = before.map((line) => {
    const place = lines.indexOf(line, from);
    from = Math.max(from, place + 1);
    return place;
  });
  const replaced = places.slice(start, before.length - kept);
  const at = places.slice(start).find((place) => place >= 0) ?? lines.length;
  return [...lines.slice(0, at), ...after.slice(start, after.length - kept),
    ...lines.filter((_, i) => i >= at && !replaced.includes(i))].join("\n") + typed.slice(typed.trimEnd().length);
}
