// The menu under a bare figure.
import { create, setAttributes, setText, word } from "./basics.js";

/**
 * @typedef {object} Item
 * @property {string} [key] of its text
 * @property {string} [label] the text of one without a key
 * @property {() => void | Promise<string>} choose it may stay open, with the key of another text
 */

/**
 * @param {() => string} address
 * @returns {Item}
 */
export const copyItem = (address) => ({ key: "copy-link", choose: async () => {
  try {
    await navigator.clipboard.writeText(address());
    return "copied";
  } catch {
    return "not-copied";
  }
} });

/**
 * The site puts a figure's block after it, folded.
 * @param {HTMLElement} figure
 * @returns {Item | null}
 */
export function sourceItem(figure) {
  const source = figure.closest("figure")?.nextElementSibling;
  if (!(source instanceof HTMLDetailsElement) || !source.matches(".source")) return null;
  return { key: "source", choose: () => {
    source.open = true;
    source.querySelector("pre")?.focus();
  } };
}

export class Menu {
  element = create("div", { className: "menu" });
  #button = create("button", { type: "button", className: "more" });
  #list = create("div", { hidden: true });
  #link = create("a", window.parent === window ? {} : { target: "_blank" });
  #language = "en";
  /** @type {Item[]} */ #items = [];

  /** @param {() => void} leave is called when the reader follows the link */
  constructor(leave) {
    this.#link.onclick = leave;
    this.#link.part.add("lesson", "full-screen");
    this.#list.append(this.#link);
    this.element.append(this.#button, this.#list);
    this.#button.onclick = () => this.#setOpen(!!this.#list.hidden);
    this.element.onkeydown = (event) => {
      if (event.key !== "Escape" || this.#list.hidden) return;
      event.stopPropagation();
      this.#setOpen(false);
      this.#button.focus();
    };
    this.element.addEventListener("focusout", ({ relatedTarget }) => {
      if (relatedTarget instanceof Node && !this.element.contains(relatedTarget)) this.#setOpen(false);
    });
    this.#setOpen(false);
  }

  /** @param {HTMLElement} link one that has no room beside the menu */
  hold(link) {
    if (link.parentNode !== this.#list) this.#list.prepend(link);
  }

  #closeFromOutside = (/** @type {Event} */ event) => {
    if (!event.composedPath().includes(this.element)) this.#setOpen(false);
  };

  /** @param {boolean} open */
  #setOpen(open) {
    this.#list.hidden = !open;
    setAttributes(this.#button, { "aria-expanded": String(open) });
    for (const entry of this.#list.querySelectorAll("button")) entry.remove();
    if (open) this.#list.append(...this.#items.map((item) => this.#entry(item)));
    if (open) addEventListener("pointerdown", this.#closeFromOutside, true);
    else removeEventListener("pointerdown", this.#closeFromOutside, true);
  }

  /** @param {Item} item */
  #entry({ key = "", label = word(this.#language, key), choose }) {
    const button = create("button", { type: "button", textContent: label });
    button.onclick = async () => {
      const result = choose();
      if (result) {
        setText(button, word(this.#language, await result));
        return;
      }
      if (button.matches(":focus")) this.#button.focus();
      this.#setOpen(false);
    };
    return button;
  }

  /**
   * @param {string} language
   * @param {string} href of its full screen; empty if it has no page
   * @param {Item[]} items
   */
  show(language, href, items) {
    this.#language = language;
    this.#items = items;
    this.element.hidden = !href && !items.length;
    setAttributes(this.#button, { "aria-label": word(language, "more") });
    setText(this.#link, word(language, "full-screen"));
    setAttributes(this.#link, { href: href || null, hidden: href ? null : "" });
  }
}
