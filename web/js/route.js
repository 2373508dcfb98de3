// The route in the player: the place in the header, the way on, and the record of progress.
import { byID, el, part } from "./dom.js";
import { isFromFile } from "./link.js";
import { say } from "./program.js";
import { completed, leaveAt, record } from "./progress.js";
import { language, t } from "./say.js";

/**
 * @typedef {{lesson: string, label: string, line: string}} Step
 * @typedef {{id: string, title: string, position: string, lessons: string[], next: Step,
 *   optional: Step[], before?: Step[]}} Route
 * @typedef {{lesson: string, part: string, stop: string, panel: string, atEnd: boolean,
 *   playing: boolean, route?: Route, after?: {id: string, title: string, line: string},
 *   visit: import("./progress.js").Visit}} Status
 */

const framed = window.parent !== window;
const target = framed ? "_blank" : null; // a figure in an article stays a figure
const home = () => `${document.documentElement.dataset.root}${language()}/`;
const chapterAddress = (/** @type {Route} */ route) => `${home()}routes/${route.id}/`;

let recorded = "";
/** @type {string[]} */
let done = [];

/** @param {Status} s */
export function showRoute(s) {
  const now = JSON.stringify([s.lesson, s.stop, s.route?.id, s.visit]);
  if (now !== recorded) {
    recorded = now;
    record(s.lesson, s.visit);
    done = completed();
    if (s.route && !framed && !isFromFile(s.lesson)) {
      leaveAt({ route: s.route.id, lesson: s.lesson, stop: s.stop });
    }
  }
  part(byID("part"), [s.part, s.route, s.lesson, done],
    () => s.route ? place(s.route, s.lesson) : s.part);
  byID("route").hidden = !s.route;
  part(byID("route"), [s.route?.id, s.route?.title], () => s.route &&
    el("a", { href: chapterAddress(s.route), target }, s.route.title));
  const steps = s.atEnd && !s.playing ? onward(s) : [];
  byID("next").hidden = !steps.length;
  part(byID("next"), [steps, s.route?.id],
    () => steps.map((step, i) => link(step, s.route, i === 0)));
  const needed = (s.route?.before ?? []).filter((step) => !done.includes(step.lesson));
  part(byID("before"), [needed, s.route?.id], () => needed.length === 0 ? [] :
    [el("span", {}, t("route-before")), needed.map((step) => link(step, s.route, false))]);
  if (s.panel === "review" && s.route) { // typed in the console
    const address = chapterAddress(s.route);
    queueMicrotask(() => {
      say("panel review");
      location.assign(address);
    });
  }
}

/**
 * @param {Route} route
 * @param {string} lesson
 */
function place(route, lesson) {
  const n = route.lessons.filter((id) => done.includes(id)).length;
  const progress = t("route-progress", { n, of: route.lessons.length });
  const index = route.lessons.indexOf(lesson);
  // The stop's number stands on the same bar, so this one says what it counts.
  const position = index < 0 ? route.position
    : t("route-lesson", { n: index + 1, of: route.lessons.length });
  return el("span", { class: "route", title: progress },
    el("span", { class: "chapter" }, route.title),
    el("span", { class: "pips", role: "img", "aria-label": progress }, route.lessons.map((id) =>
      el("i", { class: `${done.includes(id) ? "done" : ""} ${id === lesson ? "here" : ""}` }))),
    el("span", { class: "position" }, position));
}

/**
 * @param {Status} s
 * @returns {Step[]} the next step, then the optional lessons that it skips
 */
function onward({ route, after }) {
  if (route) return [route.next, ...route.optional];
  if (!after) return [];
  return [{ lesson: after.id, label: t("next-lesson", { title: after.title }), line: after.line }];
}

/**
 * @param {Step} step
 * @param {Route | undefined} route
 * @param {boolean} main
 */
function link({ lesson, label, line }, route, main) {
  const look = { class: main ? "go" : "optional", "data-key": main ? "next" : lesson,
    title: main ? null : label };
  const href = `#lesson=${encodeURIComponent(lesson)}${route ? `&route=${route.id}` : ""}`;
  return el("a", { ...look, href, "data-say": line }, label);
}
