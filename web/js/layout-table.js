// The result of a layout check. All its texts come from ops/layout, and are plain text.
import { el } from "./dom.js";
import { t } from "./say.js";

/**
 * @typedef {{level: string, lines: string[], culprits: string, link: string}} Cell
 * @typedef {{why: string, cure: string}} Cause
 * @typedef {{title: string, configs: string, topics: string[], cells: Cell[], causes: Cause[]}} Row
 * @typedef {{text: string, command: string}} Assumption
 * @typedef {{judgement: "fails" | "conditional" | "survives", verdict: string, scope: string,
 *   assumptions: Assumption[], columns: string[], rows: Row[], notes: string[], link: string,
 *   reduced: string, leftOut: string}} Table
 */

const LEVELS = { fails: "stop", conditional: "partial", survives: "ok" };

/**
 * @param {Table} table
 * @param {() => void} leave is called when a link opens in this page
 * @returns {HTMLElement[]}
 */
export function layoutTable(table, leave) {
  const onclick = (/** @type {MouseEvent} */ e) => e.ctrlKey || e.metaKey || e.shiftKey || leave();
  const grid = failureGrid(table, (href) => ({ href, onclick }));
  return [
    el("h3", { tabindex: -1, "data-level": LEVELS[table.judgement] }, table.verdict),
    ...grid.slice(0, -1),
    el("div", { class: "heading" }, el("p", { class: "note" }, `${table.reduced} ${table.leftOut}`.trim()),
      el("a", { href: table.link, "data-id": "open", onclick }, t("layout-open"))),
    ...grid.slice(-1),
  ];
}

/**
 * The table with its assumptions, and last its notes.
 * @param {Table} table
 * @param {(link: string) => object} linkTo gives the attributes of a cell's link
 * @returns {HTMLElement[]}
 */
export function failureGrid(table, linkTo) {
  const cell = (/** @type {Cell} */ { level, lines, culprits, link }, /** @type {number} */ column) =>
    el("td", { "data-column": table.columns[column] },
      el("a", { ...linkTo(link), "data-level": level }, lines.map((line) => el("span", {}, line)),
        culprits ? el("small", {}, culprits) : null));
  const open = table.assumptions.length === 0 ? [] : [assumptions(table.assumptions)];
  const fails = table.judgement === "fails"; // then the causes matter more than the assumptions
  return [
    ...fails ? [] : open,
    el("p", { class: "note" }, table.scope, " ", t("layout-click")),
    el("table", {},
      el("thead", {}, el("tr", {},
        [t("layout-topic"), ...table.columns].map((name) => el("th", { scope: "col" }, name)))),
      table.rows.map((row) => el("tbody", {},
        el("tr", {}, rowHeading(row), row.cells.map(cell)), causes(row)))),
    ...fails ? open : [],
    el("details", {}, el("summary", {}, t("layout-notes")),
      el("ul", {}, table.notes.map((note) => el("li", {}, note)))),
  ];
}

/** @param {Assumption[]} list */
function assumptions(list) {
  return el("div", { class: "assumptions" }, el("h4", {}, t("layout-assumptions")),
    el("ul", {}, list.map(({ text, command }) => el("li", {}, text, command ? el("code", {}, command) : null))));
}

/** @param {Row} row */
function causes(row) {
  if (row.causes.length === 0) return null;
  return el("tr", { class: "causes" }, el("td", { colspan: row.cells.length + 1 },
    row.causes.map(({ why, cure }) => el("p", {}, why, " ", el("strong", {}, cure)))));
}

/** @param {Row} row */
function rowHeading({ title, configs, topics }) {
  const name = topics.length === 0 ? title
    : el("details", {}, el("summary", {}, title), el("p", { tabindex: 0 }, topics.join("\n")));
  return el("th", { scope: "row" }, name, el("p", { class: "note" }, configs));
}
