// Shows the variants and parameters that the reader can change, each with its label.
import { el, part } from "./dom.js";
import { say } from "./program.js";

/**
 * @typedef {{id: string, label: string, line: string, on: boolean}} Choice
 * @typedef {{id: string, label: string, options: Choice[]}} ChoiceGroup
 */

/** The most letters that a pair of buttons may have. Other choices are drop-down lists. */
const pairLetters = 32;

/**
 * Fills the places under the caption and beside it; the layout shows one of them.
 * @param {{choices: ChoiceGroup[], beside?: Choice, experimenting: boolean, slider?: object}} status
 */
export function showChoices({ choices, beside, experimenting, slider }) {
  const compare = experimenting && beside;
  const compact = experimenting || Boolean(slider); // nothing competes with a scene's control
  part(document.getElementById("caption-choices"), [choices, compact],
    () => choices.map(compact ? dropDown : group));
  part(document.getElementById("side-choices"), [choices, compare],
    () => [choices.map(group), compare && button(compare)]);
}

/** @param {ChoiceGroup} group */
function group({ id, label, options }) {
  if (options.length !== 2 || options.map((o) => o.label).join("").length > pairLetters) {
    return dropDown({ id, label, options });
  }
  return el("div", { class: "choice", role: "group", "aria-label": label },
    el("span", { "aria-hidden": "true" }, label), el("div", { class: "pair" }, options.map(button)));
}

/** @param {ChoiceGroup} group */
function dropDown({ id, label, options }) {
  /** @type {HTMLSelectElement} */
  const list = el("select", { "data-key": `choice-${id}`, onchange: () => say(list.value) },
    options.some((o) => o.on) ? null : el("option", { value: "", hidden: true }, "—"),
    options.map((o) => el("option", { value: o.line, selected: o.on }, o.label)));
  return el("label", { class: "choice" }, el("span", {}, label), list);
}

/** @param {Choice} choice */
const button = ({ id, label, line, on }) => el("button",
  { type: "button", "data-key": id, "data-say": line, "aria-pressed": String(on) }, label);
