// The front page: "Continue" and the box. Without this script the page shows no progress.
import "./box-drop.js";
import { wireBox } from "./box.js";
import { scenesOf } from "./marks.js";
import { followFormerAnchor, unfinishedLesson } from "./migrate.js";
import { lastChapter, placeLeftIn, readScenes } from "./progress.js";
import { speak } from "./say.js";

const $ = (id) => document.getElementById(id);
const { lang } = document.documentElement.dataset;

// offerContinue leads to the lesson that was left unfinished, or else on through the chapters.
function offerContinue() {
  const route = lastChapter();
  const chapters = [...document.querySelectorAll("[data-route]")];
  const read = (chapter) => readScenes(scenesOf(chapter)).length;
  const last = chapters.find((c) => c.dataset.route === route) ?? chapters.findLast(read);
  const inLesson = unfinishedLesson();
  const isOpen = (c) => read(c) < scenesOf(c).length || !scenesOf(c).length; // levels have no last scene
  const place = last ? placeLeftIn(last.dataset.route) : "";
  const chapter = place ? last : last && chapters.slice(chapters.indexOf(last)).find(isOpen);
  const link = $("learn");
  if (inLesson) {
    link.href = inLesson;
    link.textContent = link.dataset.continue;
  } else if (chapter) {
    link.href = chapter.querySelector("a").href;
    link.hash = place || (read(chapter) ? "continue" : "");
    link.textContent = `${link.dataset.continue}: ${chapter.querySelector("h3").textContent}`;
  }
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
followFormerAnchor();
window.addEventListener("hashchange", followFormerAnchor);
window.addEventListener("pageshow", offerContinue); // back from a chapter
