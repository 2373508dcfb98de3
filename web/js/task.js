// What stands around a lesson's task: its actions for the keyboard, and the way to the advice.
import { byID, el, part, text } from "./dom.js";

/** @typedef {{id: string, label: string, line: string, off?: boolean, on?: boolean}} Control */

/** @param {{inTask?: boolean, solved?: boolean, taskActions?: Control[], advice?: Control}} status */
export function showTask({ inTask, solved, taskActions = [], advice }) {
  const html = document.documentElement;
  html.toggleAttribute("data-task", !!inTask);
  html.toggleAttribute("data-task-open", !!inTask && !solved);
  part(byID("task-actions"), taskActions, () => taskActions.map(({ id, label, line, off, on }) =>
    el("button", { type: "button", "data-key": id, "data-say": line, "aria-pressed": on ? "true" : null,
      "aria-disabled": off ? "true" : null }, label)));
  byID("advice").hidden = !advice;
  if (!advice) return;
  text(byID("advice"), advice.label);
  byID("advice").dataset.say = advice.line;
}
