// The answer for a reader's own setup, beside its fields: on the front page, and in a lesson.
// viz/form decides all that it says.
import { addressOf, sectionOf } from "./book.js";
import { el, keyed, part, rich, setAttribute, text } from "./dom.js";
import { fillField, inputFor } from "./field.js";
import { Link } from "./fragment.js";
import { procedureOf } from "./procedure.js";
import { t } from "./say.js";

/**
 * @typedef {{name: string, label: string, value: string, hint: string, choices?: string[],
 *   advanced: boolean, source?: string, sourceLabel?: string}} Field
 * @typedef {{label: string, link: string, note: string}} Scene
 * @typedef {{id?: string, title: string, value: string, tone: string, lines?: string[], scene?: Scene,
 *   procedures?: import("./procedure.js").Procedure[], links?: {label: string, url: string}[],
 *   basis?: string}} Part
 * @typedef {{label: string, value: string, note: string, least: number, most: number}} Bar
 * @typedef {{title: string, bars: Bar[], mark: string, markAt: number}} Chart
 * @typedef {{title: string, headline: string, explanation: string, conditions: string, basis: string,
 *   warnings?: string[], remarks?: string[], scene?: Scene, parts?: Part[], charts?: Chart[],
 *   symptoms?: Part[], chartNote: string, details?: {title: string, lines: string[]}[], fields?: Field[],
 *   decides: string, question?: {text: string, field: string, options: {label: string}[]}}} Answer
 * @typedef {object} Actions
 * @property {(name: string, text: string) => void} set
 * @property {(text: string) => Promise<boolean>} add tells whether the text was taken
 * @property {boolean} [hears] an added text may be a complaint
 * @property {() => string} address of the answer, or "" if it has none
 */

/** A longer headline gets smaller letters. */
const HEADLINE_SHORT = 70;

/** The address of a link's moment: in the book, unless it has the reader's values or is not drawn there. */
export function sceneAddress(/** @type {string} */ link) {
  if ("lesson" in document.documentElement.dataset) return link; // the player opens any lesson
  const keys = new Link(link);
  const { lesson, variant, at: stop, ...own } = Object.fromEntries(keys);
  const section = !Object.keys(own).length && sectionOf({ lesson, variant, stop });
  return addressOf(section || String(keys.on(`${lesson}/`)));
}

/** @type {(tag: string, name: string, words: string) => HTMLElement | null} */
const sentence = (tag, name, words) => words ? el(tag, { class: name }, rich(words)) : null;

/** @type {(node: HTMLElement, from: number, to: number) => HTMLElement} */
function placed(node, from, to) {
  node.style.left = `${100 * from}%`;
  node.style.width = `${100 * (to - from)}%`;
  return node;
}

/** @param {Chart} chart */
function chartOf({ title, bars, mark, markAt }) {
  return el("div", { class: "answer-chart" },
    el("p", {}, el("strong", {}, title), mark ? el("code", {}, mark) : null),
    bars.map(({ label, value, note, least, most }) => [
      el("span", {}, label),
      el("span", { class: "answer-track", "aria-hidden": "true" }, placed(el("i"), 0, most),
        placed(el("b"), least, most), mark ? placed(el("u"), markAt, markAt) : null),
      el("span", {}, value, el("small", {}, note))]));
}

/** @param {Part} part */
export function linesOf({ lines = [], procedures = [], links = [], basis = "", scene }) {
  return [lines.map((line) => el("p", {}, rich(line))),
    procedures.map((procedure) => procedureOf(procedure, sceneAddress)),
    links.map(({ label, url }) => el("p", {}, el("a", { href: url, rel: "noreferrer" }, label))),
    sentence("p", "answer-small answer-basis", basis),
    scene ? el("p", {}, el("a", { href: sceneAddress(scene.link) }, scene.label), " ",
      el("small", {}, rich(scene.note))) : null];
}

/** @param {Part} part */
function partOf(part) {
  const { title, value, tone } = part;
  return el("div", { class: "answer-part" },
    title && el("h3", {}, rich(title), value ? [": ", el("span", { "data-tone": tone }, rich(value))] : null),
    linesOf(part));
}

/** @param {Answer} a */
function wordsOf({ title, headline, explanation, conditions, warnings }) {
  return [sentence("p", "answer-eyebrow", title),
    sentence("h2", headline.length > HEADLINE_SHORT ? "answer-long" : "", headline),
    sentence("p", "answer-why", explanation), sentence("p", "answer-small", conditions),
    warnings && el("ul", { class: "answer-warnings" }, warnings.map((w) => el("li", {}, rich(w))))];
}

export class AnswerView {
  /** The caller's own parts: above the answer, under its headline, above the fields, and around its parts. */
  top = el("div", { class: "answer-top" });
  middle = el("div");
  source = el("div", { class: "answer-source" });
  extra = el("div");
  under = el("div");

  #words = el("div", { class: "answer-words", tabindex: -1, "aria-live": "polite" });
  #acts = el("div", { class: "answer-words" });
  /** @type {HTMLDetailsElement} */
  #side = el("details", { class: "answer-side", open: true }, el("summary", {}, t("box-settings")));
  /** On a phone the fields are far below the headline, so it is repeated over them. */
  #echo = el("p", { class: "answer-echo", "aria-hidden": "true" });
  #rest = el("div");
  #remarks = el("div");
  #details = el("div");
  #fields = el("div", { class: "answer-fields" });
  #advanced = el("div", { class: "answer-fields" });
  #problem = el("p", { class: "answer-problem", role: "alert" });
  #question = el("p", { class: "answer-question", role: "status" });
  #hint = el("p", { class: "answer-small" }, t("box-edit"));
  #paste = el("textarea", { rows: 2, spellcheck: "false", autocomplete: "off", autocapitalize: "off" });
  #actions;

  /** @param {Actions} actions */
  constructor(actions) {
    this.#actions = actions;
    this.#paste.placeholder = this.#paste.ariaLabel = actions.hears ? t("box-say") : t("box-add");
    const add = async () => {
      this.#paste.parentElement.after(this.#problem);
      if (await actions.add(this.#paste.value)) this.#paste.value = "";
    };
    this.#paste.addEventListener("paste", () => setTimeout(add));
    this.#side.append(this.#echo, this.source,
      el("div", { class: "answer-paste" }, this.#paste, el("button", { type: "button", onclick: add }, t("topic-read"))),
      this.#problem, this.#question, this.#fields,
      el("details", {}, el("summary", {}, t("topic-advanced")), this.#advanced), this.#hint);
    this.root = el("div", { class: "answer-view" }, this.top,
      el("div", { class: "answer-lead" }, this.#words, this.middle, this.#acts), this.#side,
      el("div", { class: "answer-rest" }, this.extra, this.#rest, this.under, this.#remarks,
        el("details", {}, el("summary", {}, t("topic-answers")), this.#details)));
  }

  focus() {
    this.#words.focus({ preventScroll: true });
  }

  /** @param {boolean} isSingle the answer has one column, and its form is folded */
  fold(isSingle) {
    if (this.root.classList.contains("answer-single") !== isSingle) this.#side.open = !isSingle;
    this.root.classList.toggle("answer-single", isSingle);
  }

  /** @param {string} problem why the latest input was refused, or "" */
  complain(problem) {
    if (part(this.#problem, problem, () => rich(problem)) && problem) {
      this.#side.open = true;
      this.#problem.scrollIntoView({ block: "nearest" });
    }
  }

  /** @param {Answer} a */
  show(a) {
    const { fields = [], details = [], question } = a;
    part(this.#words, a, () => wordsOf(a));
    part(this.#acts, a, () => this.#actsOf(a));
    part(this.#echo, a.headline, () => fields.length > 0 && rich(a.headline));
    part(this.#rest, a, () => [a.parts?.map(partOf),
      a.chartNote && el("div", { class: "answer-part answer-typical" }, el("h3", {}, t("box-typical")),
        a.charts?.map(chartOf), sentence("p", "answer-small", a.chartNote))]);
    part(this.#remarks, a, () => a.remarks && sentence("p", "answer-part answer-small", a.remarks.join(" ")));
    part(this.#details, details, () => details.map(({ title, lines }) =>
      [el("h3", {}, title), lines.map((line) => el("p", {}, rich(line)))]));
    const asks = part(this.#question, question ?? "", () => question && [question.text,
      question.options.map(({ label }) => el("button",
        { type: "button", onclick: () => this.#actions.set(question.field, label) }, label))]);
    if (asks && question) this.#question.scrollIntoView({ block: "nearest" });
    const focused = this.root.querySelector(".answer-fields :focus");
    this.#showFields(this.#fields, fields.filter((f) => !f.advanced), a.decides);
    this.#showFields(this.#advanced, fields.filter((f) => f.advanced), a.decides);
    if (focused && !focused.isConnected) this.root.querySelector(`[name="${focused.name}"]`)?.focus();
    this.#advanced.parentElement.hidden = !fields.some((f) => f.advanced);
    this.#details.parentElement.hidden = details.length === 0;
    this.#hint.hidden = fields.length === 0;
  }

  /** @param {Answer} a */
  #actsOf({ basis, scene }) {
    const copy = el("button", { type: "button", class: "answer-link", onclick: async () => {
      try {
        await navigator.clipboard.writeText(this.#actions.address());
        text(copy, t("copied"));
      } catch {
        text(copy, t("box-link-failed"));
      }
    } }, t("box-link"));
    return [el("p", { class: "answer-acts" },
        scene && el("a", { class: "act answer-see", href: sceneAddress(scene.link) }, scene.label),
        this.#actions.address() ? copy : null),
      sentence("p", "answer-small", scene?.note ?? ""), sentence("p", "answer-small answer-basis", basis)];
  }

  /**
   * A field keeps its element, so that the focus and a refused text stay where they are.
   * @param {HTMLElement} parent
   * @param {Field[]} fields
   * @param {string} decides
   */
  #showFields(parent, fields, decides) {
    const create = (/** @type {Field} */ field) => el("label", {}, el("span"),
      inputFor(field, (value) => {
        parent.after(this.#problem);
        this.#actions.set(field.name, value);
      }), el("small"));
    const marked = fields.map((field) => ({ ...field, decides: field.name === decides }));
    keyed(parent, marked, (field) => field.name, create, (label, field) => {
      fillField(label, field);
      text(label.children[2], field.sourceLabel ?? "");
      setAttribute(label, "data-source", field.source ?? null);
      label.classList.toggle("answer-decides", field.decides);
      label.classList.toggle("answer-config", field.label === field.name);
    });
  }
}
