// Shows a lesson's tasks, their check marks and their hints.
import { el, part } from "./dom.js";
import { announce, differInWords } from "./live.js";
import { plain } from "./markup.js";
import { t } from "./say.js";

/**
 * @typedef {{id: string, text: string, done: boolean, hint: string, hintLine: string,
 *   hintLabel: string, result: string, feedback: string, undoLine: string}} Goal
 */

let completed = 0;
let lastFeedback = "";

/**
 * @param {{goals: Goal[], caption: string, incident?: object, board?: {dare: string}}} status
 * @param {(text: string) => Node[]} prose renders a text, with its commands as buttons
 */
export function showGoals({ goals, caption, incident, board }, prose) {
  // A lesson sets one task at a time; a challenge shows all its steps.
  const current = goals.find((goal) => !goal.done);
  // A task that the caption states is not repeated.
  // A result takes its task's place, unless the caption has it.
  const rows = goals.filter((goal) => goal.done || (board ? goal.id === board.dare : incident || goal === current))
    .map((goal) => ({ ...goal,
      text: [goal.result, goal.text].find((text) => text && text !== caption) ?? "" }))
    .filter((goal) => goal.text || goal.done || goal.hintLine || goal.feedback);
  const list = /** @type {HTMLElement} */ (document.getElementById("goals"));
  list.classList.toggle("of-lesson", !incident);
  part(list, rows, () => rows.map((goal) =>
    el("li", { class: goal.done ? "done" : !goal.text && (goal.hint || goal.feedback ? "stated" : "hint-only"),
      "data-id": goal.id },
      goal.done ? el("b", { class: goal.result ? "unseen" : null }, t("task-done"), " ") : null,
      prose(goal.text),
      goal.hintLine ? el("button", {
        type: "button", "data-key": `hint-${goal.id}`, "data-say": goal.hintLine,
        "aria-expanded": String(goal.hint !== ""),
      }, goal.hintLabel) : null,
      goal.hint ? goal.hint.split("\n").map((hint) => el("p", {}, prose(hint))) : null,
      goal.feedback || goal.undoLine ? el("p", { class: goal.undoLine ? "feedback failed" : "feedback" },
        prose(goal.feedback), goal.undoLine ? el("button", {
          type: "button", class: "on", "data-key": "undo-attempt", "data-say": goal.undoLine,
        }, t("try-again")) : null) : null)));
  if (incident) tellChallenge(goals, caption);
}

/**
 * A challenge never settles, so its goals are told as they change. announcements.js tells a lesson's.
 * @param {Goal[]} goals
 * @param {string} caption
 */
function tellChallenge(goals, caption) {
  const feedback = goals.find((goal) => goal.feedback)?.feedback ?? "";
  if (feedback && differInWords(feedback, lastFeedback)) {
    queueMicrotask(() => announce(plain(feedback)));
  }
  lastFeedback = feedback;
  const done = goals.filter((goal) => goal.done).length;
  const outcome = goals[done - 1]?.result || caption;
  // Queued, so that it replaces the announcement of the step.
  if (done > completed) {
    queueMicrotask(() => announce(`${t("task-done")} ${plain(outcome)}`));
  }
  completed = done;
}
