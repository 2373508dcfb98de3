// The address to which a lesson's page leads back from a figure in a post.
import { currentLink, Link } from "../js/fragment.js";
import { referringPage, webAddress } from "../js/post.js";
import { root } from "./basics.js";

/** The site's own pages, whose lessons lead to the book. The preview of a post has a version. */
const ownPage = "[data-root][data-build]:not([data-version])";

/** Reports whether a client-side router owns the fragment of the page's address. */
export const isRouted = () => /^[/!]/.test([...currentLink().keys()][0] ?? "");

/**
 * @param {string} anchor the id of the figure or its heading, if there is one
 * @returns {string} empty if the figure stands in no post that is known
 */
export function postAddress(anchor) {
  if (document.documentElement.matches(ownPage)) return "";
  const isAlone = location.origin + location.pathname === `${root}figure.html`;
  if (isAlone) return window.parent === window ? "" : referringPage();
  if (isRouted()) return webAddress(location.href);
  const place = anchor ? new Link().withAnchor(anchor) : new Link();
  return webAddress(String(place.on(currentLink().page)));
}
