// The arrows of a state machine, as a figure's control. One shows what it would do while the mouse
// or the focus is on it, or after a first tap. Only then does a press give its command.
import { create, keepKeysFromSlides, setAttributes } from "./basics.js";

export class Arrows {
  element = create("div", { className: "buttons arrows", role: "group" });
  /** The position whose preview is on screen. */ #previewed = -1;
  /** The one that the mouse has not left since it showed its preview. */ #hovered = -1;

  /** @param {(position: number, pressed: boolean) => void} aim */
  constructor(aim) {
    this.aim = aim;
    keepKeysFromSlides(this.element);
  }

  /** @param {import("./engine.js").Parameter} parameter */
  show({ label, positions }) {
    const { element } = this;
    if (element.children.length !== positions.length) {
      element.replaceChildren(...positions.map((_, i) => this.#button(i)));
    }
    setAttributes(element, { "aria-label": label });
    element.querySelectorAll("button").forEach((button, i) => setAttributes(button,
      { "aria-label": positions[i].label, "aria-description": positions[i].outcome || null }));
  }

  #button(/** @type {number} */ position) {
    const button = create("button", { type: "button" });
    const preview = () => {
      this.#previewed = position;
      this.aim(position, false);
    };
    button.onpointermove = (e) => {
      if (e.pointerType !== "mouse" || this.#hovered === position) return;
      this.#hovered = position;
      if (!this.element.hasAttribute("data-playing")) preview();
    };
    button.onpointerleave = () => { this.#hovered = -1; };
    button.onfocus = () => {
      if (button.matches(":focus-visible")) preview();
    };
    button.onclick = () => {
      if (this.#previewed !== position) {
        preview();
        return;
      }
      this.#previewed = -1;
      this.aim(position, true);
    };
    return button;
  }
}
