// The buttons that take a bare figure one stop back or forward. In a figure that shows steps they are
// its main controls, and come with a count and a list of the steps so far. One more opens and closes those.
import { create, setAttributes, setText, word } from "./basics.js";
import { stepByKeys } from "./slider.js";

export class Stepping {
  previous = create("button", { type: "button", className: "previous" });
  next = create("button", { type: "button", className: "next" });
  /** It brings the list into sight. A screen reader always has that. */
  counter = create("button", { type: "button", className: "counter" });
  list = create("ol", { className: "steps folded" });
  opener = create("button", { type: "button", className: "opener" });

  /** @param {import("./controls.js").TimeActions} actions */
  constructor({ step, toggleSteps }) {
    this.opener.part.add("lesson");
    this.opener.onclick = toggleSteps;
    for (const button of [this.previous, this.next]) stepByKeys(button, step);
    this.previous.onclick = () => step(-1);
    this.next.onclick = () => step(this.next.classList.contains("again") ? -Infinity : 1);
    setAttributes(this.counter, { "aria-expanded": "false" });
    this.counter.onclick = () => {
      const isOpen = !this.list.classList.toggle("folded");
      setAttributes(this.counter, { "aria-expanded": String(isOpen) });
      if (isOpen) this.list.scrollIntoView({ block: "nearest" });
    };
  }

  /** @param {import("./controls.js").State} state */
  show({ language, steps, position, count, failed, endless, game, offersSteps, isBranch, shownStep }) {
    const shown = steps ? shownStep : position;
    this.opener.hidden = failed || !offersSteps;
    this.opener.classList.toggle("urged", !!game?.hasAccident);
    setText(this.opener, word(language, steps ? "close-steps" : "lesson"));
    const isAtStart = game ? !game.hasStopBehind : shown <= 0 && !isBranch;
    const isAtEnd = game ? !game.hasStopAhead : position >= count - 1;
    const hasStops = game ? !isAtStart || !isAtEnd : !endless && count > 1 || isBranch;
    /** @type {(button: HTMLElement, key: string, isOff: boolean) => void} */
    const showButton = (button, key, isOff) => {
      const label = word(language, key);
      button.hidden = failed || !hasStops;
      setText(button, steps ? label : "");
      // Beside a play button, Tab skips them: the bar's arrow keys do the same.
      setAttributes(button, { title: steps ? null : label, "aria-label": steps ? null : label,
        tabindex: steps || game ? null : -1, "aria-disabled": isOff ? "true" : null });
    };
    showButton(this.previous, steps ? "back" : "previous-stop", isAtStart);
    if (steps) showButton(this.next, isAtEnd ? "start-again" : "next-step", false);
    else showButton(this.next, "next-stop", isAtEnd);
    this.next.classList.toggle("again", !!steps && isAtEnd);
    this.counter.hidden = this.list.hidden = !steps || this.next.hidden;
    if (!steps) return;
    setText(this.counter, word(language, "step-of", { n: shown, of: count - 1 }));
    this.#showList(steps.slice(0, shown + 1), word(language, "steps-list"));
  }

  /**
   * @param {string[]} headlines from that of the start, which is step 0
   * @param {string} label
   */
  #showList(headlines, label) {
    setAttributes(this.counter, { title: label });
    setAttributes(this.list, { "aria-label": label, start: 0 });
    if (this.list.textContent === headlines.join("")) return;
    this.list.replaceChildren(...headlines.map((textContent) => create("li", { textContent })));
  }
}
