// The address to which a lesson's page leads back from a figure in a post.
import { currentLink, Link } from "../js/fragment.js";
import { referringPage, webAddress } from "../js/post.js";
import { unfold } from "./aside.js";
import { root, tagName } from "./basics.js";

/** The site's own pages, whose lessons lead to the book. The preview of a post has a version. */
const ownPage = "[data-root][data-build]:not([data-version])";

/** Reports whether a client-side router owns the fragment of the page's address. */
export const isRouted = () => /^[/!]/.test([...currentLink().keys()][0] ?? "");

/** A figure without an id is named by its number in the page. */
const anchorOf = (/** @type {Element} */ figure) =>
  figure.id || `highwater-${[...document.querySelectorAll(tagName)].indexOf(figure) + 1}`;

/** Shows the figure that the address names. It may sleep unseen behind its stills. A reload keeps its own place. */
export function returnToFigure() {
  const [visit] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType("navigation"));
  const figure = [...document.querySelectorAll(tagName)].find((other) => anchorOf(other) === currentLink().anchor);
  if (!figure || visit?.type !== "navigate") return;
  unfold(figure);
  const shown = figure.closest("figure.highwater") ?? figure;
  shown.scrollIntoView({ block: shown.clientHeight > innerHeight ? "start" : "center", behavior: "instant" });
}

/**
 * @param {Element} figure
 * @returns {string} empty if the figure stands in no post that is known
 */
export function postAddress(figure) {
  if (document.documentElement.matches(ownPage)) return "";
  const isAlone = location.origin + location.pathname === `${root}figure.html`;
  if (isAlone) return window.parent === window ? "" : referringPage();
  if (isRouted()) return webAddress(location.href);
  return webAddress(String(new Link().withAnchor(anchorOf(figure)).on(currentLink().page)));
}
