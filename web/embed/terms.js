// Ties the words of the prose to the parts of a picture: pointing at either lights both.
// publish/article writes the words' elements, and viz/paint/vector the parts' places.
import { figuresAround, unfold } from "./aside.js";
import { figureByID, setAttributes, tagName } from "./basics.js";
import { playStillAround } from "./cue-stills.js";
import { askCueAround } from "./cues.js";
import { bringIntoView } from "./prose.js";

/** @typedef {import("./element.js").Figure} Figure */

const termSelector = "[data-object][data-kind]";

/** @type {{figure: Figure, name: string} | null} */
let lit = null;

/** @type {WeakMap<EventTarget, "term" | "reader">} who has last moved a figure */
const movedBy = new WeakMap();

const allTerms = () => /** @type {HTMLElement[]} */ ([...document.querySelectorAll(termSelector)]);

/**
 * The figure that a term names, or else the next one, unless a heading comes before that and there is
 * an earlier one.
 * @param {HTMLElement} term
 */
function figureOf(term) {
  if (term.dataset.figure) return figureByID(term.dataset.figure);
  const marks = [...document.querySelectorAll(`${tagName}, h1, h2, h3, h4, h5, h6`)];
  const follows = (/** @type {Element} */ mark) =>
    term.compareDocumentPosition(mark) & Node.DOCUMENT_POSITION_FOLLOWING;
  const figures = figuresAround(term);
  const next = figures.find(follows);
  const before = figures.findLast((figure) => !follows(figure));
  return (next === marks.find(follows) ? next ?? before : before ?? next) ?? null;
}

/**
 * @param {Figure | null} figure
 * @param {string} [name] of its object
 */
function light(figure, name = "") {
  const wanted = figure && name ? { figure, name } : null;
  if (wanted?.figure === lit?.figure && wanted?.name === lit?.name) return;
  lit?.figure.light("");
  lit = wanted;
  const own = allTerms().filter((term) => lit && term.dataset.object === name && figureOf(term) === figure);
  lit?.figure.light(name, own[0]?.dataset.standIn);
  for (const term of allTerms()) term.toggleAttribute("data-lit", own.includes(term));
}

/**
 * Lights what a paragraph speaks of, for as long as it has the figure. figure.css lights its words.
 * @param {Element | null} paragraph
 * @param {Figure} figure
 */
export function lightTermsOf(paragraph, figure) {
  const terms = /** @type {HTMLElement[]} */ ([...paragraph?.querySelectorAll(termSelector) ?? []]);
  figure.lightSoftly(terms.filter((term) => figureOf(term) === figure).map((term) => term.dataset.object ?? ""));
}

/**
 * The name of the smallest part under a pointer that the prose speaks of.
 * @param {Figure} figure
 * @param {MouseEvent} event
 */
function nameAt(figure, { clientX: x, clientY: y }) {
  const spoken = allTerms().filter((term) => figureOf(term) === figure).map((term) => term.dataset.object);
  let [found, least] = ["", Infinity];
  for (const part of spoken.length ? figure.shadowRoot?.querySelectorAll(".live [data-names]") ?? [] : []) {
    const { left, top, right, bottom, width, height } = part.getBoundingClientRect();
    const name = part.getAttribute("data-names")?.split(" ").find((word) => spoken.includes(word));
    if (name && x >= left && x <= right && y >= top && y <= bottom && width * height < least) {
      [found, least] = [name, width * height];
    }
  }
  return found;
}

/** @param {Event} event */
const termAt = ({ target }) =>
  /** @type {HTMLElement | null} */ (target instanceof Element ? target.closest(termSelector) : null);

/**
 * A hand that operates a figure is not asking what its parts are.
 * @param {Event} event
 * @returns {event is MouseEvent}
 */
const pointsAtPicture = (event) => event instanceof MouseEvent &&
  !event.composedPath().some((node) => node instanceof Element && node.matches(".overlay"));

/** @param {Event} event a pointer or the focus has arrived somewhere */
function point(event) {
  const term = termAt(event);
  const figure = /** @type {Figure | null} */ (event.target instanceof Element ? event.target.closest(tagName) : null);
  if (term) light(figureOf(term), term.dataset.object);
  else light(figure, figure && pointsAtPicture(event) ? nameAt(figure, event) : "");
}

/** Whether a press or a key operates the figure that is its target. */
export function operatesFigure(/** @type {Event} */ event) {
  const isControl = (/** @type {EventTarget} */ node) => node instanceof Element &&
    node.matches(".overlay, .controls :is(button, .slider)");
  const passesBy = event instanceof KeyboardEvent && ["Tab", "Shift"].includes(event.key);
  return !passesBy && event.composedPath().some(isControl);
}

/** @param {Event} event */
function noteHand(event) {
  if (event.target && operatesFigure(event)) movedBy.set(event.target, "reader");
}

/**
 * Whether it is where the reader has taken it, or by itself plays or waits for a decision.
 * @param {Figure} figure
 */
const isInUse = (figure) => movedBy.has(figure) ? movedBy.get(figure) === "reader"
  : figure.view?.waits || !!figure.shadowRoot?.querySelector(".play[data-state=playing]");

/**
 * Goes to the term's own moment, or else to its paragraph's cue or its object's moment.
 * A figure in use stays if it draws the object.
 * @param {HTMLElement} term
 */
function press(term) {
  const figure = figureOf(term);
  const { object = "", at, drawnAt } = term.dataset;
  light(figure, object);
  if (!figure || playStillAround(term, figure)) return;
  unfold(figure);
  figure.view?.wake();
  const isDrawn = figure.shadowRoot?.querySelector(`.live [data-names~="${CSS.escape(object)}"]`);
  const stays = !at && isDrawn && isInUse(figure);
  const stop = stays ? "" : at ?? drawnAt;
  const isCued = !stays && askCueAround(term, figure, at);
  if (stop || isCued) movedBy.set(figure, "term");
  if (stop && !isCued) figure.view?.go(stop);
  bringIntoView(figure);
}

/** Lets the keyboard reach the terms, also those that the page has added since. */
export function prepareTerms() {
  for (const term of allTerms()) setAttributes(term, { role: "button", tabindex: 0 });
}

export function listenToTerms() {
  addEventListener("pointermove", (event) => event.pointerType === "touch" || point(event), { passive: true });
  for (const type of ["pointerup", "click", "keydown"]) addEventListener(type, noteHand, true);
  addEventListener("focusin", point);
  addEventListener("click", (event) => {
    const term = termAt(event);
    if (term) press(term);
    else point(event);
  });
  addEventListener("keydown", (event) => {
    const term = termAt(event);
    if (!term || event.key !== "Enter" && event.key !== " ") return;
    event.preventDefault();
    event.stopPropagation(); // it would turn a slide
    press(term);
  }, true);
}
