// Marks glossary terms in lesson texts and shows their definitions on hover, focus or tap.
import { el, rich } from "./dom.js";

/** @typedef {{id: string, name: string, definition: string, spelling: string}} Term */

/** @type {HTMLElement} */
const popup = el("div", { id: "definition", role: "tooltip", hidden: true });

/** Adds the popup to the page and installs the ways to dismiss it. */
export function wireTerms() {
  document.querySelector("main")?.append(popup);
  document.addEventListener("pointerdown", (event) => {
    if (!(event.target instanceof Element && event.target.closest(".term"))) hideDefinition();
  });
  document.addEventListener("keydown", hideDefinition);
  window.addEventListener("scroll", hideDefinition, true);
}

/** Closes the popup. */
export function hideDefinition() {
  popup.hidden = true;
}

/**
 * Renders marked-up text, with the first occurrence of each term interactive.
 * @param {string} source
 * @param {Term[]} terms
 * @returns {(Node | string)[]}
 */
export function withTerms(source, terms) {
  /** @type {Node[]} */
  const nodes = rich(source);
  if (!terms.length) return nodes;
  // A spelling has only letters, digits, spaces and hyphens, so it needs no escaping.
  const spellings = terms.map((term) => term.spelling).sort((a, b) => b.length - a.length);
  const pattern = new RegExp(`(${spellings.map((s) => `${s}(?![\\p{L}_]|\\.\\p{L})`).join("|")}` +
    "|[\\p{L}_.]+)", "u");
  /** @type {Set<string>} */
  const seen = new Set();
  /** @param {string} piece */
  const mark = (piece) => {
    const term = terms.find((candidate) => candidate.spelling === piece);
    if (!term || seen.has(term.id)) return piece;
    seen.add(term.id);
    return termElement(term);
  };
  return nodes.flatMap((node) => node instanceof Text ? node.data.split(pattern).map(mark) : node);
}

/**
 * @param {Term} term
 * @returns {Node}
 */
function termElement(term) {
  /** @type {HTMLElement} */
  const node = el("span", { tabindex: "0" }, term.spelling);
  return defineTerm(node, term);
}

/**
 * Makes an element show a definition.
 * @param {HTMLElement} node
 * @param {Omit<Term, "id" | "spelling">} term
 */
export function defineTerm(node, term) {
  node.classList.add("term");
  node.setAttribute("aria-describedby", popup.id);
  for (const type of ["mouseenter", "focus", "click"]) {
    node.addEventListener(type, () => showDefinition(node, term));
  }
  for (const type of ["mouseleave", "blur"]) node.addEventListener(type, hideDefinition);
  return node;
}

/**
 * Places the popup above a term, or below it if there is no room.
 * @param {HTMLElement} anchor
 * @param {Omit<Term, "id" | "spelling">} term
 */
function showDefinition(anchor, term) {
  const margin = 8;
  popup.replaceChildren(el("b", {}, rich(term.name)), ": ", ...rich(term.definition));
  popup.hidden = false;
  const box = anchor.getBoundingClientRect();
  const rightmost = document.documentElement.clientWidth - popup.offsetWidth - margin;
  const above = box.top - popup.offsetHeight - margin;
  popup.style.left = `${Math.max(margin, Math.min(box.left, rightmost))}px`;
  popup.style.top = `${above < margin ? box.bottom + margin : above}px`;
}
