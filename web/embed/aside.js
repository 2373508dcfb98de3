// An aside is a <details> of publish/article, and works without this script. Here its address
// opens it, and its figure comes into view.
import { currentLink } from "../js/fragment.js";
import { reducedMotion, tagName } from "./basics.js";

export const asideOf = (/** @type {Element | null} */ node) => node?.closest("details.highwater-aside") ?? null;

/** @param {Element | null} node */
export function unfold(node) {
  node?.closest("details:is(.highwater-aside, .folded)")?.setAttribute("open", "");
}

/**
 * The figures of a node's aside, or else those outside all asides, or else all.
 * @param {Element} node
 */
export function figuresAround(node) {
  const all = /** @type {import("./element.js").Figure[]} */ ([...document.querySelectorAll(tagName)]);
  return [asideOf(node), null].map((aside) => all.filter((figure) => asideOf(figure) === aside))
    .find((figures) => figures.length) ?? all;
}

function unfoldTarget() {
  const { anchor } = currentLink();
  if (!anchor) return;
  const isNamed = (/** @type {Element} */ node) => node.id === anchor;
  unfold([...document.querySelectorAll("details [id]")].find(isNamed) ?? null);
}

export function listenToAsides() {
  unfoldTarget();
  addEventListener("hashchange", unfoldTarget);
  addEventListener("click", ({ target }) => {
    if (!(target instanceof Element)) return;
    if (target.closest("a")?.href === location.href) unfoldTarget(); // the address will not change
    const aside = asideOf(target.closest("summary"));
    if (!aside || aside.hasAttribute("open")) return;
    requestAnimationFrame(() =>
      aside.scrollIntoView({ block: "nearest", behavior: reducedMotion.matches ? "instant" : "smooth" }));
  });
}
