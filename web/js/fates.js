// The table of fates. The program has its words; the page makes real tables of them, which scroll.
import { byID, el, part } from "./dom.js";
import { pieces, plain } from "./markup.js";

/**
 * @typedef {{label: string, line: string}} Link
 * @typedef {{text: string, note: string, tone: string}} Cell
 * @typedef {{head: Cell[], rows: {cells: Cell[], line: string}[]}} Section
 * @typedef {{title: string, moment: string, hint: string, earlier: Link, later: Link,
 *   notes: {text: string, detail: string, tone: string}[], sections: Section[]}} Fates
 */

/** @param {string} word a partition's number at its end stays on the line of its topic */
const withNumber = (word) =>
  word.split(/(\w-\d+)$/).map((piece, i) => i % 2 ? el("span", { class: "unbroken" }, piece) : piece);

/** @param {string} source a long name in it may break after a dot or an underscore */
const marked = (source) => pieces(source).map(({ text, code }) => !code ? text :
  el("code", {},
    text.split(/([^._]*[._])/).flatMap((word, i) => i % 2 ? [word, el("wbr")] : withNumber(word))));

/** @param {string} source an attribute has no markup, so a word joiner holds a partition's number */
const labelOf = (source) => plain(source).replace(/-(?=\d)/g, "-\u2060");

/** @param {Link} link */
const buttonOf = ({ label, line }) =>
  line ? [el("button", { type: "button", "data-say": line, "data-key": line }, label)] : [];

/** @param {Cell} cell */
const wordsOf = ({ text, note }) =>
  el("span", {}, marked(text), note ? [" ", el("small", {}, marked(note))] : []);

/** @param {Section} section the roles outlast the cards of a phone, which are not laid out as a table */
function tableOf({ head, rows }) {
  const labels = head.map(({ text, note }) => labelOf([text, note].filter(Boolean).join(" · ")));
  return el("table", { role: "table", "aria-label": plain(head[0].note) },
    el("thead", {}, el("tr", { role: "row" },
      head.map((cell) => el("th", { scope: "col", role: "columnheader" }, wordsOf(cell))))),
    el("tbody", {}, rows.map(({ cells: [record, ...cells], line }) =>
      el("tr", { role: "row" },
        el("th", { scope: "row", role: "rowheader", class: record.tone, "data-label": labelOf(head[0].note) },
          el("button", { type: "button", "data-say": line, "data-key": line }, wordsOf(record))),
        cells.map((cell, i) =>
          el("td", { role: "cell", class: cell.tone, "data-label": labels[i + 1] }, wordsOf(cell)))))));
}

/** @type {string | null} the words of the last row pressed, to which the reader returns */
let followed = null;

/** @param {KeyboardEvent} event while the table is open, a key that scrolls it is no shortcut */
function scrollByKey(event) {
  const box = byID("fates");
  const isInside = box.contains(document.activeElement);
  const scrolls = /^(Arrow(Up|Down)|Page(Up|Down)|Home|End)$/.test(event.code) || isInside &&
    (event.code === "Space" || event.code.startsWith("Arrow") && box.scrollWidth > box.clientWidth);
  if (box.hidden || !scrolls) return;
  event.stopPropagation();
  if (!isInside) box.focus();
}

export function wireFates() {
  byID("player").addEventListener("keydown", scrollByKey);
  byID("fates").addEventListener("click", ({ target }) => {
    if (!(target instanceof Element)) return;
    const row = target.closest("tr");
    followed = row?.textContent ?? null;
    if (!target.closest("button") && getSelection()?.isCollapsed) {
      row?.querySelector("button")?.click();
    }
  });
}

/** @param {Fates | undefined} fates @param {Link[]} links lead out of it */
export function showFates(fates, links) {
  const box = byID("fates");
  const [opens, hadFocus] = [box.hidden, box.contains(document.activeElement)];
  box.hidden = !fates;
  document.documentElement.toggleAttribute("data-fates", !!fates);
  const isNew = part(box, [fates, fates && links], () => !fates ? [] : [
    el("h2", { id: "fates-title" }, fates.title),
    el("p", { class: "moment" }, `${fates.moment} ${fates.hint} `, links.flatMap(buttonOf)),
    ...fates.notes.map(({ text, detail, tone }) => el("p", { class: `finding ${tone}` },
      el("strong", {}, marked(text)), " ", marked(detail))),
    ...buttonOf(fates.earlier), ...fates.sections.map(tableOf), ...buttonOf(fates.later)]);
  if (isNew) box.scrollTo(0, 0);
  if (!fates) {
    if (hadFocus) byID("steps-next").focus({ preventScroll: true });
  } else if (opens && byID("player").contains(document.activeElement)) {
    const buttons = [...box.querySelectorAll("button")];
    (buttons.find((button) => button.closest("tr")?.textContent === followed) ?? box).focus();
  } else if (hadFocus && !box.contains(document.activeElement)) {
    box.focus();
  }
}
