// A figure whose block names moments sleeps behind their stills. A press on one wakes the figure in
// that still's place, and at its moment. publish/article/sleeping.go writes the markup.
import { create } from "./basics.js";

/**
 * @typedef {import("./engine.js").Cue} Cue
 * @typedef {object} Sleeper what the stills need of their figure
 * @property {(cue: Cue) => void} ask for a moment
 * @property {(cue: Cue) => boolean} shows whether its picture is at one
 * @property {() => void} beginTask
 * @property {() => void} resized
 */

/** @returns {Cue} */
const momentOf = (/** @type {HTMLElement} */ { dataset: { highwaterStop: stop = "", choice = "" } }) =>
  ({ stop, from: stop, choice });

/** @returns {number} the top of its picture in the viewport */
const topOf = (/** @type {Element} */ holder) => holder.querySelector("img")?.getBoundingClientRect().top ?? 0;

export class Waking {
  /** @type {HTMLElement | null} the still that was pressed, until the figure has its moment */ #awaited = null;
  /** @type {HTMLElement | null} the still whose place the figure has */ #replaced = null;
  /** That press was on the button with the task. */ #isForTask = false;
  #failure = create("small", { role: "alert" });
  #figure;
  #stills;
  #sleeper;

  /**
   * @param {HTMLElement} figure
   * @param {Sleeper} sleeper
   */
  constructor(figure, sleeper) {
    this.#figure = figure;
    this.#sleeper = sleeper;
    this.#stills = /** @type {HTMLElement[]} */ (
      [...figure.parentElement?.querySelectorAll(":scope > [data-highwater-stop]") ?? []]);
    figure.toggleAttribute("data-has-stills", this.hasStills);
    this.#stills.forEach((still, index) => {
      still.style.order = String(index);
      still.onclick = ({ target }) => {
        this.#isForTask = target instanceof Element && !!target.closest("[data-task]");
        this.#press(still);
      };
    });
  }

  /** Whether the figure has stills at all. */
  get hasStills() { return this.#stills.length > 0; }

  get sleeps() { return this.hasStills && !this.#replaced; }

  /** Whether it has only a part of the column. */
  get standsInRow() { return this.#stills.length > 1; }

  /** The commands of its stills' values. */
  get choices() { return this.#stills.map((still) => momentOf(still).choice); }

  /** The still stays until the figure can show the same, so a slow download changes nothing in view. */
  #press(/** @type {HTMLElement} */ still) {
    const top = topOf(still);
    this.#endWait();
    this.#sleep();
    scrollBy({ top: topOf(still) - top, behavior: "instant" });
    this.#awaited = still;
    still.ariaBusy = "true";
    this.#sleeper.ask(momentOf(still));
  }

  /** The figure has changed, and may have come to the moment that was pressed. */
  follow() {
    const still = this.#awaited;
    if (!still || !this.#sleeper.shows(momentOf(still))) return;
    const hasFocus = still.matches(":focus-within");
    this.#replace(still);
    if (this.#isForTask) this.#sleeper.beginTask();
    if (hasFocus) this.#figure.focus({ preventScroll: true });
  }

  /** The text has moved the figure or pointed into it, so it takes the place of its last still. */
  wake() {
    const last = this.#stills.at(-1);
    if (last && this.sleeps && !this.#awaited) this.#replace(last);
  }

  /** @param {string} reason why the moment that was pressed cannot be shown; the next press tries again */
  giveUp(reason) {
    const still = this.#awaited;
    if (!still) return;
    this.#endWait();
    this.#failure.textContent = reason.replaceAll("`", "");
    still.append(this.#failure);
  }

  #endWait() {
    this.#awaited?.removeAttribute("aria-busy");
    this.#awaited = null;
    this.#failure.remove();
  }

  #replace(/** @type {HTMLElement} */ still) {
    const figure = this.#figure, top = topOf(still);
    this.#endWait();
    this.#replaced = still;
    Object.assign(figure.style, { order: still.style.order, marginTop: `${top - still.getBoundingClientRect().top}px` });
    figure.tabIndex = -1;
    figure.setAttribute("caption", still.querySelector("[data-task]")?.textContent ?? "");
    figure.setAttribute("data-awake", "");
    still.hidden = true;
    this.#sleeper.resized();
  }

  #sleep() {
    if (this.#replaced) this.#replaced.hidden = false;
    this.#replaced = null;
    this.#figure.removeAttribute("data-awake");
    this.#figure.style.marginTop = "";
  }
}
