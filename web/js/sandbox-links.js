// No section draws the sandbox, so a chapter's link to it carries the way back.
import { postKey } from "./post.js";

export function wireSandboxLinks() {
  const back = new URL(location.pathname, location.href);
  for (const node of document.querySelectorAll('article :is(h1, h2, a[href*="/sandbox/"])')) {
    if (node instanceof HTMLAnchorElement) {
      const keys = new URLSearchParams(node.hash.slice(1));
      keys.set(postKey, back.href);
      node.hash = keys.toString();
    } else {
      back.hash = node.id;
    }
  }
}
