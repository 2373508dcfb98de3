// Shows the learner's progress on a page that lists chapters.
import { readScenes } from "./progress.js";

/** @type {(selector: string, within?: ParentNode) => HTMLElement[]} */
const all = (selector, within = document) =>
  /** @type {HTMLElement[]} */ ([...within.querySelectorAll(selector)]);

/**
 * @param {HTMLElement} node a chapter or one of its sections
 * @returns {string[]}
 */
export const scenesOf = (node) => node.dataset.scenes?.match(/\S+/g) ?? [];

/**
 * @param {HTMLElement} node has its sentence in data-count
 * @param {number} n
 * @param {number} of
 */
export const countText = (node, n, of) =>
  (node.dataset.count ?? "").replace("%n", `${n}`).replace("%of", `${of}`);

function show() {
  for (const chapter of all("li[data-route]")) {
    const [count] = all("[data-count]", chapter);
    const read = readScenes(scenesOf(chapter)).length;
    if (read) count.textContent = countText(count, read, scenesOf(chapter).length);
  }
}

show();
for (const type of ["pageshow", "storage"]) window.addEventListener(type, show);
