// Shows how far a download has come, on the control whose press waits for it. A wait that no control
// has begun, such as that for a shared game, is shown over the picture.
import { create, setAttributes, word } from "./basics.js";

/** Play has a spinner of its own, a menu closes, and a try waits only for its picture. */
const controls = "button:not(.play, .menu *, .try-panel *), .moves span";

export class Waiting {
  element = create("p", { className: "loading", role: "progressbar" });
  /** @type {Element | null} the control whose click is being handled */ #pressed = null;
  /** @type {Element | null} */ #held = null;
  /** @type {Element | null} */ #marked = null;

  /** @param {HTMLElement[]} holders of the controls */
  constructor(holders) {
    for (const holder of holders) {
      holder.addEventListener("click", ({ target }) => {
        this.#pressed = target instanceof Element ? target.closest(controls) : null;
        setTimeout(() => { this.#pressed = null; });
      }, { capture: true });
    }
  }

  holdPress() { this.#held = this.#pressed ?? this.#held; }

  /**
   * A recording arrives soon, so only a control shows that wait.
   * @param {import("./controls.js").State} state
   */
  show({ loaded: share, awaitsRecording, language }) {
    const control = this.#held?.isConnected && !this.#held.closest("[hidden]") ? this.#held : null;
    const place = share !== null ? control ?? this.element : awaitsRecording ? control : null;
    if (share === null && !awaitsRecording) this.#held = null;
    if (this.#marked && this.#marked !== place) {
      setAttributes(this.#marked, { "data-progress": null, "aria-busy": null });
    }
    this.#marked = place;
    this.element.hidden = place !== this.element;
    if (!(place instanceof HTMLElement)) return;
    const percent = Math.floor((share ?? 0) * 100);
    setAttributes(this.element, { "aria-label": word(language, "loading"), "aria-valuenow": percent || null });
    place.style.setProperty("--loaded", `${percent}%`);
    setAttributes(place, { "aria-busy": "true",
      "data-progress": percent ? word(language, "loaded", { n: String(percent) }) : word(language, "loading") });
  }
}
