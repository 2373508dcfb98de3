// A chapter's link to a lesson or to the sandbox carries the way back to that link.
import { Link } from "./fragment.js";
import { postKey } from "./post.js";

export function wireLessonLinks() {
  for (const link of document.querySelectorAll("a[data-lesson-link]")) {
    if (!(link instanceof HTMLAnchorElement)) continue;
    const back = new Link(location.origin + location.pathname).withAnchor(link.id);
    link.hash = new Link(link.hash).with({ [postKey]: String(back) }).fragment;
  }
}
