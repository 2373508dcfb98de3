// The front page: "Continue" and the box. Without this script the page shows no progress.
import "./box-drop.js";
import { wireBox } from "./box.js";
import { Link } from "./fragment.js";
import { scenesOf } from "./marks.js";
import { completed, lastPlace, readScenes } from "./progress.js";
import { speak } from "./say.js";

const $ = (id) => document.getElementById(id);
const { root, lang, lessons } = document.documentElement.dataset;

// The pages that have taken over sections of this one, by the first word of their former anchors.
const moved = new Map([["terms", "glossary"], ["term", "glossary"], ["truth", "accuracy"],
  ["files", "accuracy"], ["authors", "authors"], ["builder", "authors"]]);

// offerContinue leads to the lesson that was left unfinished, or else on through the chapters.
function offerContinue() {
  const { route, lesson, stop } = lastPlace();
  const chapters = [...document.querySelectorAll("[data-route]")];
  const read = (chapter) => readScenes(scenesOf(chapter)).length;
  const last = chapters.find((c) => c.dataset.route === route) ?? chapters.findLast(read);
  const inLesson = lessons.split(" ").includes(lesson) && !completed().includes(lesson);
  const isOpen = (c) => read(c) < scenesOf(c).length || !scenesOf(c).length; // levels have no last scene
  const chapter = last && chapters.slice(chapters.indexOf(last)).find(isOpen);
  const link = $("learn");
  if (inLesson) {
    link.href = new Link(`${root}${lang}/${lesson}/`).with({ route, at: stop });
    link.textContent = link.dataset.continue;
  } else if (chapter) {
    link.href = chapter.querySelector("a").href;
    if (read(chapter)) link.hash = "continue";
    link.textContent = `${link.dataset.continue}: ${chapter.querySelector("h3").textContent}`;
  }
}

// openTarget follows a former anchor.
function openTarget() {
  const page = moved.get(location.hash.slice(1).split("-")[0]);
  if (page) location.replace(`${root}${lang}/${page}/${location.hash}`);
}

// holdHeading keeps the words beside the figure in their place when its steps make it grow.
function holdHeading() {
  const { style } = $("welcome");
  $("story").addEventListener("click", () => style.setProperty("--heading-row",
    getComputedStyle($("welcome")).gridTemplateRows.split(" ")[0]), true);
  window.addEventListener("resize", () => style.removeProperty("--heading-row"));
}

holdHeading();
offerContinue();
speak(lang);
wireBox();
openTarget();
window.addEventListener("hashchange", openTarget);
window.addEventListener("pageshow", offerContinue); // back from a lesson
