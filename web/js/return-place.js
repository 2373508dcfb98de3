// Every way back into a chapter leads to the paragraph and the step: Back, a reload, "Continue", the
// other language and a copied link. The browser only knows how far the page was scrolled, but asides
// have closed since, and figures may come late.
import { currentLink, Link } from "./fragment.js";
import { addressEvent, linkTo, placeIn } from "./place-link.js";
import { blockBeingRead, bringToLine, topAtRest } from "./reading-place.js";

/**
 * @typedef {import("./place-link.js").Place} Place
 * @typedef {HTMLElement & {view?: import("../embed/bare.js").Bare}} Figure
 */

const sceneSelector = ".scene, .awaited, #ending";
const blockSelector = `:is(h1, h2, h3, p, li, tr, pre, ${sceneSelector}):not(:is(${sceneSelector}, summary) p, :is(${sceneSelector}) *)`;

/** @returns {HTMLElement[][]} the blocks of each section, from its heading on */
function sectionsOf(/** @type {Element} */ text) {
  const /** @type {HTMLElement[][]} */ sections = [];
  for (const block of /** @type {NodeListOf<HTMLElement>} */ (text.querySelectorAll(blockSelector))) {
    if (block.matches("h1, h2, h3")) sections.push([]);
    sections.at(-1)?.push(block);
  }
  return sections;
}

const sceneOf = (/** @type {HTMLElement[]} */ section) => section.find((block) => block.dataset.scene)?.dataset.scene;

/** @returns {Figure | null} */
const figureOf = (/** @type {HTMLElement[]} */ section) =>
  section.find((block) => block.matches(".scene"))?.querySelector("highwater-figure") ?? null;

/**
 * The place that is being read. A figure in another section stands for itself, and always has its spot.
 * @param {Element} text
 * @param {Element} [figure]
 * @returns {Place | null} null at the top of the page
 */
function placeOf(text, figure) {
  const sections = sectionsOf(text), read = blockBeingRead(text);
  const holderOf = (/** @type {Element | undefined} */ node) =>
    node && sections.find((blocks) => blocks.some((block) => block.contains(node)));
  const section = holderOf(figure) ?? holderOf(read);
  if (!section) return null;
  const block = holderOf(read) === section ? read : figure, view = figureOf(section)?.view;
  const name = sceneOf(section), isUnique = name && sections.find((other) => sceneOf(other) === name) === section;
  return { section: isUnique ? name : String(sections.indexOf(section)),
    paragraph: section.findLastIndex((other) => other.contains(block ?? null)),
    spot: view && (figure || view.isReaders) ? view.spot : null };
}

/** @type {(text: Element, place: Place) => HTMLElement[] | undefined} */
const sectionAt = (text, { section }) => sectionsOf(text).find((blocks, i) => sceneOf(blocks) === section || String(i) === section);

/**
 * A scene beside its text has no box of its own.
 * @type {(text: Element, place: Place) => Element | undefined}
 */
function blockAt(text, place) {
  const section = sectionAt(text, place), block = section?.[Math.min(place.paragraph, section.length - 1)];
  return block?.querySelector("highwater-figure") ?? block;
}

/** Lets the place that is being held go. */
let release = () => {};

/**
 * Holds a place until the reader does something.
 * @param {Element} text
 * @param {Place} place
 * @param {number} [top] where its block stood in the window
 */
function holdPlace(text, place, top) {
  let { spot } = place;
  const hold = () => {
    const block = blockAt(text, place), view = figureOf(sectionAt(text, place) ?? [])?.view;
    if (!block) return;
    if (!block.closest("summary") || spot) block.closest("details")?.setAttribute("open", "");
    if (top === undefined) bringToLine(block);
    else scrollBy({ top: topAtRest(block) - top, behavior: "instant" });
    if (!spot || !view) return;
    view.returnTo(spot);
    spot = null;
  };
  release();
  const sizes = new ResizeObserver(hold), listeners = new AbortController();
  release = () => {
    sizes.disconnect();
    listeners.abort();
    history.scrollRestoration = "auto";
  };
  history.scrollRestoration = "manual";
  sizes.observe(text);
  const options = { capture: true, passive: true, signal: listeners.signal };
  for (const type of ["pointerdown", "keydown", "wheel"]) addEventListener(type, () => release(), options);
  const width = document.documentElement.clientWidth; // reading-place.js follows a change of that
  addEventListener("resize", () => width === document.documentElement.clientWidth || release(), options);
  addEventListener("highwater", () => spot && hold(), options); // the figure has come
}

/** @param {Element} text */
function followAddress(text) {
  const place = placeIn(currentLink());
  release();
  if (!place) return;
  history.replaceState(null, "", currentLink().page); // a reload must keep the place that the reader goes on to
  holdPlace(text, place);
}

/** @returns {string} the keys of the place that is being read; empty at the top of the page */
export function keysOfPlace(/** @type {Element} */ text) {
  const place = placeOf(text);
  return place ? linkTo(place).fragment : "";
}

const asidesOf = (/** @type {Element} */ text) => [...text.querySelectorAll("details.highwater-aside")];

/** Notes the place and the open asides in the browser's history, for a reader who may leave or reload. */
function noteLeaving(/** @type {Element} */ text) {
  const place = placeOf(text), block = place && blockAt(text, place);
  const open = asidesOf(text).map((aside) => aside.hasAttribute("open"));
  history.replaceState(place && block && { left: { keys: linkTo(place).fragment, top: topAtRest(block), open } }, "");
}

/** @param {HTMLElement} text */
export function keepPlace(text) {
  const left = history.state?.left, place = left?.keys && placeIn(new Link(left.keys));
  history.replaceState(null, "");
  for (const aside of asidesOf(text).filter((_, i) => left?.open?.[i])) aside.setAttribute("open", "");
  if (place) holdPlace(text, place, left.top);
  else followAddress(text);
  addEventListener("hashchange", () => followAddress(text));
  for (const type of ["scrollend", "beforeunload"]) addEventListener(type, () => noteLeaving(text));
  addEventListener("click", (event) => {
    const link = event.composedPath().find((node) => node instanceof HTMLAnchorElement);
    if (link && link.pathname !== location.pathname) noteLeaving(text);
  });
  text.addEventListener(addressEvent, (event) => {
    const own = placeOf(text, /** @type {Element} */ (event.target));
    if (own) /** @type {CustomEvent} */ (event).detail.address = String(linkTo(own).on(currentLink().page));
  });
}
