// The side panel: what the learner chose and may change, the state in tables, and the console.
import { $, el, part, rich, text } from "./dom.js";
import { isFromFile } from "./link.js";
import { say } from "./program.js";
import { t } from "./say.js";
import { control } from "./transport.js";

export function side(s) {
  section("scenario", s.scenario || null, (scenario) =>
    [el("h2", {}, t("scenario")), el("p", {}, rich(scenario))]);
  section("differences", s.differs || null, (anchor) => el("a", {
    href: `${document.documentElement.dataset.root}docs/differences.html#${anchor}`,
    target: "_blank", rel: "noopener",
  }, t("differences")));
  const { file } = $("contact-sheet").dataset;
  const hasSheet = file && !isFromFile(s.lesson);
  section("contact-sheet", hasSheet ? `${s.lang}/${s.lesson}/${file}` : null, (page) =>
    el("a", { href: document.documentElement.dataset.root + page }, t("sheet")));
  section("fork", s.fork || s.left ? [s.fork ?? null, s.left] : null, fork);
  section("quest", s.quests.length ? [s.questTitle, s.quests] : null, ([title, list]) => [
    el("h2", {}, title),
    el("div", { class: "pills" }, list.map((c) => control(c, {}, c.label))),
  ]);
  section("chosen", s.selected, chosen);
  if (!s.playing) atRest(s);
  section("checks", s.invariants.length ? s.invariants : null, (list) => [
    el("h2", { id: "checks-head" }, t("invariants")),
    el("ul", { class: "checks" }, list.map((c) => el("li", {},
      el("span", { class: "unseen" }, t("broken"), ": "), rich(c.text)))),
  ]);
  answer(s.console);
}

// atRest writes what nobody could read while it changes, and the program sends only at rest.
function atRest(s) {
  // A toggle event can arrive after the next status, so the tables themselves are asked.
  for (const shown of $("tables").children) unfolded.set(shown.firstChild.textContent, shown.open);
  part($("tables"), s.tables, (list) => list.map(table));
}

function section(id, data, build) {
  const node = $(id);
  node.hidden = data === null;
  if (data !== null) part(node, data, build);
}

// fork tells what the learner did last, and leads back to the lesson.
function fork([f, left]) {
  return [
    el("h2", { id: "fork-head" }, t("fork")),
    left ? el("p", {}, left) : null,
    f ? [el("p", { class: "lines", title: f.lines.join("\n") }, f.lines.length > 1 ? "… " : null,
      el("code", {}, f.lines.at(-1))),
    el("div", { class: "pills" },
      el("button", { type: "button", "data-key": "back", "data-say": f.back }, t("fork-back")))] : null,
  ];
}

function chosen(selected) {
  return [
    el("h2", {}, selected.title),
    el("dl", { class: "facts" }, selected.facts.flatMap(([name, value]) =>
      [el("dt", {}, name), el("dd", {}, value)])),
    el("div", { class: "pills" }, el("button", { type: "button", "data-key": "selected-menu",
      "data-say": selected.line.replace("select", "menu"), "aria-haspopup": "menu" }, t("verbs"))),
  ];
}

// unfolded remembers which tables the reader has opened: the picture says the same.
const unfolded = new Map();

// table is the state of one replica: watermarks, records, files.
function table(r) {
  return el("details", { class: "replica", open: unfolded.get(r.title) },
    el("summary", { "data-key": r.title }, r.title),
    r.watermarks.length ? el("ul", { class: "marks" }, r.watermarks.map(([name, value]) =>
      el("li", {}, el("b", {}, name), " ", value))) : null,
    r.rows.length ? el("div", { class: "scroll", tabindex: "0", role: "region",
      "aria-label": r.title },
    el("table", {},
      el("thead", {}, el("tr", {}, r.columns.map((c) => c ? el("th", { scope: "col" }, c) : el("td")))),
      el("tbody", {}, r.rows.map((row) => el("tr", { class: row.on ? "on" : null },
        row.cells.map((cell, i) => i === 0
          ? el("th", { scope: "row" }, row.line ? el("button", { type: "button", class: "cell",
            "data-key": row.line, "data-say": row.line, "aria-pressed": String(row.on) }, cell)
            : cell)
          : el("td", {}, cell))))))) : null,
    r.more ? el("p", { class: "note" }, r.more) : null,
    r.files.length ? el("ul", { class: "files" }, r.files.map((f) =>
      el("li", { class: f.state },
        f.line ? el("button", { type: "button", class: "cell", "data-key": f.line,
          "data-say": f.line, "aria-pressed": String(f.on) }, f.name) : el("code", {}, f.name),
        el("span", {}, f.size), el("span", { class: "tag" }, f.label)))) : null);
}

// The console: a line, its answer, and the lines said before.
const said = [];
let at = 0;

export function wire() {
  const input = $("line");
  $("console-form").addEventListener("submit", (e) => {
    e.preventDefault();
    const line = input.value.trim();
    if (!line) return;
    if (said[said.length - 1] !== line) said.push(line);
    at = said.length;
    input.value = "";
    say(line);
  });
  input.addEventListener("keydown", (e) => {
    const step = { ArrowUp: -1, ArrowDown: 1 }[e.key];
    if (!step || e.isComposing || !said.length) return;
    at = Math.min(Math.max(at + step, 0), said.length);
    input.value = said[at] ?? "";
    e.preventDefault();
  });
}

function answer(c) {
  const node = $("answer");
  text(node, c.error || c.output);
  node.classList.toggle("wrong", c.error !== "");
  node.classList.toggle("tabular", c.tabular === true);
  node.tabIndex = c.tabular ? 0 : -1; // so that the arrow keys can scroll it
  node.hidden = node.textContent === "";
  $("line").setAttribute("aria-invalid", String(c.error !== ""));
}
