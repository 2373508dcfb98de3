// The lists from which a reader chooses a cause. ops/symptom decides what they hold.
import { foldOf } from "./diagnosis.js";
import { el, rich } from "./dom.js";
import { t } from "./say.js";

/**
 * @typedef {import("./answer.js").Part} Part
 * @typedef {{title: string, choices: Part[]}} Group
 * @typedef {{title: string, groups: Group[], all: Group[]}} Suggestions
 * @typedef {(place: string) => void} See
 */

/** @type {(choices: Part[], see: See) => HTMLElement[]} */
export const buttonsOf = (choices, see) => choices.map(({ id = "", title, lines = [] }) =>
  el("button", { type: "button", "data-place": id, onclick: () => see(id) }, rich(title),
    lines.map((line) => el("small", {}, rich(line)))));

/** @type {(groups: Group[], see: See) => HTMLElement} */
const groupsOf = (groups, see) => el("div", { class: "suggestion-groups" },
  groups.map(({ title, choices }) => el("div", { role: "group", "aria-label": title },
    el("h3", {}, title), buttonsOf(choices, see))));

/**
 * @param {Suggestions} suggestions
 * @param {See} see
 */
export function suggestionsOf({ title, groups, all }, see) {
  return el("div", { class: "suggestions" }, title ? el("h2", {}, title) : null, groupsOf(groups, see),
    foldOf(t("box-none"), [el("p", {}, t("box-all")), groupsOf(all, see)]),
    el("p", { class: "answer-small" }, t("box-covers")));
}
