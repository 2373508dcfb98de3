// The question or the task of a figure; publish/article writes their markup.
import { create, setAttributes, tagName, word } from "./basics.js";
import { cuedParagraphOf } from "./cues.js";
import { pieces } from "../js/markup.js";
import { refresh } from "./schedule.js";

/**
 * @typedef {import("./engine.js").Report} Report
 * @typedef {object} Stage what an exercise asks of its figure
 * @property {(again: boolean) => void} playOn from the stop at which it waits
 * @property {() => boolean} showsQuestion
 * @property {() => boolean} hasEnded
 * @property {(line: string, accepted: () => void) => void} move
 * @property {() => void} startAgain
 * @property {() => void} reveal scrolls the picture into view
 */

/** A question stands before a figure whose first press answers it. */
function questionBefore(/** @type {HTMLElement} */ figure) {
  const card = figure.previousElementSibling;
  return card?.matches("figure.highwater > [data-highwater=ask]") ? card : null;
}

/**
 * @param {HTMLElement} figure
 * @param {Stage} stage
 */
export function exerciseOf(figure, stage) {
  const card = questionBefore(figure) ?? figure.nextElementSibling;
  if (!(card instanceof HTMLFieldSetElement)) return null;
  if (card.dataset.highwater === "task") return new Task(card, stage);
  return card.dataset.highwater === "ask" ? new Prediction(card, stage) : null;
}

/** @param {HTMLElement} card */
const lastButton = (card) => /** @type {HTMLButtonElement} */ (card.lastElementChild);

/** How much of a question must be on screen for a reader to notice it, in pixels. */
const questionHead = 110;

/** One that is not shown yet has its place under the figure. */
export function isQuestionInView(/** @type {HTMLElement} */ figure) {
  const [shown] = (questionBefore(figure) ?? figure.nextElementSibling)?.getClientRects() ?? [];
  return Math.min(shown?.top ?? Infinity, figure.getBoundingClientRect().bottom) + questionHead <= innerHeight;
}

/** The first answer is judged when the picture has shown what happens. */
export class Prediction {
  /** @type {HTMLDetailsElement | null} it waits for its verdict */ #chosen = null;
  #begun = false;

  /**
   * @param {HTMLElement} card
   * @param {Stage} stage
   */
  constructor(card, stage) {
    this.card = card;
    this.stage = stage;
    new IntersectionObserver(refresh, { threshold: [0, 0.1, 0.2, 0.4, 0.6, 1] }).observe(card);
    const skip = lastButton(card);
    const begin = (/** @type {boolean} */ again) => {
      this.#begun = true;
      stage.playOn(again);
      if (!stage.hasEnded()) stage.reveal();
    };
    skip.hidden = false;
    skip.onclick = () => begin(true);
    for (const answer of card.querySelectorAll("details")) {
      answer.ariaLive = "polite";
      answer.onclick = (event) => {
        if (this.#begun) return;
        event.preventDefault();
        this.#chosen = answer;
        answer.dataset.chosen = "";
        begin(false);
      };
    }
  }

  /**
   * Changes the card's height without moving what the reader looks at: a cue's paragraph, or the figure.
   * @param {() => void} change
   */
  #resize(change) {
    const figure = /** @type {HTMLElement | null | undefined} */ (this.card.parentElement?.querySelector(tagName));
    const watched = figure && (cuedParagraphOf(figure) ?? figure);
    const top = () => watched?.getBoundingClientRect().top ?? 0;
    const before = top();
    change();
    const pushed = top() - before;
    if (pushed) scrollBy({ top: pushed, behavior: "instant" });
  }

  get #answers() { return [...this.card.querySelectorAll("details")]; }

  /** The index of the reader's prediction, or -1. */
  get answer() { return this.#answers.findIndex((answer) => answer.hasAttribute("data-chosen")); }

  /** @param {number} index of the prediction that the reader made before a detour, or -1 */
  recall(index) {
    this.#chosen = this.#answers[index] ?? null;
    this.#chosen?.setAttribute("data-chosen", "");
    this.#begun = !!this.#chosen;
  }

  /**
   * @param {Report | null} status
   * @param {string} failure
   */
  show(status, failure) {
    const isLater = !failure && !this.stage.showsQuestion();
    if (isLater !== this.card.hasAttribute("data-later")) this.#resize(() => this.card.toggleAttribute("data-later"));
    const isDue = status && (this.stage.hasEnded() || status.stop === this.card.dataset.judgedAt);
    const chosen = this.#chosen;
    if (!chosen || !failure && !isDue) return;
    this.#resize(() => { chosen.open = true; });
    this.#chosen = null;
  }
}

export class Task {
  #said = "";
  #over = false;

  /**
   * @param {HTMLElement} card
   * @param {Stage} stage
   */
  constructor(card, stage) {
    this.card = card;
    this.again = lastButton(card);
    this.result = /** @type {HTMLElement} */ (card.querySelector("[role=status]"));
    this.moves = [...card.querySelectorAll("button")].filter((button) => button.value);
    for (const button of this.moves) {
      button.onclick = () => {
        if (this.#over) return;
        if (this.again.hidden) this.#mark(button); // at once, though the simulator may be loading
        stage.reveal();
        stage.move(`move ${button.value}`, () => this.#mark(button));
      };
    }
    this.again.onclick = () => {
      this.moves.find((button) => button.hasAttribute("data-chosen"))?.focus({ preventScroll: true });
      this.#mark(null);
      stage.startAgain();
    };
  }

  /** @param {HTMLElement | null} chosen */
  #mark(chosen) {
    for (const button of this.moves) button.toggleAttribute("data-chosen", button === chosen);
    this.again.hidden = !chosen;
  }

  /**
   * @param {Report | null} status
   * @param {string} failure
   * @param {string} language
   */
  show(status, failure, language) {
    const goal = status?.playing ? undefined : status?.goal;
    const solved = goal?.done ? `*${word(language, "solved")}* ${goal.result}` : "";
    this.#over = !!(solved || goal?.undoLine);
    const text = solved || !this.#over && failure || (goal?.feedback ?? "");
    setAttributes(this.card, { "data-right": this.#over ? String(!!solved) : null });
    for (const button of this.moves) setAttributes(button, { "aria-disabled": String(this.#over) });
    if (text === this.#said) return;
    this.#said = text;
    this.result.replaceChildren(...pieces(text).map(({ text, code, emphasis }) =>
      code || emphasis ? create(code ? "code" : "b", { textContent: text }) : text));
  }
}
