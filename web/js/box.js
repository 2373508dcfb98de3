// The box of the front page. A question goes to the search, and anything else to the worker.
// Pasted text stays in this page's memory: the address gets only the link that the worker writes.
import { AnswerView, sceneAddress } from "./answer.js";
import { askBox } from "./box-worker.js";
import { DiagnosisView } from "./diagnosis.js";
import { byID, el, part, rich } from "./dom.js";
import { typedName } from "./file-drop.js";
import { currentLink, Link } from "./fragment.js";
import { keptResults } from "./kept-results.js";
import { failureGrid } from "./layout-table.js";
import { BYTES_MAX, isOversized, refuseOversized } from "./paste-limit.js";
import { t } from "./say.js";
import { isLookup, isUncovered, loadIndex, mayBeComplaint, mayBeMore, resultOf, showResults } from "./search.js";
import { buttonsOf, suggestionsOf } from "./suggestions.js";
import { goToPlayer } from "./to-player.js";

/** @typedef {import("./box-worker.js").View} View */
/** @typedef {import("./box-worker.js").Request} Request */
/** @typedef {import("./box-worker.js").Choice} Choice */

/** How many characters of a paste are shown beside its answer. */
const QUOTED_MAX = 4000;
const ROWS_MAX = 8;
/** The address of an answer that no link can hold. */
const UNLINKED = "#setup";
/** The place of the symptoms that fit the reader's words. */
const SUGGESTIONS = "*";
/** The values of an empty form, with a warning that the text was not read. */
const UNRECOGNISED = "note.unrecognised:-";

const input = /** @type {HTMLTextAreaElement} */ (byID("search"));
const otherLanguage = /** @type {HTMLAnchorElement} */ (document.querySelector("header .language"));

/** @type {AnswerView} */
let view;
/** @type {DiagnosisView} */
let diagnosisView;
/** @type {View | null} */
let current = null;
/** @type {string[]} */
let pastes = [];
/** @type {Map<string, string>} the places of this answer by their links, for the browser's Back */
const visited = new Map();

/** @param {string} message under the box, or "" */
function notify(message) {
  byID("nothing").replaceChildren(...rich(message));
  byID("nothing").hidden = !message;
}

/** @param {string} message says why a text was not even put into its field */
function refuse(message) {
  if (byID("setup").hidden) {
    notify(message);
    byID("nothing").scrollIntoView({ block: "nearest" });
  } else {
    view.complain(message);
  }
}

/** @param {boolean} isQuestion or else the text was refused */
function offerKinds(isQuestion) {
  byID("taken").hidden = false;
  byID("taken-question").hidden = !isQuestion;
  byID("box-suggest").hidden = !isQuestion;
  byID("box-as-log").toggleAttribute("disabled", !isQuestion);
}

/** @param {boolean} shown the answer takes the place of the front page */
function showAnswerPage(shown) {
  const enters = shown && byID("setup").hidden;
  byID("setup").hidden = !shown;
  otherLanguage.hash = shown ? current?.link ?? "" : "";
  if (!enters) return;
  scrollTo({ top: 0, behavior: "instant" });
  view.focus();
}

/** @type {(label: string, verb: "kind" | "topic", choices: Choice[]) => HTMLElement} */
function chooser(label, verb, choices) {
  const onchange = async () => {
    if (!await change({ verb, text: select.value })) select.selectedIndex = choices.findIndex((c) => c.on);
  };
  /** @type {HTMLSelectElement} */
  const select = el("select", { name: verb, "data-key": verb, onchange },
    choices.map((c) => el("option", { value: c.id, selected: c.on }, c.label)));
  return el("label", {}, label, select);
}

/** @param {View} v */
function choicesOf({ kinds, topics }) {
  const others = kinds.filter((kind) => kind.found && !kind.on).map(({ id, label }) =>
    el("button", { type: "button", onclick: () => change({ verb: "kind", text: id }) }, label));
  return el("div", { class: "answer-choices" }, chooser(t("box-taken"), "kind", kinds),
    topics && chooser(t("box-topic"), "topic", topics), others.length ? el("p", {}, t("box-also"), others) : null);
}

/**
 * A list or a card stands under the reader's own text, and its choices are folded with its form.
 * @param {View} v
 */
function showSurroundings(v) {
  const quotes = pastes.map((text) => text.trim().slice(0, QUOTED_MAX));
  const isSingle = v.place !== "";
  const quoted = () => quotes.length > 0 && (isSingle
    ? el("p", { class: "diagnosis-quote", tabindex: 0 }, quotes.join("\n"))
    : [el("p", { class: "answer-eyebrow" }, t("box-pasted")), quotes.map((text) => el("pre", { tabindex: 0 }, text))]);
  const state = [v.kinds, v.topics, quotes, isSingle, v.ways];
  part(view.top, state, () => [el("a", { href: "#symptoms", class: "answer-back" }, t("box-new")),
    isSingle ? quoted() : choicesOf(v), v.ways && el("p", { class: "diagnosis-ways" }, buttonsOf(v.ways, turn))]);
  part(view.source, state, () => isSingle ? choicesOf(v) : quoted());
  view.fold(isSingle);
}

/** @param {View} v */
async function show(v) {
  if (v.history) {
    goToPlayer({ name: typedName, cleanText: v.history });
    return;
  }
  const isTurn = !!current && current.place !== v.place && (v.link || UNLINKED) !== location.hash;
  current = v;
  if (!v.answer) {
    if (!byID("setup").hidden) location.hash = "#symptoms";
    await search(true);
    return;
  }
  const { table, suggestions, answer: { symptoms } } = v;
  showSurroundings(v);
  diagnosisView.show(v.diagnosis, v.figure);
  part(view.extra, [symptoms, table], () => [
    symptoms && el("div", { class: "answer-symptoms" }, el("h3", {}, t("box-symptoms")), buttonsOf(symptoms, turn)),
    table && el("div", { id: "layout-result" }, failureGrid(table, (link) => ({ href: sceneAddress(link) })))]);
  part(view.under, [suggestions], () => suggestions && suggestionsOf(suggestions, turn));
  view.show(v.answer);
  view.complain("");
  visited.set(v.link || UNLINKED, v.place);
  const replaces = currentLink().has("setup") && !isTurn;
  history[replaces ? "replaceState" : "pushState"]({}, "", v.link || UNLINKED);
  showAnswerPage(true);
}

/**
 * Changes the answer on display, and tells whether that worked.
 * @param {Request} request
 */
async function change(request) {
  try {
    const v = await askBox(request);
    if (request.verb !== "see") visited.clear();
    if (request.verb === "add") pastes.push(request.text);
    await show(v);
    return true;
  } catch (error) {
    view.complain(/** @type {Error} */ (error).message);
    return false;
  }
}

/** @param {string} place */
async function turn(place) {
  if (!await change({ verb: "see", text: place })) return;
  scrollTo({ top: 0, behavior: "instant" });
  view.focus();
}

const isFirstText = (/** @type {string} */ verb) => verb === "begin" || verb === "enter";

/**
 * Starts a new answer. A refused text stays in the box.
 * @param {Request[]} requests
 */
async function begin(...requests) {
  const typed = input.value;
  const isFirst = requests.length === 1 && isFirstText(requests[0].verb);
  current = null;
  visited.clear();
  byID("results").replaceChildren();
  byID("taken").hidden = true;
  notify(t("box-reading"));
  try {
    const views = await Promise.all(requests.map(askBox));
    const v = views[views.length - 1];
    const isElsewhere = isFirst && v.kind === "question" && v.answer && await isUncovered(v.query);
    if (input.value !== typed) return;
    if (isElsewhere) {
      notify(byID("nothing").dataset.nothing ?? "");
      offerKinds(true);
      return;
    }
    pastes = requests.filter(({ verb }) => isFirstText(verb)).map(({ text }) => text);
    notify("");
    view.fold(false);
    diagnosisView.show(undefined, undefined);
    await show(v);
  } catch (error) {
    if (input.value !== typed) return;
    showAnswerPage(false);
    notify(/** @type {Error} */ (error).message);
    if (isFirst) offerKinds(false);
    byID("nothing").scrollIntoView({ block: "nearest" });
  }
}

/** Several lines go to the worker without waiting for the index. */
const indexFor = (/** @type {string} */ text) => text.includes("\n") ? null : loadIndex();

/** @param {boolean} settled the text is known to be a question */
async function search(settled) {
  const query = input.value.trim();
  const data = await (settled ? loadIndex() : indexFor(query));
  if (input.value.trim() !== query) return;
  const isQuestion = query !== "" && (settled || !mayBeMore(query, data));
  const lack = showResults(query, isQuestion, data);
  notify(byID("nothing").dataset[lack] ?? "");
  if (isQuestion) offerKinds(true);
  else byID("taken").hidden = true;
  const mayBeError = query !== "" && !isQuestion && !query.includes("="); // a config waits for Enter
  if (data && mayBeError && !isOversized(query)) await offerMessage(query);
}

/** @param {string} query gets its explanation as the only result, if it is a known log message */
async function offerMessage(query) {
  const v = await askBox({ verb: "peek", text: query }).catch(() => null); // Enter says what has failed
  if (!v?.answer || input.value.trim() !== query || !byID("setup").hidden) return;
  const result = el("button", { type: "button", onclick: () => submit(true) },
    el("strong", {}, rich(v.answer.headline)), el("span", {}, v.answer.title));
  byID("results").replaceChildren(el("li", {}, result));
}

/** @param {boolean} opens a complaint's symptoms, or a question's best scene */
async function submit(opens) {
  const text = input.value;
  if (mayBeMore(text.trim(), null) && !opens) notify(t("box-reading")); // the index may be slow
  const data = await indexFor(text.trim());
  if (isOversized(text)) {
    notify(t("box-too-long"));
  } else if (mayBeMore(text.trim(), data) || mayBeComplaint(text.trim(), data)) {
    await begin({ verb: opens ? "enter" : "begin", text });
  } else if (opens && !isLookup(text.trim(), data)) {
    await begin({ verb: "enter", text });
    if (current?.answer || input.value !== text) return;
    await search(true); // also if the worker could not be downloaded
  } else {
    await search(true);
    if (opens) byID("results").querySelector("a")?.click();
  }
}

function edited() {
  input.rows = input.value.split("\n", ROWS_MAX).length;
  search(false);
}

/** @param {string} text takes the place of what the box has */
export function enter(text) {
  if (isOversized(text)) {
    refuse(t("box-too-long"));
    return;
  }
  if (!byID("setup").hidden) {
    change({ verb: "add", text });
    return;
  }
  input.value = text;
  input.scrollIntoView({ block: "nearest" });
  edited();
  submit(false);
}

/** @param {Blob} file is cut just past the limit, which is enough to refuse it */
export async function enterFile(file) {
  const bytes = new Uint8Array(await file.slice(0, 2 * BYTES_MAX + 4).arrayBuffer());
  const encoding = { 0xff: "utf-16le", 0xfe: "utf-16be" }[bytes[0]];
  enter(new TextDecoder(encoding).decode(bytes));
}

function followAddress() {
  const isCurrent = !!current?.answer && location.hash === (current.link || UNLINKED);
  const place = visited.get(location.hash);
  if (!isCurrent && place !== undefined) {
    turn(place);
    return;
  }
  showAnswerPage(isCurrent);
  const link = currentLink();
  if (isCurrent || !link.has("setup") && link.anchor !== "symptoms") return;
  byID("symptoms").scrollIntoView({ behavior: "instant" });
  input.focus({ preventScroll: true });
  input.select();
  if (link.get("setup")) begin({ verb: "open", text: location.hash });
}

export function wireBox() {
  view = new AnswerView({ add: (text) => change({ verb: "add", text }),
    set: (name, text) => change({ verb: "set", name, text }), hears: true,
    address: () => current?.link ? new URL(current.link, location.href).href : "" });
  diagnosisView = new DiagnosisView();
  view.middle.append(diagnosisView.root);
  byID("setup").append(view.root);
  const correction = /** @type {HTMLSelectElement} */ (byID("box-kind"));
  correction.addEventListener("change", () => {
    if (byID("taken-question").hidden) {
      const form = new Link().with({ setup: correction.value, values: UNRECOGNISED });
      begin({ verb: "open", text: String(form) });
    } else {
      begin({ verb: "begin", text: input.value }, { verb: "kind", text: correction.value });
    }
    correction.selectedIndex = 0;
  });
  byID("box-suggest").addEventListener("click", () =>
    begin({ verb: "begin", text: input.value }, { verb: "see", text: SUGGESTIONS }));
  byID("box").hidden = false;
  byID("box-go").addEventListener("click", () => submit(true));
  refuseOversized(input, refuse);
  refuseOversized(view.root, refuse);
  input.addEventListener("focus", loadIndex);
  input.addEventListener("input", edited);
  input.addEventListener("paste", () => setTimeout(submit, 0, false));
  input.addEventListener("keydown", (event) => {
    if (event.key !== "Enter" || event.shiftKey || event.isComposing) return;
    event.preventDefault();
    submit(true);
  });
  for (const example of byID("examples").querySelectorAll("a:has(code)")) {
    example.addEventListener("click", (event) => {
      event.preventDefault();
      enter(example.textContent ?? "");
    });
  }
  addEventListener("hashchange", followAddress);
  if (!currentLink().has("setup")) byID("results").replaceChildren(...keptResults().map(resultOf));
  followAddress();
}
