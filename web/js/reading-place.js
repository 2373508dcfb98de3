// Keeps the reader's place when the window changes its width, as when a phone is turned. A browser
// holds on to what is at the top edge, if to anything, and in a chapter that is the sticky bar.

/**
 * @typedef {object} Place
 * @property {Element} block the paragraph or figure that is being read
 * @property {number} share of its height that lies above the reading line
 * @property {number} top where it was last seen in the window
 */

/** The reader is taken to look this far down the window. */
export const readingLine = 0.4;

/** Its size is the window's. innerHeight is not, while a turned phone briefly zooms out. */
const root = document.documentElement;

const blocks = ":is(h1, h2, h3, p, li, tr, pre, fieldset, highwater-figure):not(highwater-figure *)";

const isSticky = (/** @type {Element | null} */ element) => !!element && getComputedStyle(element).position === "sticky";

/** Whether the block of a cue, or of a passage's first one, has come up to the middle of the window. */
const hasBegun = (/** @type {Element | null | undefined} */ moment) =>
  !!moment && moment.getBoundingClientRect().top <= root.clientHeight / 2;

/** A figure beside the text marks no place once its cues have begun. */
const isCued = (/** @type {Element} */ block) => block.matches("highwater-figure") && isSticky(block) &&
  hasBegun(block.closest(".passage")?.querySelector(".moment"));

/** A browser may lay out the text of a closed fold. */
const isShown = (/** @type {Element} */ block) =>
  block.getClientRects().length > 0 && !block.closest("details:not([open]) > :not(summary)") && !isCued(block);

/** The line on which a block is read, in pixels. */
const lineOfReading = () => readingLine * root.clientHeight;

/** A cue's paragraph beside its picture is read wherever it stands. */
const isBeingRead = (/** @type {Element} */ block) => block.matches(".moment > div > :first-child") &&
  isSticky(block.parentElement) && hasBegun(block.closest(".moment")) && isMostlyInView(block);

/** How far the text of a passage has been held back, to stay in view. */
function heldBack(/** @type {Element} */ block) {
  const text = block.closest(":is(.moment, .invitation) > div"), holder = text?.parentElement;
  return text && holder && isSticky(text) ? text.getBoundingClientRect().top - holder.getBoundingClientRect().top : 0;
}

/** @param {Element} block */
function isMostlyInView(block) {
  const { top, bottom, height } = block.getBoundingClientRect();
  return Math.min(bottom, root.clientHeight) - Math.max(top, 0) > Math.min(height, root.clientHeight) / 2;
}

/**
 * A game in view comes before the text around it. The top of the page needs no keeping.
 * @param {Element} text
 * @returns {Place | undefined}
 */
function findPlace(text) {
  const shown = [...text.querySelectorAll(blocks)].filter(isShown);
  const block = shown.find((other) => other.hasAttribute("machine") && isMostlyInView(other)) ??
    shown.findLast(isBeingRead) ??
    shown.find((other) => other.getBoundingClientRect().bottom > lineOfReading()) ?? shown.at(-1);
  if (!block || scrollY <= 0) return undefined;
  const { top, height } = block.getBoundingClientRect();
  const share = Math.min(Math.max((lineOfReading() - top) / Math.max(height, 1), 0), 1);
  return { block, top, share: isBeingRead(block) ? 0 : share };
}

/**
 * Puts a place on the reading line, or as near to it as shows the most of its block.
 * @param {Place} place
 */
function returnTo(place) {
  const { height } = place.block.getBoundingClientRect();
  const spare = root.clientHeight - height;
  const onLine = lineOfReading() - place.share * height;
  const mostInView = Math.min(Math.max(onLine, Math.min(spare, 0)), Math.max(spare, 0));
  // A still may make its paragraph higher than the window, and the words come first.
  const underBar = 52, keepsWords = !place.share && place.block.querySelector("[data-highwater-still]");
  const wanted = keepsWords ? Math.max(mostInView, underBar) : mostInView;
  scrollBy({ top: topAtRest(place.block) - wanted, behavior: "instant" });
  place.top = place.block.getBoundingClientRect().top;
}

/** @returns {Element | undefined} nothing at the top of the page */
export const blockBeingRead = (/** @type {Element} */ text) => findPlace(text)?.block;

/** Scrolls so that a block is the one that is being read. */
export const bringToLine = (/** @type {Element} */ block) => returnTo({ block, share: 0, top: 0 });

/** Where a block would stand in the window if its passage did not hold it back. */
export function topAtRest(/** @type {Element} */ block) {
  const passage = isSticky(block) && block.closest(".passage");
  return (passage || block).getBoundingClientRect().top - heldBack(block);
}

/** @param {Element} text */
export function keepReadingPlace(text) {
  let width = root.clientWidth, height = text.clientHeight;
  let place = findPlace(text);
  // Figures get their new layouts one by one, so the place is held until the reader does something.
  let isHeld = false;
  const follow = () => {
    if (width !== root.clientWidth || isHeld && height !== text.clientHeight) {
      isHeld = true;
      if (place) returnTo(place);
    } else if (!place || !isShown(place.block) || Math.abs(place.block.getBoundingClientRect().top - place.top) > 1) {
      isHeld = false;
      place = findPlace(text);
    }
    [width, height] = [root.clientWidth, text.clientHeight];
  };
  for (const type of ["pointerdown", "keydown", "hashchange"]) {
    addEventListener(type, () => { isHeld = false; }, { capture: true });
  }
  addEventListener("scroll", follow, { passive: true });
  new ResizeObserver(follow).observe(text);
}
