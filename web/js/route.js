// The way from a lesson's page back to the book, or to the post from which it was opened.
import { addressOf, sectionOf } from "./book.js";
import { byID, setAttribute, text } from "./dom.js";
import { isFromFile } from "./link.js";
import { linkedPost } from "./post.js";
import { say } from "./program.js";
import { t } from "./say.js";

const framed = window.parent !== window; // a figure in an article stays a figure

/** Where the reader has entered the lesson. A reload keeps it. @type {import("./book.js").Place} */
let entry = history.state?.entry ?? { lesson: "" };

/** A reload keeps it too. @type {import("./post.js").Post | null} */
const post = framed ? null : history.state?.post ?? linkedPost();

const leadsToPost = () => !!post && (post.historyLength ?? history.length) === history.length;

/** @param {MouseEvent} event */
function stepBack(event) {
  if (!post?.historyLength || !leadsToPost()) return;
  event.preventDefault();
  history.back();
}

/**
 * Points the links at the post, or else at the section that draws the lesson. Returns that section.
 * @param {import("./book.js").Place} place
 * @param {string} [chapter] stands in for a section
 */
export function showWayBack(place, chapter) {
  const { lesson, variant, stop } = place;
  if (lesson !== entry.lesson || !entry.stop && stop) {
    entry = { lesson, variant, stop };
    if (!framed) history.replaceState({ ...history.state, entry, post }, "");
  }
  const section = isFromFile(lesson) ? ""
    : sectionOf(entry) ?? sectionOf({ lesson }) ?? (chapter && `routes/${chapter}/`);
  const toPost = leadsToPost() && post?.address;
  for (const link of [byID("part"), byID("next")]) {
    setAttribute(link, "href", toPost || addressOf(section || "contents/"));
    link.toggleAttribute("data-post", !!toPost);
    link.onclick = stepBack;
  }
  text(byID("part"), t(toPost || section ? "to-book" : "contents"));
  return section;
}

/**
 * @param {import("./book.js").Place & {panel: string, atEnd: boolean, playing: boolean,
 *   route?: {id: string}, incident?: object}} s
 */
export function showRoute(s) {
  const section = showWayBack(s, s.route?.id);
  const hasEnd = section || leadsToPost() && !s.incident; // a sandbox only pauses
  byID("next").hidden = framed || !hasEnd || !s.atEnd || s.playing;
  if (s.panel !== "review" && s.panel !== "lessons") return;
  queueMicrotask(() => { // a key, the steps or the console have asked for it
    say(`panel ${s.panel}`);
    if (s.panel === "review" && !framed) byID("part").click(); // it also knows the way to a post
    else window.open(addressOf(s.panel === "review" && section || "contents/"), framed ? "_blank" : "_self");
  });
}
