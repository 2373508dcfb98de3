// Shows the learner's progress on a page that lists routes and lessons.
import { completed, lastPlace, solvedLessons } from "./progress.js";

/** @type {(selector: string, within?: ParentNode) => HTMLElement[]} */
const all = (selector, within = document) =>
  /** @type {HTMLElement[]} */ ([...within.querySelectorAll(selector)]);

/** @param {HTMLElement} route */
const required = (route) => all("[data-lesson]:not([data-optional])", route);

/**
 * Finds the link by which a route continues: the lesson that was left unfinished, at its stop; or
 * else the first one that is not completed; or else the end page, if this is not it.
 * @param {HTMLElement} route
 * @returns {{href: string, title: string} | null}
 */
export function continuation(route) {
  const [done, place] = [completed(), lastPlace()];
  const open = (/** @type {HTMLElement} */ item) => !done.includes(item.dataset.lesson ?? "");
  const left = all("[data-lesson]", route).find((item) =>
    place.route === route.dataset.route && item.dataset.lesson === place.lesson && open(item));
  const item = left ?? required(route).find(open) ?? route.querySelector(".review");
  const link = item?.querySelector("a");
  if (!link) return null;
  const at = left && /^[\w-]+$/.test(place.stop) ? `&at=${place.stop}` : "";
  return { href: link.href + at, title: link.textContent ?? "" };
}

/**
 * @param {HTMLElement} node has its sentence in data-count
 * @param {number} n
 * @param {number} of
 */
function showCount(node, n, of) {
  node.textContent = (node.dataset.count ?? "").replace("%n", `${n}`).replace("%of", `${of}`);
}

/**
 * @param {HTMLElement} route
 * @param {string[]} done
 */
function showStanding(route, done) {
  const lessons = required(route);
  const n = lessons.filter((item) => done.includes(item.dataset.lesson ?? "")).length;
  const begun = n > 0 || lastPlace().route === route.dataset.route;
  const [standing, count, resume] = [".standing", "[data-count]", ".resume"]
    .map((selector) => all(selector, route)[0]);
  standing.hidden = false;
  Object.assign(all("progress", route)[0], { max: lessons.length, value: n });
  showCount(count, n, lessons.length);
  const solved = lessons.filter((item) => solvedLessons().includes(item.dataset.lesson ?? ""));
  for (const tasks of all(".tasks", route)) showCount(tasks, solved.length, lessons.length);
  const next = continuation(route);
  if (!begun) return;
  resume.hidden = !next;
  resume.setAttribute("href", next?.href ?? "");
  resume.textContent = n === lessons.length ? next?.title ?? "" : resume.dataset.continue ?? "";
}

function show() {
  const done = completed();
  for (const item of all("[data-lesson]")) {
    all(".read", item)[0].hidden = !done.includes(item.dataset.lesson ?? "");
  }
  for (const route of all("[data-route]")) showStanding(route, done);
}

show();
for (const type of ["pageshow", "storage"]) window.addEventListener(type, show);
