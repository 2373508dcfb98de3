// Writes the status of the program into the page. The page has no state of its own: everything
// shown is in the status, and everything that can be done is a line in it.
import { keepFocus, tell } from "./announcements.js";
import { showChoices } from "./choices.js";
import { showCure } from "./cure.js";
import { $, el, part, rich, text } from "./dom.js";
import { name } from "./link.js";
import { plain } from "./markup.js";
import { showGoals } from "./goals.js";
import { wireHistory } from "./history-controls.js";
import { showHistory } from "./history.js";
import { showIncident, wireIncident } from "./incident.js";
import { showActionBar, showMenu, wireMenu } from "./menu.js";
import { side } from "./side.js";
import { focusOnPress } from "./press-focus.js";
import { say } from "./program.js";
import { showRoute } from "./route.js";
import { showForm, wireForm } from "./form.js";
import { language, speak, t } from "./say.js";
import { showSlider, wireSlider } from "./slider.js";
import { showSteps, wireSteps } from "./steps.js";
import { showTask } from "./task.js";
import { hideDefinition, wireTerms, withTerms } from "./terms.js";
import { dragged, navigation, scrubbing, transport } from "./transport.js";
import { showSandbox } from "./sandbox.js";

let before = null;

// panels are the lists that the program knows to be open or not, and where they are on the page.
const panels = [["keys", "help"]];

// wire tells the program of a list that was opened or closed by its own button, and of a word of the
// sentence on which the pointer rests: what it names shines in the picture.
export function wire() {
  focusOnPress(document);
  wireTerms();
  wireMenu();
  wireSlider();
  wireForm();
  wireSteps();
  wireHistory();
  wireIncident();
  $("more").addEventListener("click", () => $("console").scrollIntoView({ block: "nearest" }));
  $("menu-console").addEventListener("click", () => $("line").focus());
  for (const type of ["pointerup", "pointercancel"]) {
    document.addEventListener(type, (e) => e.target === $("playhead") && before && show(before));
  }
  let pointed = "";
  $("caption").addEventListener("pointerover", (e) => {
    const word = e.target.closest("code.names")?.dataset.word ?? "";
    if (word !== pointed) say(`hover ${word}`);
    pointed = word;
  });
  $("caption").addEventListener("pointerleave", () => {
    if (pointed) say("hover");
    pointed = "";
  });
  for (const [name, menu] of panels) {
    $(menu).addEventListener("toggle", () => {
      if (!$(menu).open && $(menu).contains(document.activeElement)) $("settings-open").focus();
      if (before && $(menu).open !== (before.panel === name)) say(`panel ${name}`);
    });
  }
}

// show also writes the moment into the address. A recording leaves that as the reader has opened it.
export function show(s) {
  showRecorded(s);
  name(s);
}

export function showRecorded(s) {
  const html = document.documentElement;
  const focused = document.activeElement;
  html.dataset.theme = s.themeName;
  html.dataset.motion = s.reduced ? "none" : "full";
  if (s.lang !== language()) speak(s.lang);
  showMode(s.experimenting);
  head(s);
  showStop(s);
  showChoices(s);
  showSlider(s.slider);
  showForm(s);
  showTask(s);
  transport(s);
  side(s);
  showIncident(s);
  text($("alert"), s.alert);
  showActionBar(s.actionBar);
  showMenu(s.menu);
  showSteps(s);
  showSandbox(s.sandbox);
  showHistory(s);
  keepFocus(focused);
  if (before && !s.turn && !scrubbing()) tell(s, before); // the playhead tells its own moves
  before = s;
}

// showStop writes what a reader needs.
function showStop(s) {
  const [n, of] = [s.stopIndex, s.stops.length].map((end) =>
    s.stops.slice(0, end + 1).filter((stop) => !stop.aside).length);
  part($("place"), [n, of], () => of ? [
    el("span", { "aria-hidden": "true" }, `${n} / ${of}`),
    el("span", { class: "unseen" }, t("stop-of", { n, of })),
  ] : []);
  now(s);
  navigation(s);
  if (!s.playing) text($("description"), s.description); // nobody can read it while it changes
}

// showMode switches between reading and experimenting, but not under a dragged playhead.
function showMode(experimenting) {
  const { dataset } = document.documentElement;
  const mode = experimenting ? "experimenting" : "reading";
  if (dataset.mode === mode || dragged()) return;
  if (!experimenting && $("figure").classList.contains("more")) $("more").click();
  dataset.mode = mode;
}

// over marks the words of the sentence that name what is under the pointer.
export function over(thing) {
  for (const word of $("caption").querySelectorAll("code")) {
    const named = word.dataset.word;
    const at = named ? ` ${thing} `.split(/[^\p{L}\p{N}#_-]+/u) : [];
    word.classList.toggle("lit", at.includes(named));
  }
}

function head(s) {
  showRoute(s);
  text($("title"), s.title);
  document.title = `${s.title} · Highwater`;
  part($("keys"), s.keys, (list) => list.map(([key, does]) =>
    [el("dt", {}, key), el("dd", {}, does)]));
  for (const [name, menu] of panels) {
    if (s.panel !== (before?.panel ?? "")) $(menu).open = s.panel === name;
    else if (!before && $(menu).open) queueMicrotask(() => say(`panel ${name}`));
  }
  select($("lang"), s.lang);
  select($("theme"), s.theme);
  select($("motion"), s.motion);
}

function select(node, value) {
  if (node.value !== value) node.value = value;
}

function now(status) {
  const s = { ...status, caption: status.sandbox?.text || status.caption };
  // After an answer the explanation is what there is to read.
  const reply = s.question?.answers.find((a) => a.chosen)?.reply;
  const sentence = s.question?.answered && [reply, s.question.reveal].filter(Boolean).join("\n") ||
    s.headline || s.caption;
  const terms = s.terms ?? [];
  const prose = (source) => withTerms(source, terms).map((node) =>
    node.nodeName === "CODE" && s.commands?.includes(node.textContent)
      ? el("a", { href: s.link, role: "button", class: "command", "data-key": node.textContent,
        "data-say": `do ${node.textContent}` }, node)
      : node); // a link wraps with the sentence, a <button> would not
  text($("heading"), s.heading);
  $("heading").hidden = !s.heading;
  const task = s.goals.length ? "" : s.task;
  part($("claim"), [s.takeaway || task, terms], ([source]) => prose(source));
  showGoals({ ...s, caption: s.headline || s.caption }, prose);
  showCure(s);
  // Under a task's goal, what has just happened is the smaller line.
  const repeated = s.caption === sentence || s.goals.some((goal) => goal.result === s.caption);
  part($("trace"), [s.headline && !repeated ? s.caption : "", terms], ([source]) => prose(source));
  part($("verdict"), [s.verdict ?? "", terms], ([source]) => prose(source));
  const paragraphs = () => sentence.split("\n").map((line) => el("p", {}, prose(line)));
  if (part($("caption"), [sentence, terms, s.commands], paragraphs)) hideDefinition();
  if (!s.playing) names(s);
  const why = s.incident && !s.selected ? [] : s.why; // an incident's events have their own
  part($("why"), why, (list) => list.map((w) => because(w, terms)));
  text($("why-all"), t("why-all", { n: why.length }));
  $("why-all").hidden = why.length < 2;
  const asked = part($("question"), [s.question ?? null, terms], ([q]) => q && ask(q, terms));
  if (asked && s.question?.answered) revealCaption();
  colourKeys(new Map(s.keyColours));
}

/** Scrolls the words, and not the stage, until the end of the caption is in sight. */
function revealCaption() {
  const hidden = $("caption").getBoundingClientRect().bottom - $("now").getBoundingClientRect().bottom;
  if (hidden > 0) $("now").scrollBy(0, Math.ceil(hidden) + 1);
}

// colourKeys gives the keys that the texts name their colours in the picture.
function colourKeys(colours) {
  const customers = document.documentElement.dataset.customers.split(" ");
  for (const word of $("now").querySelectorAll("code")) {
    const colour = colours.get(word.textContent) ?? "";
    word.classList.toggle("key", colour !== "");
    const customer = customers.indexOf(word.textContent);
    if (customer >= 0 && !word.dataset.customer) word.dataset.customer = customer;
    if (word.style.getPropertyValue("--key") !== colour) word.style.setProperty("--key", colour);
  }
}

// names marks the words that name something in the picture.
function names(s) {
  for (const word of $("caption").querySelectorAll("code")) {
    const named = s.named?.includes(word.textContent);
    word.classList.toggle("names", !!named);
    if (named) word.dataset.word = word.textContent.split(" ")[0];
  }
  if (s.selected) over(s.said);
}

// because is one "why?": a button that opens the rule, where it comes from, and what led to it,
// down to a setting or a command.
function because(w, terms) {
  const id = `why-${w.key}`;
  return el("div", { class: "because" },
    el("button", {
      type: "button", class: "ask", "data-key": w.key, "data-say": w.line,
      "aria-expanded": String(w.open), "aria-controls": id,
    }, w.title),
    el("div", { id, hidden: !w.open, class: "answer" },
      el("p", {}, withTerms(w.text, terms)),
      w.source ? el("p", { class: "note" }, rich(w.source)) : null,
      w.chain.length ? [el("p", { class: "led" }, w.chainLabel),
        el("ol", { class: "chain" }, w.chain.flatMap(rungs))] : null));
}

// rungs are the lines that one link of a chain says: a reason, a setting, a command.
function rungs(b, i) {
  const rung = (kind, text, line) => text ? el("li", {}, line ? el("button", {
    type: "button", class: "rung", "data-key": `${kind}-${i}`, "data-say": line,
  }, rich(text)) : rich(text)) : null;
  return [
    rung("reason", b.text, b.line),
    rung("setting", b.given, b.givenLine),
    rung("command", b.command && t("command", { line: b.command }), `seek ${b.step}`),
  ].filter(Boolean);
}

function ask(q, terms) {
  const answers = q.answers.map((a) => el("button", {
    type: "button", "data-key": a.line, "data-say": a.line,
    "aria-disabled": q.answered ? "true" : null,
    "aria-pressed": q.answered ? String(a.chosen) : null,
    class: q.answered ? (a.right ? "right" : a.chosen ? "chosen" : "other") : null,
  }, rich(a.text), q.answered && (a.right || a.chosen)
    ? el("span", { class: "unseen" }, ` — ${t(a.right ? "right" : "wrong")}`) : null));
  return el("div", {
    class: q.answered ? "card" : "card unanswered", role: "group", "aria-label": plain(q.text),
  },
    el("p", { class: "asked" }, withTerms(q.text, terms)),
    el("div", { class: "pills" }, answers,
      q.answered ? el("button", { type: "button", class: "on", "data-key": "on", "data-say": "play" },
        t("go-on")) : q.skip ? el("button", {
        type: "button", class: "quiet", "data-key": "skip", "data-say": q.skip,
      }, t("skip")) : null));
}
