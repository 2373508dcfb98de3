// The panel "Try it yourself" under a scene: what the reader can change, or else what has come of it.
// All its words come with the figure's report; viz/bare describes them.
import { pieces } from "../js/markup.js";
import { create, setAttributes, setText, word } from "./basics.js";
import { copyItem } from "./menu.js";

/**
 * @typedef {import("./engine.js").Change} Change
 * @typedef {import("./engine.js").TryResult} TryResult
 * @typedef {object} TryActions
 * @property {() => void} togglePanel
 * @property {(line: string) => void} tryChange
 * @property {() => void} closeTry
 * @property {(line: string) => void} openParting
 * @property {() => void} leave
 * @property {() => string} tryAddress
 * @typedef {object} TryState
 * @property {boolean} isOffered the figure has a scene to try
 * @property {boolean} isOpen
 * @property {import("./engine.js").Try | undefined} offers they may still be on their way
 * @property {TryResult | undefined} result that of the picture, or of the one that it waits for
 * @property {string} line the command of that try, which is known before its result
 * @property {boolean} canReturn a cue has closed a try, and the button brings it back
 * @property {string} sandbox the address of the try's lines, or empty
 */

/**
 * @template {keyof HTMLElementTagNameMap} K
 * @param {K} tag
 * @param {string} text with the markup of lessons
 */
function marked(tag, text, className = "") {
  const element = create(tag);
  element.className = className;
  element.append(...pieces(text).map(({ text: textContent, code, emphasis }) =>
    code || emphasis ? create(code ? "code" : "b", { textContent }) : textContent));
  return element;
}

/** Fills an element only when what it shows has changed, so that its buttons keep the focus. */
class Part {
  element = create("div");
  #shown = "";

  /**
   * @param {unknown} content
   * @param {() => Node[]} build
   */
  show(content, build) {
    const key = JSON.stringify(content);
    if (key === this.#shown) return;
    this.#shown = key;
    this.element.replaceChildren(...build());
  }
}

export class TryPanel {
  opener = create("button", { type: "button", className: "try" });
  element = create("section", { className: "try-panel", hidden: true });
  /** The cards, and why they end so. */ #answer = new Part();
  #header = create("header");
  #title = create("b");
  #more = create("button", { type: "button", className: "another" });
  #closer = create("button", { type: "button", className: "close" });
  #notes = new Part();
  #offers = create("div", { className: "offers" });
  #settings = new Part();
  #faults = new Part();
  #field = create("input", { type: "text", maxLength: 200, enterKeyHint: "go", spellcheck: false,
    autocapitalize: "off", autocomplete: "off" });
  #submit = create("button", { type: "submit" });
  #refusal = create("p", { className: "try-refusal", role: "alert" });
  /** @type {HTMLElement | undefined} the offer that was last used, to which the focus returns */ #used;
  #actions;

  /** @param {TryActions} actions */
  constructor(actions) {
    this.#actions = actions;
    this.opener.onclick = this.#closer.onclick = actions.togglePanel;
    this.#more.onclick = actions.closeTry;
    this.element.part.add("try");
    Object.assign(this.#answer.element, { className: "result", ariaLive: "polite" });
    this.#notes.element.className = "notes";
    const form = create("form");
    this.#header.append(this.#title, this.#more, this.#closer);
    form.append(this.#field, this.#submit);
    form.onsubmit = (event) => {
      event.preventDefault();
      const text = this.#field.value.trim();
      this.#used = this.#field;
      if (text) actions.tryChange(`again do=(${text})`);
    };
    // A key that edits the text must not turn a slide.
    this.#field.onkeydown = (event) => /^(Escape|Page)/.test(event.key) || event.stopPropagation();
    this.#offers.append(this.#settings.element, this.#faults.element, form);
    this.element.append(this.#answer.element, this.#header, this.#offers, this.#refusal, this.#notes.element);
  }

  /** The last part to show with the picture, and how much of its height may stay out. The notes may too. */
  get essential() {
    const isBeside = getComputedStyle(this.element).position === "absolute";
    const element = this.#offers.hidden && !isBeside ? this.#header : this.element;
    return { element, isBeside, spare: element === this.#header ? element.offsetHeight : 0 };
  }

  /** @param {boolean} isOpen */
  focus(isOpen) { (isOpen ? this.#closer : this.opener).focus({ preventScroll: true }); }

  /** @param {import("./controls.js").State} state */
  show({ language, failed, steps, refusal, trying }) {
    const say = (/** @type {string} */ key) => word(language, key);
    const { isOffered, isOpen, offers, result, line, canReturn } = trying;
    this.opener.hidden = failed || !isOffered || !!steps;
    this.element.hidden = this.opener.hidden || !isOpen;
    setText(this.opener, say(canReturn ? "try-return" : "try"));
    setAttributes(this.opener, { "aria-expanded": String(isOpen), "data-returns": canReturn ? "" : null });
    if (this.element.hidden) return;
    const focused = this.element.querySelector(":focus");
    this.#title.hidden = this.#offers.hidden = !!result;
    this.#more.hidden = !result;
    setText(this.#title, say("try-title"));
    setText(this.#more, say("try-more"));
    setText(this.#submit, say("try-submit"));
    setAttributes(this.element, { "aria-label": say("try") });
    setAttributes(this.#closer, { "aria-label": say("close-steps") });
    const hint = pieces(say("try-other")).map(({ text }) => text).join("");
    setAttributes(this.#field, { placeholder: hint, "aria-label": hint });
    this.#showRefusal(refusal);
    const { suggestions = [], settings = [], faults = [] } = offers ?? {};
    this.#answer.show([language, result?.cards, result?.verdict, result?.parting],
      () => result ? this.#answerOf(result, language) : []);
    this.#notes.show([language, result?.notes, trying.sandbox],
      () => [...(result?.notes ?? []).map((note) => marked("p", note)), ...this.#linksOf(trying.sandbox, language)]);
    this.#settings.show([suggestions, settings], () => [
      ...suggestions.map((change) => this.#row([], [change])),
      ...settings.map(({ name, present, values }) => this.#row(
        [create("code", { textContent: name }), create("span", { textContent: `${present} →` })], values, name))]);
    this.#faults.show([language, faults],
      () => faults.length ? [this.#row([create("span", { textContent: say("try-faults") })], faults)] : []);
    for (const button of this.#offers.querySelectorAll(".changes button")) {
      setAttributes(button, { "aria-pressed": String(button.getAttribute("value") === line) });
    }
    const isGone = (/** @type {Element} */ part) => !part.isConnected || !!part.closest("[hidden]");
    const heir = [this.#more, this.#used, this.#closer].find((part) => part && !isGone(part));
    if (focused && isGone(focused)) heir?.focus({ preventScroll: true });
  }

  /** @param {string} text */
  #showRefusal(text) {
    if (this.#refusal.dataset.text === text) return;
    this.#refusal.dataset.text = text;
    this.#refusal.replaceChildren(marked("span", text));
    if (text) this.#refusal.scrollIntoView({ block: "nearest", behavior: "instant" });
  }

  /**
   * @param {HTMLElement[]} labels
   * @param {Change[]} changes
   * @param {string} [name] of their setting
   */
  #row(labels, changes, name) {
    const row = create("p", { className: "changes" });
    row.append(...labels, ...changes.map(({ label, line }) => {
      const button = Object.assign(marked("button", label), { type: "button", value: line });
      if (name) button.ariaLabel = `${name}: ${label}`;
      button.onclick = () => {
        this.#used = button;
        this.#actions.tryChange(line);
      };
      return button;
    }));
    return row;
  }

  /**
   * @param {TryResult} result
   * @param {string} language
   */
  #answerOf({ cards, verdict, parting }, language) {
    const pair = create("div", { className: "cards" });
    pair.append(...cards.map(({ heading, sentences, tone = "" }) => {
      const card = create("div", { className: `card ${tone}` });
      card.append(marked("p", heading, "heading"), ...sentences.map((text) => marked("p", text)));
      return card;
    }));
    const step = marked("p", `${parting.label} `);
    const opensStep = create("button", { type: "button", className: "link", textContent: word(language, "try-step") });
    opensStep.onclick = () => this.#actions.openParting(parting.line);
    step.append(opensStep);
    return [pair, marked("p", verdict, "verdict"), ...parting.line ? [step] : []];
  }

  /**
   * @param {string} sandbox
   * @param {string} language
   */
  #linksOf(sandbox, language) {
    if (!sandbox) return [];
    const row = create("p", { className: "links" });
    const copier = create("button", { type: "button", className: "link", textContent: word(language, "try-copy") });
    copier.onclick = async () => setText(copier, word(language, await copyItem(this.#actions.tryAddress).choose() || ""));
    const lines = create("a", { href: sandbox, textContent: word(language, "try-lines") });
    if (window.parent !== window) lines.target = "_blank";
    lines.onclick = this.#actions.leave;
    row.append(lines, copier);
    return [row];
  }
}
