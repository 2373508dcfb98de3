// Tells a screen reader what the page shows, and keeps the keyboard's focus on something that is there.
import { byID } from "./dom.js";
import { announce, differInWords, isWaiting } from "./live.js";
import { plain } from "./markup.js";
import { t } from "./say.js";

/**
 * @typedef {{text: string, answered: boolean, reveal: string,
 *   answers: {text: string, chosen: boolean, reply?: string}[]}} Question
 * @typedef {{entries: {id: unknown}[], outcome: {headline: string} | null,
 *   table: {title: string} | null}} Incident
 * @typedef {{lesson: string, lang: string, said: string, saidId: number, playing: boolean,
 *   step: number, stop: string, caption: string, headline?: string, verdict?: string,
 *   outcome?: string, valueText: string, question?: Question, incident?: Incident,
 *   transcript: {current: boolean, text: string}[], form?: {topic: boolean},
 *   goals: {done: boolean, result: string, hint: string, feedback: string}[],
 *   slider?: {label: string, positions: unknown[]},
 *   fork?: {lines: string[]}, takeaway?: string, description: string}} Status
 */

/** @param {(string | undefined)[]} texts */
const sentences = (...texts) => [...new Set(texts)].flatMap((text) => text ? plain(text) : []).join(" ");

/** What the page has under the picture, in the order in which it matters. @param {Status} s */
function shownTexts(s) {
  const { question } = s;
  if (s.form?.topic) return s.description.split(/(?<=[.!?])\s+|\n/); // only what changes is said again
  if (question && !question.answered) {
    return [question.text, ...question.answers.map(({ text }, i) => `${i + 1}: ${text}.`)];
  }
  if (question) return [question.answers.find((a) => a.chosen)?.reply, question.reveal];
  const results = s.incident ? [] : s.goals.filter((goal) => goal.done).map((goal) => goal.result);
  const unlessResult = (text = "") => results.includes(text) ? "" : text;
  const slider = s.slider?.positions?.length ? t("slider-here", { name: s.slider.label }) : "";
  return [s.verdict, ...results.map((result) => `${t("task-done")} ${result}`),
    unlessResult(s.headline), unlessResult(s.caption), s.outcome && t("outcome-is", { text: s.outcome }), slider,
    ...s.goals.flatMap(({ hint, feedback }) => [...hint.split("\n"), feedback]), s.takeaway];
}

/**
 * The texts that were not there before. A verdict is told once, though a slider may change its words.
 * @param {Status} s
 * @param {Status} before
 */
function newTexts(s, before) {
  const texts = (/** @type {Status} */ status) => [status.incident?.outcome?.headline, ...shownTexts(status)];
  const old = [...texts(before), before.stop === s.stop && !before.playing && before.verdict && s.verdict];
  if (document.activeElement?.id === "verdict" && before.question) old.push(s.verdict); // the focus has read it
  const undone = (s.fork?.lines.length ?? 0) < (before.fork?.lines.length ?? 0);
  return [undone && t("undone"), ...texts(s)].flatMap((text) => text && !old.includes(text) ? text : []);
}

/** An incident has many steps, mostly routine. @param {Status} s @param {Status} before */
function incidentNews(s, before) {
  const [now, was] = [s.incident, before.incident];
  if (now?.table && now.table.title !== was?.table?.title) return sentences(now.table.title);
  const headline = now?.outcome?.headline ?? "";
  const newEntry = was?.entries.at(-1)?.id !== now?.entries.at(-1)?.id;
  const changed = differInWords(headline, was?.outcome?.headline ?? "") ||
    differInWords(before.caption, s.caption) || newEntry && before.caption !== s.caption;
  return changed ? sentences(headline, s.caption) : "";
}

/** An action in a lesson's task is told once, when it has settled. @param {Status} s */
const actionPlays = (s) => s.playing && !!s.fork && !s.incident && s.goals.length > 0;

/** The status that was last spoken. A waiting announcement is replaced by all that is new since.
 * @type {Status} */
let heard;

/** @param {Status} s @param {Status} before */
export function tell(s, before) {
  if (before.lesson !== s.lesson || before.lang !== s.lang) return;
  if (!heard || !isWaiting() && !actionPlays(before)) heard = before;
  if (actionPlays(s)) return;
  const added = newTexts(s, heard);
  if (heard.saidId !== s.saidId) {
    return announce(sentences(s.said, ...added.filter((text) => !s.said.includes(plain(text)))));
  }
  const news = s.incident ? incidentNews(s, before) : "";
  if (news) return announce(news);
  if (s.incident && (s.playing || before.playing)) return;
  if (added.length) return announce(sentences(...added));
  if (before.step === s.step && before.stop === s.stop) return;
  const item = s.transcript.find((i) => i.current);
  announce(item ? plain(item.text) : s.valueText);
}

/** @param {Element | null} node */
const isShown = (node) => !!node?.isConnected && node.getClientRects().length > 0;

/**
 * Moves a focus that has lost its element to what has taken that element's place.
 * @param {Element | null} focused before the page was rewritten
 */
export function keepFocus(focused) {
  if (!focused || !byID("main").contains(focused) && focused.isConnected) return;
  if (isShown(document.activeElement) && document.activeElement !== document.body) return;
  const places = ["#question .unanswered button", "#verdict", "#caption", "#stage"];
  const place = /** @type {HTMLElement | undefined} */ (
    places.map((selector) => document.querySelector(selector)).find(isShown));
  if (place?.tabIndex === -1) place.setAttribute("tabindex", "-1");
  place?.focus({ preventScroll: true });
}
