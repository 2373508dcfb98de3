// The post from which a reader has come to a lesson. A link names it in its key "back". An image's
// link may leave that key empty, since a post often has no address until it is published.
import { currentLink } from "./fragment.js";

/**
 * @typedef {object} Post
 * @property {string} address
 * @property {number} [historyLength] is set if the address is only that of the post's site. While
 *   the tab's history has this length, the post is one step back
 */

export const postKey = "back";

/** @returns {string} the address, or "" unless it is a plain http(s) one */
export function webAddress(/** @type {string} */ text) {
  const url = URL.canParse(text) ? new URL(text) : null;
  return url && /^https?:$/.test(url.protocol) && !url.username && !url.password ? url.href : "";
}

/** It is empty if the browser tells only the site, as it does by default across origins. */
export function referringPage() {
  const address = webAddress(document.referrer);
  return address && address !== `${new URL(address).origin}/` ? address : "";
}

/** @returns {Post | null} the post that the page's address names */
export function linkedPost() {
  const named = currentLink().get(postKey);
  if (named === null) return null;
  const address = named ? webAddress(named) : referringPage();
  if (address) return { address };
  const site = !named && history.length > 1 && webAddress(document.referrer);
  return site ? { address: site, historyLength: history.length } : null;
}
