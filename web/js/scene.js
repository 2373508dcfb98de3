// A scene's own page, which is the full screen of its figure. The address holds the figure's link.
import { loadDetour } from "./detour.js";
import { byID, text } from "./dom.js";
import { currentLink, Link } from "./fragment.js";
import { linkedPost, postKey } from "./post.js";
import { findRecording } from "./scene-recordings.js";
import { keepFitted } from "./scene-size.js";
import { sceneKeys } from "./way.js";

/**
 * What publish/site/scene_page.go lists.
 * @typedef {{name: string, stops: string[], heading?: string, address?: string}} Scene
 * @typedef {{title: string, scenes: Scene[], isRecorded: boolean}} Lesson
 * @typedef {import("../embed/element.js").Figure} Figure
 */

const { root, lang, stillsLang, library = "{}" } = document.documentElement.dataset;
const lessons = new Map(Object.entries(/** @type {Record<string, Lesson>} */ (JSON.parse(library))));
const [back, next, otherLanguage, player] =
  /** @type {HTMLAnchorElement[]} */ (["back", "next", "language", "player"].map(byID));

/** Browsers refuse to be told a new address more often than this for long, in milliseconds. */
const addressPause = 400;

/**
 * Where the reader has come from. A reload keeps it.
 * @type {{heading: string, post: import("./post.js").Post | null, isStepBack: boolean}}
 */
let origin = history.state?.origin ?? originOfVisit();
/** @type {Link | null} the last one that the page was asked to show */
let wanted = null;
let addressTimer = 0;
let stopFitting = () => {};

function originOfVisit() {
  const detour = loadDetour();
  const isFromChapter = detour?.address === location.href && history.length > 1;
  const post = linkedPost();
  return { heading: isFromChapter ? detour.heading : "", post, isStepBack: isFromChapter || !!post?.historyLength };
}

/**
 * The scene that a link names or stops in.
 * @param {Link} link
 */
function sceneOf(link) {
  const { scenes = [] } = lessons.get(link.get("lesson") ?? "") ?? {};
  const stop = link.get("from") ?? link.get("at") ?? link.get("to") ?? "";
  return scenes.find(({ name }) => name === link.get("scene")) ?? scenes.find(({ stops }) => stops.includes(stop));
}

/**
 * Names the scene, and leads to the text that tells it, or else on to its lesson's next scene.
 * @param {Link} link
 */
function showPlace(link) {
  const lesson = lessons.get(link.get("lesson") ?? "");
  const { scenes = [] } = lesson ?? {};
  const scene = sceneOf(link);
  const heading = origin.heading || scene?.heading || lesson?.title || "";
  text(byID("title"), heading || "Highwater");
  document.title = [heading, "Highwater"].filter(Boolean).join(" · ");
  const section = scene?.address ?? scenes.find(({ address }) => address)?.address;
  back.href = origin.post?.address ?? `${root}${lang}/${section ?? "contents/"}`;
  text(back, back.dataset[origin.post || section ? "toText" : "contents"] ?? "");
  const following = scene && !scene.address && scenes[scenes.indexOf(scene) + 1];
  next.hidden = !following;
  if (following) next.href = String(link.filter((key) => key === "lesson").with({ scene: following.name }));
  otherLanguage.hash = link.without("lang").fragment;
}

/**
 * Writes the figure's moment into the address.
 * @param {Link} opened the keys with which the page opened it
 * @param {string} reported its link
 */
function followFigure(opened, reported) {
  const isPagesOwn = (/** @type {string} */ key) => ["scene", "theme", "motion", postKey].includes(key);
  const link = new Link(reported).without("ui", "lang", "theme", "motion").merge(opened.filter(isPagesOwn));
  if (link.get("scene") === "" && link.has("from")) link.delete("scene"); // the range names it now
  showPlace(link);
  clearTimeout(addressTimer);
  addressTimer = window.setTimeout(() => history.replaceState({ origin }, "", String(link)), addressPause);
}

/**
 * A recording opens at its outcome with its own value, and then plays from its start if it may move.
 * @param {Figure} figure
 * @param {Link} link
 * @param {{value: string, firstStop: string}} opening
 */
function goToLink({ view }, link, { value, firstStop }) {
  const stop = link.get("at") ?? firstStop, motion = link.get("motion");
  const isStill = motion === "none" || motion !== "full" && matchMedia("(prefers-reduced-motion: reduce)").matches;
  const isElsewhere = value || stop !== firstStop || isStill && link.has("at");
  if (isElsewhere && view && "returnTo" in view) view.returnTo({ stop, value, tried: "", step: -1 });
}

/**
 * A link to a later stop waits there. Any other plays the scene from its start.
 * @param {Figure} figure
 * @param {Link} link
 * @param {string} value the command of the link's value, if the figure opens with another
 */
function listenTo(figure, link, value) {
  let firstStop = "", hasOpened = false;
  figure.addEventListener("highwater", (event) => {
    const { type, stops, stop, link: reported, text: reason, fatal } = /** @type {CustomEvent} */ (event).detail;
    if (type === "ready") firstStop = stops[0];
    if (type === "ready" && !hasOpened && figure.hasAttribute("recording")) {
      hasOpened = true;
      goToLink(figure, link, { value, firstStop });
    }
    if (type === "ready" || fatal) byID("wait").hidden = true;
    if (fatal && !hasOpened) recover(link, reason);
    if (type !== "moment") return;
    const waits = !hasOpened && link.has("at") && !["steps", "again", "whatif"].some((key) => link.has(key)) &&
      stop !== firstStop && !link.get("at")?.includes("~"); // a figure waits between two stops by itself
    hasOpened = true;
    followFigure(link, reported);
    if (waits && stop) figure.say({ moment: stop });
  });
}

/**
 * A figure refuses a link with any mistake, so the page names the mistake and opens less of the link.
 * If that fails too, the host may forbid frames, which only the lesson's player does without.
 * @param {Link} link
 * @param {string} reason
 */
function recover(link, reason) {
  text(byID("problem"), reason.replaceAll("`", ""));
  const lesson = link.get("lesson") ?? "";
  const keeping = (/** @type {string[]} */ keys) =>
    sceneKeys(link.filter((key) => ["lesson", "theme", "motion", postKey, ...keys].includes(key)));
  const kept = [keeping(["v", "variant", "scene", "from", "to", "at"]), keeping([])]
    .find((fewer) => fewer.size < link.size || fewer.get("scene") !== link.get("scene"));
  if (lessons.has(lesson) && kept) {
    showFigure(kept);
    return;
  }
  byID("problem").hidden = !byID("scene").querySelector("img"); // or else the figure says it
  player.hidden = !lessons.has(lesson);
  player.href = String(currentLink().without("scene", "show", "hide").with({ ui: "player" }).on(`${root}${lang}/${lesson}/`));
}

/** @param {Link} link */
async function recordingOf(link) {
  const id = link.get("lesson") ?? "", lesson = lessons.get(id);
  if (!lesson?.isRecorded || (link.get("lang") ?? lang) !== lang) return null;
  const scene = link.get("scene") || (link.has("at") || link.has("from") ? sceneOf(link) : lesson.scenes[0])?.name;
  return scene ? findRecording(`${root}${lang}/${id}/scenes.json`, link.with({ scene })) : null;
}

/**
 * A chapter's figure may wait for the answer to a question, which this page does not ask.
 * @param {Element} recorded
 * @param {Link} link
 */
function recordedFigure(recorded, link) {
  const figure = /** @type {Figure} */ (document.importNode(recorded, true));
  for (const name of ["id", "hold"]) figure.removeAttribute(name);
  figure.setAttribute("link", String(link.filter((key) => ["theme", "motion"].includes(key)).on("")));
  return figure;
}

/** @param {Link} link */
function simulatedFigure(link) {
  const figure = /** @type {Figure} */ (document.createElement("highwater-figure"));
  const keys = link.without(postKey).with({ ui: "bare", lang: link.get("lang") ?? lang ?? "en" });
  figure.setAttribute("link", String(keys.on("")));
  figure.toggleAttribute("lines", true);
  // The site has a still of each stop, but none of a scene as a whole.
  const isStop = lessons.get(link.get("lesson") ?? "")?.scenes.some(({ stops }) => stops.includes(link.get("at") ?? ""));
  figure.toggleAttribute("data-no-still", !isStop || (stillsLang || lang) !== keys.get("lang"));
  // A name that the lesson has dropped may lead into another one.
  figure.toggleAttribute("data-one-lesson", !!sceneOf(link));
  return figure;
}

/** @param {Link} link */
async function showFigure(link) {
  wanted = link;
  byID("wait").hidden = false;
  byID("scene").replaceChildren();
  // A figure reads its attributes when it is connected, so its script must have run.
  const [recording] = await Promise.all([recordingOf(link), customElements.whenDefined("highwater-figure")]);
  if (wanted !== link) return;
  const figure = recording ? recordedFigure(recording.figure, link) : simulatedFigure(link);
  listenTo(figure, link, recording?.value ?? "");
  stopFitting();
  byID("scene").toggleAttribute("data-scene", !link.has("at")); // as in a chapter, it then keeps its result back
  byID("scene").replaceChildren(figure);
  stopFitting = keepFitted(byID("scene"), figure);
}

function openAddress() {
  const link = sceneKeys(currentLink());
  clearTimeout(addressTimer);
  if (!link.has("lesson")) {
    location.replace(`${root}${lang}/contents/`);
    return;
  }
  const theme = link.get("theme") ?? "";
  document.documentElement.dataset.theme = ["light", "dark"].includes(theme) ? theme : "";
  history.replaceState({ origin }, "");
  text(byID("problem"), "");
  byID("problem").hidden = false;
  player.hidden = true;
  showPlace(link);
  showFigure(link);
}

/** Only the browser's own way back finds the paragraph again. */
back.addEventListener("click", (event) => {
  if (!origin.isStepBack || event.ctrlKey || event.metaKey || event.shiftKey) return;
  event.preventDefault();
  history.back();
});
addEventListener("keydown", (event) => { // the figure has kept any that closed its steps or its menu
  const isTyping = event.composedPath()[0] instanceof HTMLInputElement;
  if (event.key === "Escape" && origin.isStepBack && !isTyping) history.back();
});
addEventListener("popstate", () => clearTimeout(addressTimer));
addEventListener("hashchange", () => {
  origin = history.state?.origin ?? { heading: "", post: origin.isStepBack ? null : origin.post, isStepBack: false };
  openAddress();
});
openAddress();
