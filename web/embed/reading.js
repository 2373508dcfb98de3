// Finds the paragraph that is being read, and lets it move its figure: the last one that has come up
// to the reading line. Nothing is bound to an element, so text that the page adds later counts too.
import { cueOf, cueSelector, figureCuedBy, paragraphOf } from "./cues.js";
import { figureLedBy, pressable } from "./prose.js";
import { views } from "./schedule.js";
import { lightTermsOf, operatesFigure } from "./terms.js";

/** @typedef {import("./element.js").Figure} Figure */

/** An element with data-moment is a cue that names only a stop, and counts as the reader's own press. */
const markSelector = `${cueSelector}, [data-moment]:not(${pressable})`;

/** How far under a picture that is pinned above the text a cue's paragraph takes over, in pixels. */
const underPicture = 90;

/** How far above the line a paragraph with data-moment may end, as a share of the viewport. */
const momentSlack = 0.05;

/** How far a reader who has pressed a figure can scroll without going on, as a share of the viewport. */
const pressHolds = 0.22;

/** In milliseconds. A paragraph that is passed in less time is not shown. */
const dwellTime = 90;

/** @returns {Element | null} an element or its holder, if that stays in view while another scrolls by */
function pinOf(/** @type {Element} */ element, /** @type {Element} */ other) {
  for (let /** @type {Element | null} */ e = element; e && !e.contains(other); e = e.parentElement) {
    if (["sticky", "fixed"].includes(getComputedStyle(e).position)) return e;
  }
  return null;
}

const isTurnedOff = (/** @type {HTMLElement} */ cue) => !!cue.closest(`[data-highwater-cues="off"]`);

/** A cue that has a still moves only a figure that stays in view. Any other figure is its reader's alone. */
const movesFigure = (/** @type {Figure} */ figure, /** @type {HTMLElement} */ mark) =>
  !mark.hasAttribute("data-highwater-still") || !isTurnedOff(mark) && !!pinOf(figure, paragraphOf(mark));

/**
 * The middle of the viewport, or a line in the part of it that a sticky figure leaves to the text.
 * @param {Element} figure
 * @param {Element} paragraph
 */
function readingLine(figure, paragraph) {
  const pin = pinOf(figure, paragraph), middle = innerHeight / 2;
  if (!pin) return middle;
  const text = paragraph.getBoundingClientRect(), style = getComputedStyle(pin);
  const { left, right, top, bottom, height } = pin.getBoundingClientRect();
  if (right <= text.left || left >= text.right) return middle;
  const hasCue = !paragraph.hasAttribute("data-moment");
  // Until it has stuck, the figure is lower, and the paragraph after it would always be on the line.
  if (hasCue && style.top !== "auto") return parseFloat(style.top) + height + underPicture;
  if (bottom <= 0 || top >= innerHeight) return middle;
  return top > innerHeight - bottom && text.top < bottom ? top / 2 : (bottom + innerHeight) / 2;
}

/** @returns {Map<Figure, HTMLElement[]>} the marks of each figure, from the top */
function marksByFigure() {
  const found = new Map();
  for (const mark of document.querySelectorAll(markSelector)) {
    if (!(mark instanceof HTMLElement) || mark.closest("details:not([open]) > :not(summary)")) continue;
    if (!mark.getClientRects().length && !paragraphOf(mark).getClientRects().length) continue;
    const figure = mark.matches(cueSelector) ? figureCuedBy(mark) : figureLedBy(mark);
    if (figure?.view) found.set(figure, [...found.get(figure) ?? [], mark]);
  }
  return found;
}

/** @returns {Element | null} what follows a paragraph, even outside its parent */
const blockAfter = (/** @type {Element | null} */ node) =>
  node && (node.nextElementSibling ?? blockAfter(node.parentElement));

/**
 * Whether the reader has gone on from a cue to text that has none. At a heading, a figure just leaves.
 * @param {Figure} figure
 * @param {HTMLElement | null} mark the last one reached
 */
function hasPassed(figure, mark) {
  if (!mark?.matches(cueSelector)) return false;
  const next = blockAfter(paragraphOf(mark));
  const top = next?.matches("p, li, ul, ol") ? next.getBoundingClientRect().top : Infinity;
  return top < innerHeight && (top <= 0 || top <= readingLine(figure, paragraphOf(mark)));
}

/**
 * A cue holds from the line on, unless the page has turned it off. A moment holds only on the line.
 * @param {Figure} figure
 * @param {HTMLElement} mark
 */
function isReached(figure, mark) {
  const isCue = mark.matches(cueSelector);
  const paragraph = isCue ? paragraphOf(mark) : mark;
  const { top, bottom } = paragraph.getBoundingClientRect();
  if (top >= innerHeight || isCue && isTurnedOff(mark)) return false;
  if (bottom <= 0) return isCue;
  const line = readingLine(figure, paragraph);
  return top <= line && (isCue || bottom >= line - momentSlack * innerHeight);
}

/** @type {WeakMap<EventTarget, number>} the top of a figure's first cue when its reader last pressed it */
const pressedAt = new WeakMap();

/**
 * A paragraph that stays in view does not tell how far the page has scrolled, but its holder does.
 * @param {Figure} figure
 * @param {HTMLElement[]} marks
 */
function topOfText(figure, marks) {
  const paragraph = paragraphOf(marks[0]);
  return (pinOf(paragraph, figure)?.parentElement ?? paragraph).getBoundingClientRect().top;
}

/**
 * A press is newer than the scrolling before it, so a cue that has not come yet must not undo it.
 * @param {Event} event
 */
function notePress(event) {
  const figure = /** @type {Figure} */ (event.target);
  if (operatesFigure(event)) holdCues(figure);
}

/** Leaves a figure to its reader until the page has scrolled on. */
export function holdCues(/** @type {Figure} */ figure) {
  const marks = marksByFigure().get(figure);
  if (!marks || !marks[0].matches(cueSelector)) return;
  pressedAt.set(figure, topOfText(figure, marks));
  dropArriving(figure);
}

/**
 * A reader who has pressed a figure may scroll a little to finish a paragraph, and keeps the figure.
 * @param {Figure} figure
 * @param {HTMLElement[]} marks
 */
function isHeldByPress(figure, marks) {
  const isNear = Math.abs(topOfText(figure, marks) - (pressedAt.get(figure) ?? Infinity)) < pressHolds * innerHeight;
  if (!isNear) pressedAt.delete(figure);
  return isNear;
}

/** @type {WeakMap<object, HTMLElement | null>} the mark that the view of each figure has been told of */
const followed = new WeakMap();

/** @type {WeakMap<object, Element | null>} the paragraph of each view's cue, which the page may since have moved */
const cuedParagraphs = new WeakMap();

/** @type {Map<Figure, {mark: HTMLElement | null, timer: number}>} marks that have only just been reached */
const arriving = new Map();

/** @param {Figure} figure */
function dropArriving(figure) {
  clearTimeout(arriving.get(figure)?.timer);
  arriving.delete(figure);
}

/**
 * @param {Figure} figure
 * @param {HTMLElement | null} mark
 */
function follow(figure, mark) {
  const { view } = figure;
  if (!view) return;
  const before = followed.get(view);
  followed.set(view, mark);
  cuedParagraphs.get(view)?.removeAttribute("data-cued");
  if (mark && !mark.matches(cueSelector)) {
    view.go(mark.dataset.moment ?? "");
    return;
  }
  const goesBack = !!mark && !!before && !!(before.compareDocumentPosition(mark) & Node.DOCUMENT_POSITION_PRECEDING);
  cuedParagraphs.set(view, mark && paragraphOf(mark));
  cuedParagraphs.get(view)?.setAttribute("data-cued", "");
  view.followCue(mark && cueOf(mark), !goesBack);
  lightTermsOf(mark && paragraphOf(mark), figure);
}

/**
 * @param {Figure} figure
 * @param {HTMLElement[]} marks
 */
function look(figure, marks) {
  const { view } = figure;
  if (!view) return;
  const moving = marks.filter((mark) => movesFigure(figure, mark));
  for (const mark of marks) {
    if (mark.hasAttribute("data-highwater-still")) mark.toggleAttribute("data-moves", moving.includes(mark));
  }
  if (!followed.has(view)) {
    if (!moving.length) return;
    followed.set(view, null);
    view.expectCues(moving.filter((mark) => mark.matches(cueSelector)).map(cueOf));
  }
  if (moving.length && isHeldByPress(figure, marks)) return;
  const mark = moving.findLast((other) => isReached(figure, other)) ?? null;
  figure.toggleAttribute("data-passed", hasPassed(figure, mark));
  const earlier = arriving.get(figure);
  if (earlier && earlier.mark === mark) return;
  dropArriving(figure);
  if (mark === followed.get(view)) return;
  if (!(mark ?? followed.get(view))?.matches(cueSelector)) return follow(figure, mark);
  arriving.set(figure, { mark, timer: window.setTimeout(() => {
    arriving.delete(figure);
    follow(figure, mark);
  }, dwellTime) });
}

let isLooking = false;

export function followReader() {
  if (isLooking || !views.size) return;
  isLooking = true;
  requestAnimationFrame(() => {
    isLooking = false;
    for (const [figure, marks] of marksByFigure()) look(figure, marks);
  });
}

export function listenToReading() {
  for (const type of ["pointerup", "click", "keydown"]) addEventListener(type, notePress, true);
  for (const type of ["scroll", "resize", "toggle"]) {
    addEventListener(type, followReader, { capture: true, passive: true });
  }
}
