// The way from a lesson's page back to the book.
import { addressOf, sectionOf } from "./book.js";
import { byID, setAttribute, text } from "./dom.js";
import { isFromFile } from "./link.js";
import { say } from "./program.js";
import { t } from "./say.js";

const framed = window.parent !== window; // a figure in an article stays a figure

/** Where the reader has entered the lesson. A reload keeps it. @type {import("./book.js").Place} */
let entry = history.state?.entry ?? { lesson: "" };

/**
 * Points the links at the section in which the detour began, and returns that.
 * @param {import("./book.js").Place} place
 * @param {string} [chapter] stands in for a section
 */
export function showWayBack(place, chapter) {
  const { lesson, variant, stop } = place;
  if (lesson !== entry.lesson || !entry.stop && stop) {
    entry = { lesson, variant, stop };
    if (!framed) history.replaceState({ entry }, "");
  }
  const section = isFromFile(lesson) ? ""
    : sectionOf(entry) ?? sectionOf({ lesson }) ?? (chapter && `routes/${chapter}/`);
  for (const id of ["part", "next"]) setAttribute(byID(id), "href", addressOf(section || "contents/"));
  text(byID("part"), t(section ? "to-book" : "contents"));
  return section;
}

/** @param {import("./book.js").Place & {panel: string, atEnd: boolean, playing: boolean, route?: {id: string}}} s */
export function showRoute(s) {
  const section = showWayBack(s, s.route?.id);
  byID("next").hidden = framed || !section || !s.atEnd || s.playing;
  if (s.panel !== "review" && s.panel !== "lessons") return;
  queueMicrotask(() => { // a key or the console has asked for it
    say(`panel ${s.panel}`);
    window.open(addressOf(s.panel === "review" && section || "contents/"), framed ? "_blank" : "_self");
  });
}
