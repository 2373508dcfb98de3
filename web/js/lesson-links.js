// A chapter's link to a lesson or to the sandbox carries the way back to that link.
import { postKey } from "./post.js";

export function wireLessonLinks() {
  for (const link of document.querySelectorAll("a[data-lesson-link]")) {
    if (!(link instanceof HTMLAnchorElement)) continue;
    const keys = new URLSearchParams(link.hash.slice(1));
    keys.set(postKey, new URL(`${location.pathname}#${link.id}`, location.href).href);
    link.hash = keys.toString();
  }
}
