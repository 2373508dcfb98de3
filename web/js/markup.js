// Reads the `code` and *emphasis* of a text, by the same rule as text/markup.

/** @typedef {{text: string, code: boolean, emphasis: boolean}} Piece */

const escaped = "\\\\[`*]";
const code = "`[^`]+`";
const opening = "(?<=^|[\\s([«“\"'—–])\\*(?=[\\p{L}\\p{Nd}(«“\"`])";
const other = `(?!${escaped}|${code})[^*]`;
const emphasised = `${opening}(?:${escaped}|${code}|${other})+(?<!\\s)\\*(?![\\p{L}\\p{Nd}])`;
const signs = new RegExp(`(${escaped}|${code}|${emphasised})`, "u");

/**
 * @param {string} source
 * @returns {Piece[]}
 */
export function pieces(source, emphasis = false) {
  return source.split(signs).flatMap((text, i) => {
    if (i % 2 === 0) return text ? [{ text, code: false, emphasis }] : [];
    if (text[0] === "\\") return [{ text: text[1], code: false, emphasis }];
    const inner = text.slice(1, -1);
    return text[0] === "*" ? pieces(inner, true) : [{ text: inner, code: true, emphasis }];
  });
}

/** Returns a text without the signs of code and emphasis. */
export const plain = (/** @type {string} */ source) => pieces(source).map((p) => p.text).join("");
