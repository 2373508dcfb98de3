// "Step by step". The program draws the turn and its words; the page has the bar, and the same words
// and commands for the keyboard and for screen readers.
import { byID, el, part, setAttribute, text } from "./dom.js";
import { showFates, wireFates } from "./fates.js";
import { announce } from "./live.js";
import { plain } from "./markup.js";
import { say } from "./program.js";

/**
 * @typedef {{label: string, line: string, off: boolean}} Button
 * @typedef {{at: number, last: number, position: string, back: Button, next: Button, leave: Button,
 *   facts: string[], links: Button[], rows: Button[], fates?: import("./fates.js").Fates}} Turn
 */

const range = () => /** @type {HTMLInputElement} */ (byID("steps-range"));

export function wireSteps() {
  wireFates();
  range().addEventListener("input", () => say(`steps to=${range().value}`));
}

/** @param {Button} button @param {object} [attributes] */
const buttonOf = ({ label, line }, attributes) =>
  el("button", { type: "button", "data-say": line, "data-key": line, ...attributes }, label);

/** @param {Turn} turn */
function showBar(turn) {
  for (const name of /** @type {const} */ (["back", "next", "leave"])) {
    const button = byID(`steps-${name}`);
    text(button, turn[name].label);
    setAttribute(button, "data-say", turn[name].line);
    setAttribute(button, "aria-disabled", String(turn[name].off));
  }
  text(byID("steps-position"), turn.position);
  range().max = String(turn.last);
  range().value = String(turn.at);
  setAttribute(range(), "aria-valuetext", turn.position);
}

/** @param {{turn?: Turn, caption: string, hasNoSteps?: boolean}} status */
export function showSteps({ turn, caption, hasNoSteps = false }) {
  for (const id of ["steps-open", "menu-steps"]) byID(id).toggleAttribute("disabled", hasNoSteps);
  const opens = byID("steps").hidden;
  document.documentElement.toggleAttribute("data-steps", !!turn);
  byID("steps").toggleAttribute("hidden", !turn);
  showFates(turn?.fates, turn?.links ?? []);
  if (!turn) return text(byID("steps-said"), "");
  showBar(turn);
  const links = turn.fates ? [] : turn.links;
  part(byID("steps-links"), links, () => links.map((link) => buttonOf(link)));
  part(byID("steps-list"), turn.rows, () => turn.rows.map((row) =>
    el("li", { "aria-current": row === turn.rows.at(-1) && "step" }, buttonOf(row, { tabindex: "-1" }))));
  const said = `${turn.position && `${turn.position}. `}${plain(caption)} ${turn.facts.map(plain).join(", ")}`;
  if (said !== byID("steps-said").textContent) announce(said);
  text(byID("steps-said"), said);
  if (opens && document.hasFocus()) byID("steps-next").focus({ preventScroll: true });
}
