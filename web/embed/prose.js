// Lets the links and buttons of the text move the figures. Nothing is bound to an element, so text
// that the page adds later counts too.
import { currentLink, Link } from "../js/fragment.js";
import { asideOf, unfold } from "./aside.js";
import { figureByID, reducedMotion, tagName, word } from "./basics.js";
import { askCueAround } from "./cues.js";

/** @typedef {import("./element.js").Figure} Figure */

export const pressable = "a[href], button";

const hasStop = (/** @type {Figure} */ figure, /** @type {string} */ stop) =>
  figure.view?.stops?.includes(stop) ?? true;

/**
 * The next figure below that has the stop, or else the nearest above. If none has it, the nearest
 * one will say so.
 * @param {Element} source
 * @param {string} stop
 */
function figureFor(source, stop) {
  const all = /** @type {Figure[]} */ ([...document.querySelectorAll(tagName)]);
  const below = all.filter((f) =>
    source.compareDocumentPosition(f) & Node.DOCUMENT_POSITION_FOLLOWING);
  const order = [...below, ...all.filter((f) => !below.includes(f)).reverse()];
  const isApart = (/** @type {Figure} */ f) => Number(asideOf(f) !== asideOf(source));
  order.sort((a, b) => isApart(a) - isApart(b));
  // On slides and in tabs, a figure that can be seen comes first.
  order.sort((a, b) => Number(!a.view?.visible) - Number(!b.view?.visible));
  return order.find((f) => f.view?.stops?.includes(stop)) ?? order.find((f) => hasStop(f, stop)) ??
    order.at(0);
}

/** The keys of a link to this page. Some site generators make such links absolute. */
function ownKeys(/** @type {Element} */ source) {
  if (!(source instanceof HTMLAnchorElement)) return new Link();
  const link = new Link(source.getAttribute("href") ?? "");
  const isHere = !link.page || new Link(source.href).page === currentLink().page;
  return isHere ? new Link(source.hash) : new Link();
}

/** @param {MouseEvent} event */
function press(event) {
  const source = event.target instanceof Element && event.target.closest(pressable);
  if (!source || source.closest(tagName) || event.ctrlKey || event.metaKey || event.shiftKey) return;
  const keys = ownKeys(source);
  const stop = source.getAttribute("data-moment") ?? keys.get("at");
  if (!stop) return;
  const id = source.getAttribute("data-figure") ?? keys.get("figure");
  const figure = id ? figureByID(id) : figureByID(keys.fragment) ?? figureFor(source, stop);
  if (!figure && !id) return;
  if (source.matches("a")) {
    event.preventDefault();
    event.stopPropagation(); // a client-side router would follow it anyway
  }
  if (!figure?.view) {
    const nearest = figureFor(source, stop)?.view;
    return nearest?.warn(word(nearest.language, "no-figure", { id: id ?? "" }));
  }
  unfold(figure);
  if (!askCueAround(source, figure, stop)) figure.view.go(stop);
  bringIntoView(figure);
}

/** A pinned figure may show only its picture, and that is enough. */
export function bringIntoView(/** @type {Figure} */ figure) {
  const { view } = figure;
  if (!view || view.inView || view.share > 0 && getComputedStyle(figure).position === "sticky") return;
  figure.scrollIntoView({ block: "nearest", behavior: reducedMotion.matches ? "instant" : "smooth" });
}

/** @param {HTMLElement} paragraph which has data-moment */
export function figureLedBy(paragraph) {
  const { figure: id, moment = "" } = paragraph.dataset;
  if (id) return figureByID(id);
  const first = /** @type {Figure | null | undefined} */
    (paragraph.closest("section, article, body")?.querySelector(tagName));
  return first && hasStop(first, moment) ? first : figureFor(paragraph, moment);
}

export function listenToProse() { addEventListener("click", press, true); }
