// Lets a lesson be read before the simulator has loaded: the texts come with the page, and the
// pictures are stills. The stop goes into the address, where the simulator finds it.
import { record } from "./progress.js";

/**
 * @typedef {{text: string, line: string, right: boolean, chosen: boolean}} Answer
 * @typedef {{answers: Answer[], answered: boolean}} Question
 * @typedef {{id: string, line: string, caption: string, question: Question | null,
 *   navigation: Control[], aside?: boolean}} Stop
 * @typedef {{id: string, line: string, off: boolean}} Control
 * @typedef {{variant: string, themes: string[], stops: Stop[]}} Walkthrough
 */

const html = document.documentElement;
const byID = (/** @type {string} */ id) => /** @type {HTMLElement} */ (document.getElementById(id));
const linkKeys = () => new URLSearchParams(location.hash.slice(1));

/** @type {Walkthrough} */
const lesson = JSON.parse(byID("walkthrough").textContent ?? "");

/** The current stop; -1 if the link shows something else, or the simulator has taken over. */
let index = -1;

/** @type {(status: object) => void} */
let render = () => {};

/** @type {Promise<string[]> | null} */
let pictures = null;

/** Finds the stop that the link names, if the page's own texts describe it. */
function linkedStop() {
  const link = linkKeys();
  const same = Object.entries(
    { lesson: html.dataset.lesson, lang: html.dataset.lang, variant: lesson.variant })
    .every(([key, value]) => (link.get(key) || value) === value);
  if (!same || lesson.stops.length < 2 ||
    [...link.keys()].some((key) => /^(j$|compare$|cure$|rename$|opening$|show$|set\.)/.test(key))) return -1;
  return link.has("at") ? lesson.stops.findIndex((stop) => stop.id === link.get("at")) : 0;
}

/** @param {(status: object) => void} show takes the part of a status that a reader needs */
export function startWalkthrough(show) {
  render = show;
  if (!lesson.stops?.length || (index = linkedStop()) < 0) return;
  showTexts();
  performance.mark("first-stop");
  if (window.parent !== window) return; // embed.js has stills of its own
  if (index > 0) showPicture();
  else loadPictures();
}

/** The simulator has opened the address. The still stays until its first picture. */
export function endWalkthrough() {
  index = -1;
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
  index = target;
  const link = linkKeys();
  link.set("at", lesson.stops[index].id);
  history.replaceState(history.state, "", `#${link}`);
  showTexts();
  showPicture();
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
  const [prev, next] = lesson.stops[index].navigation;
  const last = lesson.stops.length - 1;
  delete html.dataset.elsewhere;
  byID("poster").classList.toggle("outdated", index > 0);
  render({
    ...lesson, ...lesson.stops[index], stopIndex: index, beat: index, beats: last,
    stops: lesson.stops.map((stop, i) => ({ ...stop, beat: i, passed: i <= index })),
    navigation: [{ ...prev, off: index === 0 }, { ...next, off: index === last }],
    valueText: lesson.stops[index].caption, transport: [], goals: [], why: [], task: "",
  });
}

/** Without pictures, as on a site built without stills, the texts still work. */
function loadPictures() {
  const dark = html.dataset.theme === "dark" ||
    html.dataset.theme !== "light" && matchMedia("(prefers-color-scheme: dark)").matches;
  const theme = dark && lesson.themes.includes("dark") ? "dark" : lesson.themes[0];
  const shape = innerWidth < 560 ? "tall" : "wide";
  pictures ??= !theme ? Promise.resolve([])
    : fetch(`${html.dataset.root}${html.dataset.lang}/${html.dataset.lesson}/` +
      `stages-${shape}-${theme}.json?${html.dataset.build}`) // not an earlier build's
      .then((response) => response.json()).catch(() => []);
  return pictures;
}

async function showPicture() {
  const picture = (await loadPictures())[index];
  if (!picture) return;
  byID("still").innerHTML = picture; // viz/svg has escaped every text in it
  byID("still").hidden = false;
}
