// Lets the text move the figures: links, buttons, and the paragraph that is being read. Nothing is
// bound to an element, so text that the page adds later counts too.
import { asideOf, unfold } from "./aside.js";
import { reducedMotion, tagName, word } from "./basics.js";
import { views } from "./schedule.js";

/** @typedef {import("./element.js").Figure} Figure */

const pressable = "a[href], button";

/** @param {string} id */
export function figureByID(id) {
  const target = document.getElementById(id);
  return /** @type {Figure | null} */ (target?.closest(tagName) ?? target?.querySelector(tagName) ?? null);
}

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

/** The fragment of a link to this page. Some site generators make such links absolute. */
function ownFragment(/** @type {Element} */ link) {
  if (!(link instanceof HTMLAnchorElement)) return "";
  const here = link.getAttribute("href")?.startsWith("#") ||
    link.href.split("#")[0] === location.href.split("#")[0];
  return here ? link.hash.slice(1) : "";
}

/** @param {MouseEvent} event */
function press(event) {
  const source = event.target instanceof Element && event.target.closest(pressable);
  if (!source || source.closest(tagName) || event.ctrlKey || event.metaKey || event.shiftKey) return;
  const fragment = ownFragment(source);
  const keys = new URLSearchParams(fragment);
  const stop = source.getAttribute("data-moment") ?? keys.get("at");
  if (!stop) return;
  const id = source.getAttribute("data-figure") ?? keys.get("figure");
  const figure = id ? figureByID(id) : figureByID(fragment) ?? figureFor(source, stop);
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
  figure.view.go(stop);
  if (!figure.view.inView) {
    figure.scrollIntoView({ block: "nearest", behavior: reducedMotion.matches ? "instant" : "smooth" });
  }
}

/** @param {HTMLElement} paragraph */
function figureLedBy(paragraph) {
  const { figure: id, moment = "" } = paragraph.dataset;
  if (id) return figureByID(id);
  const first = /** @type {Figure | null | undefined} */
    (paragraph.closest("section, article, body")?.querySelector(tagName));
  return first && hasStop(first, moment) ? first : figureFor(paragraph, moment);
}

/**
 * The middle of the viewport, or of the part that a sticky figure leaves to the text.
 * @param {Element} figure
 * @param {Element} paragraph
 */
function readingLine(figure, paragraph) {
  const text = paragraph.getBoundingClientRect();
  for (let /** @type {Element | null} */ e = figure; e && !e.contains(paragraph); e = e.parentElement) {
    if (!["sticky", "fixed"].includes(getComputedStyle(e).position)) continue;
    const { left, right, top, bottom } = e.getBoundingClientRect();
    if (right <= text.left || left >= text.right || bottom <= 0 || top >= innerHeight) break;
    return top > innerHeight - bottom && text.top < bottom ? top / 2 : (bottom + innerHeight) / 2;
  }
  return innerHeight / 2;
}

/** @type {Set<Element>} the paragraphs that were on the line last time */
let leading = new Set();
let looking = false;

/** A paragraph moves its figure when it reaches the line. */
export function followReader() {
  if (looking || !views.size) return;
  looking = true;
  requestAnimationFrame(() => {
    const before = leading;
    [looking, leading] = [false, new Set()];
    for (const paragraph of document.querySelectorAll(`[data-moment]:not(${pressable})`)) {
      const { top, bottom } = paragraph.getBoundingClientRect();
      if (!(paragraph instanceof HTMLElement) || bottom <= 0 || top >= innerHeight) continue;
      const figure = figureLedBy(paragraph);
      const line = figure ? readingLine(figure, paragraph) : NaN;
      if (!(top <= line && bottom >= line - 0.05 * innerHeight)) continue;
      leading.add(paragraph);
      if (!before.has(paragraph)) figure?.view?.go(paragraph.dataset.moment ?? "");
    }
  });
}

export function listenToProse() {
  addEventListener("click", press, true);
  addEventListener("scroll", followReader, { capture: true, passive: true });
}
