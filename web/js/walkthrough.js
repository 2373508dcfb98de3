// Lets a lesson be read before the simulator has loaded: the texts come with the page, and the
// pictures are stills. The stop goes into the address, where the simulator finds it.
import { byID } from "./dom.js";
import { loadJSON } from "./load.js";
import { record } from "./progress.js";

/**
 * What internal/publish/site/walkthrough.go writes.
 * @typedef {{text: string, line: string, right: boolean, chosen: boolean}} Answer
 * @typedef {{answers: Answer[], answered: boolean}} Question
 * @typedef {{id: string, aliases?: string[], line: string, caption: string,
 *   question: Question | null, navigation: Control[], aside?: boolean}} Stop
 * @typedef {{id: string, line: string, off: boolean}} Control
 * @typedef {{variant: string, themes: string[], stops: Stop[], variants?: string[]}} Walkthrough
 * @typedef {Walkthrough & {pictures: string[]}} Stages
 */

const html = document.documentElement;
const framed = window.parent !== window; // embed.js has stills of its own
const linkKeys = () => new URLSearchParams(location.hash.slice(1));

/** The link keys whose effect only the simulator can show. */
const simulatedKey = /^(j$|v$|scene$|compare$|cure$|rename$|show$|set\.)/;

/** The default variant, which comes with the page. @type {Walkthrough} */
const usual = JSON.parse(byID("walkthrough").textContent ?? "");

/** The variant that is being read. */
let lesson = usual;

/** The current stop; -1 if the link shows something else, or the simulator has taken over. */
let index = -1;

let ended = false;

/** @type {(status: object) => void} */
let render = () => {};

/** @type {Map<string, Promise<Stages | null>>} by variant */
const stages = new Map();

/**
 * Shows the place that the link names, if the page can without the simulator.
 * @param {(status: object) => void} show takes the part of a status that a reader needs
 * @returns {Promise<void>} resolves when its picture needs the network no more
 */
export async function startWalkthrough(show) {
  render = show;
  const link = linkKeys();
  if ((link.get("lang") || html.dataset.lang) !== html.dataset.lang) return;
  if ([...link.keys()].some((key) => simulatedKey.test(key))) return;
  const variant = link.get("variant") || usual.variant;
  const texts = variant === usual.variant ? usual : !framed && await loadStages(variant);
  if (texts) await begin(texts, link.has("at") ? linkedStop(texts) : 0);
}

/**
 * The simulator cannot start: shows the nearest place that the page has, unless it shows one.
 * @returns {Promise<boolean>} whether the page now shows something else than its link names
 */
export async function fallBackToStills() {
  if (index >= 0 || framed) return false;
  const texts = await loadStages(linkKeys().get("variant") ?? "") ?? usual;
  if (index >= 0) return false; // the link's own variant has arrived meanwhile
  begin(texts, Math.max(linkedStop(texts), 0));
  return index >= 0;
}

/** @param {Walkthrough} texts */
function linkedStop(texts) {
  const at = linkKeys().get("at") ?? "";
  return texts.stops?.findIndex((stop) => stop.id === at || stop.aliases?.includes(at)) ?? -1;
}

/**
 * @param {Walkthrough} texts
 * @param {number} stop
 */
async function begin(texts, stop) {
  const link = linkKeys();
  if (ended || stop < 0 || !texts.stops || texts.stops.length < 2) return;
  if ((link.get("lesson") || html.dataset.lesson) !== html.dataset.lesson) return;
  [lesson, index] = [texts, stop];
  showTexts();
  performance.mark("first-stop");
  if (framed) return;
  loadStages(lesson.variant); // for the next stop
  if (!posterFits()) await showPicture();
}

/** The page's own picture is that of the default variant's first stop. */
const posterFits = () => index === 0 && lesson === usual;

/** The simulator is about to open the address. The still stays until its first picture. */
export function endWalkthrough() {
  [index, ended] = [-1, true];
}

/**
 * @param {number} stop
 * @param {URLSearchParams} link
 */
function goTo(stop, link) {
  index = stop;
  link.set("at", lesson.stops[index].id);
  history.replaceState(history.state, "", `#${link}`);
  showTexts();
  showPicture();
}

/**
 * Performs a command as far as stills can.
 * @param {string} line
 * @returns {boolean} whether nothing of it is left for the simulator
 */
export function walk(line) {
  if (index < 0) return false;
  const { question } = lesson.stops[index];
  const answer = question?.answers.find((a) => a.line === line);
  if (question && answer) {
    question.answered = answer.chosen = true;
    showTexts();
    return false;
  }
  const by = { next: 1, prev: -1 }[line];
  let target = by ? index + by : lesson.stops.findIndex((stop) => stop.line === line);
  while (by && lesson.stops[target]?.aside && !lesson.stops[index].aside) target += by;
  if (!lesson.stops[target]) return by !== undefined;
  if (by === 1) visit();
  goTo(target, linkKeys());
  return true;
}

function visit() {
  record(html.dataset.lesson ?? "",
    { stops: lesson.stops.filter((stop) => !stop.aside).map((stop) => stop.id),
      visited: [lesson.stops[index].id] });
}

function showTexts() {
  const { question } = lesson.stops[index];
  if (!question || question.answered) visit();
  const { caption, navigation: [prev, next] } = lesson.stops[index];
  const last = lesson.stops.length - 1;
  delete html.dataset.elsewhere;
  byID("poster").classList.toggle("outdated", !posterFits());
  render({
    ...lesson, ...lesson.stops[index], stopIndex: index, beat: index, beats: last,
    stops: lesson.stops.map((stop, i) => ({ ...stop, beat: i, passed: i <= index })),
    navigation: [{ ...prev, off: index === 0 }, { ...next, off: index === last && (framed || next.off) }],
    valueText: caption, transport: [], goals: [], why: [], task: "",
  });
}

/**
 * Without pictures, as on a site built without stills, the default variant's texts still work.
 * @param {string} variant
 */
async function loadStages(variant) {
  if (!usual.variants?.includes(variant)) return null;
  const dark = html.dataset.theme === "dark" ||
    html.dataset.theme !== "light" && matchMedia("(prefers-color-scheme: dark)").matches;
  const theme = dark && usual.themes.includes("dark") ? "dark" : usual.themes[0];
  const shape = innerWidth < 560 ? "tall" : "wide";
  const { root, lang, lesson: id, build } = html.dataset;
  // The query keeps an earlier build's file out.
  const url = `${root}${lang}/${id}/stages-${variant}-${shape}-${theme}.json.gz?${build}`;
  const request = stages.get(variant) ?? loadJSON(url).catch(() => {
    stages.delete(variant); // the next stop tries again
    return null;
  });
  stages.set(variant, request);
  return /** @type {Promise<Stages | null>} */ (request);
}

async function showPicture() {
  const picture = (await loadStages(lesson.variant))?.pictures[index];
  if (!picture) return;
  byID("still").innerHTML = picture; // viz/svg has escaped every text in it
  byID("still").hidden = false;
}
