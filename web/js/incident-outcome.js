// An incident's outcome, its repairs, and the settings to run it again with.
import { byID, childrenOf, el, keyed, part, rich, setAttribute, text } from "./dom.js";

/**
 * @typedef {{headline: string, tone: string, totals: string, causes: string[],
 *   inView: number, aboveDamage: number}} Card
 * @typedef {{label: string, effect: string, tone: string, line: string, price?: string,
 *   stale?: boolean, folded?: boolean}} Choice
 * @typedef {{title: string, note: string, working: boolean, choices: Choice[],
 *   buttons: Choice[]}} Again
 * @typedef {{outcome: Card | null, again: Again | null,
 *   repairs?: Choice[], repairsTitle?: string}} Result
 */

/** @param {Result} result */
export function showOutcome({ outcome, again, repairs = [], repairsTitle = "" }) {
  byID("repairs-usual").hidden = repairsTitle !== "";
  text(byID("repairs-own"), repairsTitle);
  byID("repairs").hidden = !repairs.length;
  showChoices(byID("repair-choices"), repairs);
  byID("outcome").hidden = !outcome;
  byID("again").hidden = !again;
  if (outcome) showCard(outcome);
  if (again) showAgain(again);
}

/** @param {HTMLElement} list @param {string[]} paragraphs */
function showParagraphs(list, paragraphs) {
  keyed(list, paragraphs, (_, i) => i, () => el("li"), (item, words) => part(item, words, rich));
}

/** The totals and the lesser causes are folded. @param {Card} card */
function showCard(card) {
  setAttribute(byID("outcome"), "class", card.tone);
  text(byID("outcome-headline"), card.headline);
  text(byID("outcome-totals"), card.totals);
  showParagraphs(byID("outcome-lead"), card.causes.slice(0, card.aboveDamage));
  showParagraphs(byID("outcome-causes"), card.causes.slice(card.aboveDamage, card.inView));
  showParagraphs(byID("outcome-other-causes"), card.causes.slice(card.inView));
}

/** A button stays in place when its label changes, and so keeps the focus. */
function showButtons(/** @type {HTMLElement} */ row, /** @type {Choice[]} */ buttons) {
  keyed(row, buttons, (_, i) => i, () => el("button", { type: "button" }), (button, choice) => {
    text(button, choice.label);
    setAttribute(button, "data-say", choice.line);
  });
}

/** A change that cannot be simulated is no button. @param {Choice} choice */
function choiceItem(choice) {
  const parts = [el("b"), " ", el("span"), " ", el("small")];
  return el("li", {}, choice.line ? el("button", { type: "button" }, parts) : el("p", {}, parts));
}

/** @param {Again} again */
function showAgain(again) {
  text(byID("again-title"), again.title);
  text(byID("again-note"), again.note);
  setAttribute(byID("again-choices"), "aria-busy", String(again.working));
  byID("again-title").hidden = again.choices.every((choice) => choice.folded);
  showChoices(byID("again-choices"), again.choices);
  showButtons(byID("again-buttons"), again.buttons);
}

/** @param {HTMLElement} list @param {Choice[]} choices */
function showChoices(list, choices) {
  keyed(list, choices.filter((choice) => !choice.folded), (choice) => choice.line || choice.label,
    choiceItem, (item, choice) => {
      const [entry] = childrenOf(item);
      const [label, effect, price] = childrenOf(entry);
      part(label, choice.label, rich);
      part(effect, choice.effect, rich);
      part(price, choice.price ?? "", rich);
      setAttribute(entry, "class", `choice ${choice.stale ? "stale" : choice.tone}`);
      if (choice.line) setAttribute(entry, "data-say", choice.line);
    });
}
