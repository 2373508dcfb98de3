// The table of fates. The program has its words; the page makes real tables of them, which scroll.
import { byID, el, part } from "./dom.js";
import { pieces, plain } from "./markup.js";

/**
 * @typedef {{label: string, line: string}} Link
 * @typedef {{text: string, note: string, tone: string}} Cell
 * @typedef {{head: Cell[], rows: {cells: Cell[], line: string}[]}} Section
 * @typedef {{title: string, moment: string, hint: string, earlier: Link, later: Link,
 *   notes: {text: string, detail: string, tone: string, link: Link}[], sections: Section[]}} Fates
 */

/** @param {string} source a long name in it may break after a dot or an underscore */
const marked = (source) => pieces(source).map(({ text, code }) => !code ? text :
  el("code", {}, text.split(/([^._]*[._])/).flatMap((word) => word ? [word, el("wbr")] : [])));

/** @param {Link} link */
const buttonOf = ({ label, line }) =>
  line ? [el("button", { type: "button", "data-say": line, "data-key": line }, label)] : [];

/** @param {Cell} cell */
const wordsOf = ({ text, note }) =>
  el("span", {}, marked(text), note ? [" ", el("small", {}, marked(note))] : []);

/** @param {Section} section the roles outlast the cards of a phone, which are not laid out as a table */
function tableOf({ head, rows }) {
  const labels = head.map(({ text, note }) => plain([text, note].filter(Boolean).join(" · ")));
  return el("table", { role: "table", "aria-label": plain(head[0].note) },
    el("thead", {}, el("tr", { role: "row" },
      head.map((cell) => el("th", { scope: "col", role: "columnheader" }, wordsOf(cell))))),
    el("tbody", {}, rows.map(({ cells: [record, ...cells], line }) =>
      el("tr", { role: "row" },
        el("th", { scope: "row", role: "rowheader", class: record.tone, "data-label": plain(head[0].note) },
          el("button", { type: "button", "data-say": line, "data-key": line }, wordsOf(record))),
        cells.map((cell, i) =>
          el("td", { role: "cell", class: cell.tone, "data-label": labels[i + 1] }, wordsOf(cell)))))));
}

export function wireFates() {
  byID("fates").addEventListener("click", ({ target }) => {
    if (target instanceof Element && !target.closest("button") && getSelection()?.isCollapsed) {
      target.closest("tr")?.querySelector("button")?.click();
    }
  });
}

/** @param {Fates | undefined} fates @param {Link[]} links lead out of it */
export function showFates(fates, links) {
  const box = byID("fates");
  box.hidden = !fates;
  document.documentElement.toggleAttribute("data-fates", !!fates);
  part(box, [fates, fates && links], () => !fates ? [] : [
    el("h2", { id: "fates-title" }, fates.title),
    el("p", { class: "moment" }, `${fates.moment} ${fates.hint} `, links.flatMap(buttonOf)),
    ...fates.notes.map(({ text, detail, tone, link }) => el("p", { class: `finding ${tone}` },
      el("strong", {}, marked(text)), " ", marked(detail), " ", buttonOf(link))),
    ...buttonOf(fates.earlier), ...fates.sections.map(tableOf), ...buttonOf(fates.later)]);
}
