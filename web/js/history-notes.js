// The errors and the notes of a history's lines, each with the lines that it offers instead.
import { byID, el, part, setAttribute } from "./dom.js";
import { t } from "./say.js";

/** @typedef {{line: number, text: string, offer?: string, more?: number, output?: string, skipped?: boolean}} Note */

/**
 * Moves notes to where their lines are after the reader's edits. A note whose line has changed
 * keeps its number and loses its offer, which would replace something else.
 * @param {Note[]} notes
 * @param {string} then the text that they are about
 * @param {string} now
 * @returns {Note[]}
 */
export function followEdits(notes, then, now) {
  if (notes.length === 0) return notes;
  const [before, after] = [then, now].map((text) => text.split("\n").map((line) => line.trim()));
  return notes.map((note) => {
    const text = before[note.line - 1];
    const places = (/** @type {string[]} */ lines) => lines.flatMap((line, i) => line === text ? [i + 1] : []);
    const [old, present] = [places(before), places(after)];
    const line = old.length === present.length ? present[old.indexOf(note.line)] : undefined;
    const replaced = (/** @type {string[]} */ lines, /** @type {number} */ at) =>
      lines.slice(at, at + (note.more ?? 0)).join("\n");
    return line && replaced(before, note.line) === replaced(after, line) ? { ...note, line } : { ...note, offer: "" };
  });
}

/** @param {string} id @param {Note[]} notes */
export function listNotes(id, notes) {
  setAttribute(byID(id), "tabindex", notes.length > 0 ? "0" : null); // the list may scroll
  const offers = notes.filter(({ offer }) => offer).sort((a, b) => a.line - b.line);
  const button = (/** @type {Note[]} */ taken, /** @type {string} */ label, more = {}) =>
    el("button", { type: "button", "data-offers": JSON.stringify(taken), ...more }, label);
  part(byID(id), notes, () => [
    offers.length > 1 && el("p", {}, button(offers, t("history-offers"), { class: "all-offers" })),
    notes.map((note, i) => el("div", { class: note.skipped ? "skipped" : null },
      el("p", {}, `${t("history-line", { n: note.line })} ${note.text}`),
      note.output ? el("pre", { tabindex: 0 }, note.output) : null,
      note.offer ? el("div", { class: "offer" }, el("code", { id: `${id}-${i}` }, note.offer),
        button([note], t("history-offer"), { "aria-describedby": `${id}-${i}` })) : null))]);
}
