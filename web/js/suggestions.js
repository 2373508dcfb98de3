// The lists from which a reader chooses a cause or a section of the book. ops/symptom
// decides what they hold.
import { foldOf } from "./diagnosis.js";
import { byID, el, rich } from "./dom.js";
import { t } from "./say.js";

/**
 * @typedef {import("./answer.js").Part} Part
 * @typedef {{title: string, choices: Part[]}} Group
 * @typedef {{section?: number, id?: string, title?: string, detail?: string}} Entry
 * @typedef {{title: string, ranked?: Entry[], groups: Group[], all: Group[]}} Suggestions
 * @typedef {(place: string) => void} See
 */

/** symptom.SuggestedMax */
const SHOWN_MAX = 3;

/** @type {(choices: Part[], see: See) => HTMLElement[]} */
export const buttonsOf = (choices, see) => choices.map(({ id = "", title }) =>
  el("button", { type: "button", "data-place": id, onclick: () => see(id) }, rich(title)));

/** @type {(groups: Group[], see: See) => HTMLElement} */
const groupsOf = (groups, see) => el("div", { class: "suggestion-groups" },
  groups.map(({ title, choices }) => el("div", { role: "group", "aria-label": title },
    el("h3", {}, title), buttonsOf(choices, see))));

/** @type {(entry: Entry, see: See) => HTMLElement} */
const causeOf = ({ id = "", title = "", detail = "" }, see) => el("li", {},
  el("button", { type: "button", "data-place": id, onclick: () => see(id) },
    el("strong", {}, rich(title)), el("span", {}, rich(detail))));

/** @type {(suggestions: Suggestions, sections: HTMLElement[] | null, see: See) => unknown[]} */
function rankedOf({ ranked = [], groups }, sections, see) {
  const items = ranked.flatMap((entry) => entry.section ? sections?.[entry.section - 1] ?? [] : causeOf(entry, see));
  const listOf = (/** @type {HTMLElement[]} */ some) => el("ol", { class: "suggestion-list" }, some);
  return [listOf(items.slice(0, SHOWN_MAX)),
    sections ? null : el("p", { class: "answer-small" }, byID("nothing").dataset.failed),
    foldOf(t("box-more"), [listOf(items.slice(SHOWN_MAX)), groupsOf(groups, see)])];
}

/**
 * @param {Suggestions} suggestions
 * @param {HTMLElement[] | null} sections what the search has found, or null if it has failed
 * @param {See} see
 */
export function suggestionsOf(suggestions, sections, see) {
  const { title, ranked, groups, all } = suggestions;
  return el("div", { class: "suggestions" }, title ? el("h2", {}, title) : null,
    ranked ? rankedOf(suggestions, sections, see) : groupsOf(groups, see),
    foldOf(t("box-none"), [el("p", {}, t("box-all")), groupsOf(all, see)]),
    el("p", { class: "answer-small" }, t("box-covers")));
}
