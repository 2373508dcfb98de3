// What a figure says over its last picture when the simulator has died.
import { create, setText, word } from "./basics.js";

export class Recovery {
  #text = create("p", { role: "alert" });
  #goOn = create("button", { type: "button", className: "go-on" });
  /** The reader's moves may lead to the same fault again. */
  #afresh = create("button", { type: "button", className: "afresh" });
  element = create("div", { className: "recovery", hidden: true });

  /** @param {(keepsMoves: boolean) => void} restart */
  constructor(restart) {
    this.#goOn.onclick = () => restart(true);
    this.#afresh.onclick = () => restart(false);
    this.element.append(this.#text, this.#goOn, this.#afresh);
  }

  /**
   * @param {string} language
   * @param {boolean} takesFocus from a control of the figure, which is about to vanish
   */
  show(language, takesFocus) {
    this.element.hidden = false;
    setText(this.#text, word(language, "died"));
    setText(this.#goOn, word(language, "died-go-on"));
    setText(this.#afresh, word(language, "died-afresh"));
    if (takesFocus) this.#goOn.focus();
  }

  hide() {
    this.element.hidden = true;
    setText(this.#text, "");
  }
}
