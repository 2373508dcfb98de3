// The panel "Try it yourself" under a scene: what the reader can change, and what has come of it.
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
  #title = create("b");
  #closer = create("button", { type: "button", className: "close" });
  #result = new Part();
  #settings = new Part();
  #faults = new Part();
  #field = create("input", { type: "text", maxLength: 200, enterKeyHint: "go", spellcheck: false,
    autocapitalize: "off", autocomplete: "off" });
  #submit = create("button", { type: "submit" });
  #refusal = create("p", { className: "try-refusal", role: "alert" });
  #actions;

  /** @param {TryActions} actions */
  constructor(actions) {
    this.#actions = actions;
    this.opener.onclick = this.#closer.onclick = actions.togglePanel;
    this.element.part.add("try");
    this.#result.element.className = "result";
    this.#result.element.ariaLive = "polite";
    const [header, form] = [create("header"), create("form")];
    header.append(this.#title, this.#closer);
    form.append(this.#field, this.#submit);
    form.onsubmit = (event) => {
      event.preventDefault();
      const text = this.#field.value.replace(/[()]/g, " ").trim();
      if (text) actions.tryChange(`again do=(${text})`);
    };
    // A key that edits the text must not turn a slide.
    this.#field.onkeydown = (event) => /^(Escape|Page)/.test(event.key) || event.stopPropagation();
    this.element.append(header, this.#result.element, this.#settings.element, this.#faults.element,
      form, this.#refusal);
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
    setText(this.#title, say("try-title"));
    setText(this.#submit, say("try-submit"));
    setAttributes(this.element, { "aria-label": say("try") });
    setAttributes(this.#closer, { "aria-label": say("close-steps") });
    const hint = pieces(say("try-other")).map(({ text }) => text).join("");
    setAttributes(this.#field, { placeholder: hint, "aria-label": hint });
    this.#showRefusal(refusal);
    const { suggestions = [], settings = [], faults = [] } = offers ?? {};
    this.#result.show([language, result, trying.sandbox], () => result ? this.#resultOf(result, trying, language) : []);
    this.#settings.show([suggestions, settings], () => [
      ...suggestions.map((change) => this.#row([], [change])),
      ...settings.map(({ name, present, values }) => this.#row(
        [create("code", { textContent: name }), create("span", { textContent: `${present} →` })], values, name))]);
    this.#faults.show([language, faults, !!result], () => {
      if (result) return [this.#row([], [{ label: say("try-told"), line: "" }])];
      return faults.length ? [this.#row([create("span", { textContent: say("try-faults") })], faults)] : [];
    });
    for (const button of this.#settings.element.querySelectorAll("button")) {
      setAttributes(button, { "aria-pressed": String(button.value === line) });
    }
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
   * @param {Change[]} changes one without a command brings the scene back
   * @param {string} [name] of their setting
   */
  #row(labels, changes, name) {
    const row = create("p", { className: "changes" });
    row.append(...labels, ...changes.map(({ label, line }) => {
      const button = Object.assign(marked("button", label), { type: "button", value: line });
      if (name) button.ariaLabel = `${name}: ${label}`;
      button.onclick = () => {
        if (!this.#settings.element.contains(button)) this.focus(true); // it is about to go
        if (line) this.#actions.tryChange(line);
        else this.#actions.closeTry();
      };
      return button;
    }));
    return row;
  }

  /**
   * @param {TryResult} result
   * @param {TryState} trying
   * @param {string} language
   */
  #resultOf({ cards, verdict, parting, notes = [] }, { sandbox }, language) {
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
    return [marked("p", verdict, "verdict"), pair, ...parting.line ? [step] : [],
      ...notes.map((note) => marked("p", note, "note")), this.#linksOf(sandbox, language)];
  }

  /**
   * @param {string} sandbox
   * @param {string} language
   */
  #linksOf(sandbox, language) {
    const row = create("p", { className: "links" });
    if (!sandbox) return row;
    const copier = create("button", { type: "button", className: "link", textContent: word(language, "try-copy") });
    copier.onclick = async () => setText(copier, word(language, await copyItem(this.#actions.tryAddress).choose() || ""));
    const lines = create("a", { href: sandbox, textContent: word(language, "try-lines") });
    if (window.parent !== window) lines.target = "_blank";
    lines.onclick = this.#actions.leave;
    row.append(lines, copier);
    return row;
  }
}
