// A chapter's page: the place in its contents, the record of progress and the definitions of terms.
import { fetchFigures } from "./awaited.js";
import { wireEnding } from "./ending.js";
import { currentLink } from "./fragment.js";
import { wireLessonLinks } from "./lesson-links.js";
import { countText, scenesOf } from "./marks.js";
import { wirePinning } from "./pinning.js";
import { lastChapter, leaveAt, leaveAtPlace, placeLeftIn, readScenes, recordScene } from "./progress.js";
import { keepReadingPlace, readingLine } from "./reading-place.js";
import { keepPlace, keysOfPlace } from "./return-place.js";
import { wireSource } from "./snippet.js";
import { defineTerm, wireTerms } from "./terms.js";

/** @type {(selector: string) => HTMLElement[]} */
const all = (selector) => /** @type {HTMLElement[]} */ ([...document.querySelectorAll(selector)]);

const contents = /** @type {HTMLDetailsElement} */ (all("#contents details")[0]);
const [summary] = all("#contents summary span");
const items = all("#contents li");
const headings = all("article :is(h1, h2):not(.highwater-aside *)");
const [text] = all("article");
const besideText = matchMedia("(min-width: 1800px)"); // as in chapter.css

// A scene has been read once half of it has been in view for so many milliseconds.
const readingTime = 2000;

// A look into this chapter leaves the place in another alone. Reading takes this many scrolls and milliseconds.
const reading = { scrolls: 3, time: 30_000 };
let scrolls = 0;
const route = document.documentElement.dataset.route ?? "";
const holdsPlace = () => scrolls >= reading.scrolls && performance.now() >= reading.time ||
  lastChapter() === route || !placeLeftIn(lastChapter());

function showPlace() {
  const current = items[Math.max(0, headings.findLastIndex((heading) =>
    heading.getBoundingClientRect().top < readingLine * innerHeight))];
  const scenes = items.filter((item) => scenesOf(item).length > 0);
  if (!current || current.hasAttribute("aria-current")) return;
  for (const item of items) item.removeAttribute("aria-current");
  current.setAttribute("aria-current", "location");
  summary.textContent = scenes.includes(current)
    ? countText(summary, scenes.indexOf(current) + 1, scenes.length) : current.textContent;
  contents.style.setProperty("--share", String((items.indexOf(current) + 1) / items.length));
}

function showProgress() {
  for (const item of items) item.classList.toggle("done", readScenes(scenesOf(item)).length > 0);
}

/** @type {Map<Element, number>} */
const timers = new Map();

const inView = new IntersectionObserver((entries) => {
  for (const { target, isIntersecting } of entries) {
    clearTimeout(timers.get(target));
    if (!isIntersecting) continue;
    timers.set(target, window.setTimeout(() => {
      recordScene(target.closest(".scene")?.getAttribute("data-scene") ?? "");
      if (holdsPlace()) leaveAt(route);
      showProgress();
    }, readingTime));
  }
}, { threshold: 0.5 });

/** @param {HTMLElement} scene */
function wireScene(scene) {
  if (scene.id === "ending") wireEnding(scene);
  else wireSource(scene);
  wirePinning(scene);
  if (scene.dataset.scene) inView.observe(scene.querySelector("highwater-figure") ?? scene);
}

const foldContents = () => { contents.open = besideText.matches; };

/** At the chapter's end there is no place to come back to, and "Continue" leads on. */
function notePlace() {
  const keys = keysOfPlace(text), hasEnded = text.getBoundingClientRect().bottom < innerHeight;
  if (keys && holdsPlace()) leaveAtPlace(route, hasEnded ? "" : keys);
}

/** Closes the contents, or else the aside in view. A figure has kept the key if it closed something of its own. */
function closeOnEscape(/** @type {KeyboardEvent} */ event) {
  if (event.key !== "Escape" || event.defaultPrevented || document.querySelector(":popover-open")) return;
  const isInView = (/** @type {HTMLElement} */ aside) => {
    const { top, bottom } = aside.getBoundingClientRect();
    return top < innerHeight && bottom > 0;
  };
  const asides = all(".highwater-aside[open]").filter(isInView);
  const open = contents.open && !besideText.matches ? contents : asides.find((aside) => aside.matches(":focus-within")) ?? asides[0];
  open?.removeAttribute("open");
  open?.querySelector("summary")?.focus();
}

/** Follows an anchor whose section has moved to another page. */
function followAnchor() {
  const target = document.querySelector(":target:not([data-lesson-link])");
  if (target instanceof HTMLAnchorElement) location.replace(target.href);
}

for (const link of all("a[data-definition]")) {
  defineTerm(link, { name: link.dataset.term ?? "", definition: link.dataset.definition ?? "" });
  link.addEventListener("click", (event) => event.ctrlKey || event.metaKey || event.preventDefault());
}
wireTerms();
wireLessonLinks();
addEventListener("load", followAnchor);
addEventListener("hashchange", followAnchor);
all(".scene, #ending").forEach(wireScene);
foldContents();
showPlace();
showProgress();
fetchFigures(wireScene);
keepReadingPlace(all("main")[0]);
keepPlace(text);
new IntersectionObserver((entries) => all("#contents")[0].toggleAttribute("data-alone", !entries.at(-1)?.isIntersecting))
  .observe(all("header")[0]);
for (const link of all("a.language")) {
  for (const type of ["pointerdown", "focus", "click"]) {
    link.addEventListener(type, () => { /** @type {HTMLAnchorElement} */ (link).hash = keysOfPlace(text); });
  }
}
addEventListener("scrollend", () => scrolls++);
addEventListener("scrollend", notePlace);
addEventListener("pagehide", notePlace);
document.addEventListener("visibilitychange", notePlace);
addEventListener("keydown", closeOnEscape);
besideText.addEventListener("change", foldContents);
for (const item of items) item.addEventListener("click", foldContents);
addEventListener("scroll", showPlace, { passive: true });
if (currentLink().anchor === "continue") {
  headings[items.findIndex((item) => !item.classList.contains("done"))]?.scrollIntoView({ behavior: "instant" });
}
