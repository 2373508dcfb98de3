// The control of a bare figure's parameter. It lies over its drawing in the picture: a handle, a
// switch, buttons or arrows. If the picture has no such drawing, it gets a row under that.
import { Arrows } from "./arrows.js";
import { create, placeAt, setAttributes, setText, word } from "./basics.js";
import { Buttons } from "./buttons.js";
import { Slider } from "./slider.js";

/**
 * @typedef {import("./engine.js").Parameter} Parameter
 * @typedef {object} ValueActions
 * @property {(line: string) => void} choose
 * @property {(share: number) => boolean} slide false if only the listed values can be shown
 * @property {(line: string) => void} preview what an arrow would do
 * @property {(text: string) => void} type
 */

/** The colours of outcomes, which can be told apart on light and on dark pages. */
const toneColours = new Map([["good", "#3f9455"], ["warn", "#dba02a"], ["bad", "#c8502a"]]);

/** Gives each position the stretch of the track that is nearest to it. */
function toneGradient(/** @type {Parameter} */ { positions }) {
  const percent = (/** @type {number} */ at) => `${100 * at / Math.max(positions.length - 1, 1)}%`;
  const stretches = positions.map(({ tone }, i) =>
    `${toneColours.get(tone) ?? "var(--line)"} ${percent(i - 0.5)} ${percent(i + 0.5)}`);
  return `linear-gradient(90deg, ${stretches.join(", ")})`;
}

/** Where each position lies on the slider. */
const placesOf = (/** @type {Parameter} */ { positions, handle }) =>
  positions.map((_, i) => handle?.places[i] ?? i / Math.max(positions.length - 1, 1));

/** The position in effect. A value between two lies halfway. */
function positionOf(/** @type {Parameter} */ parameter) {
  if (parameter.at >= 0) return parameter.at;
  return placesOf(parameter).filter((place) => place <= (parameter.handle?.share ?? 0)).length - 0.5;
}

export class ValueControl {
  /** @type {Parameter | undefined} */ #parameter;
  #label = create("span");
  #value = create("b");
  /** It lies over the value that the picture draws under the handle. */
  #opener = create("button", { type: "button", className: "value" });
  #field = create("input", { type: "text", className: "value", maxLength: 80, enterKeyHint: "done",
    hidden: true });
  row = create("div", { className: "parameter" });

  /**
   * @param {ValueActions} actions
   * @param {HTMLElement} overlay covers the picture
   */
  constructor(actions, overlay) {
    this.actions = actions;
    this.overlay = overlay;
    this.slider = new Slider(
      (share) => actions.slide(share) || this.#choose(this.#nearest(share), true),
      (by) => this.#step(by));
    this.buttons = new Buttons((at) => this.#choose(at));
    this.arrows = new Arrows((at, pressed) => {
      const line = this.#parameter?.positions[at].line ?? "";
      if (pressed) actions.choose(line);
      else actions.preview(line);
    });
    const heading = create("p");
    heading.append(this.#label, this.#value);
    this.row.append(heading);
    this.#opener.onclick = () => this.startTyping();
    this.#opener.onkeydown = (event) => event.key === "Tab" || event.stopPropagation();
    this.#field.onkeydown = (event) => this.#keyInField(event);
    this.#field.onblur = () => this.#finishTyping();
    overlay.append(this.#opener, this.#field);
  }

  get takesTyping() { return !this.#opener.hidden; }

  startTyping() {
    this.#field.hidden = false;
    this.#field.focus();
  }

  /** @param {KeyboardEvent} event */
  #keyInField(event) {
    event.stopPropagation(); // it would turn a slide
    if (event.key === "Escape") this.#field.value = "";
    if (event.key !== "Escape" && event.key !== "Enter") return;
    event.preventDefault();
    this.#opener.focus();
  }

  #finishTyping() {
    const text = this.#field.value.trim();
    this.#field.value = "";
    this.#field.hidden = true;
    if (text) this.actions.type(text);
  }

  /** The position that is nearest to a share of the slider. */
  #nearest(/** @type {number} */ share) {
    const distances = this.#parameter ? placesOf(this.#parameter).map((at) => Math.abs(at - share)) : [];
    return distances.indexOf(Math.min(...distances));
  }

  #step(/** @type {number} */ by) {
    const round = by > 0 ? Math.floor : Math.ceil;
    return !!this.#parameter && this.#choose(round(positionOf(this.#parameter)) + by);
  }

  /** Tells whether the value has changed. The pointer also shows the outcome of the present one. */
  #choose(/** @type {number} */ index, byPointer = false) {
    const parameter = this.#parameter;
    const at = Math.min(Math.max(index, 0), (parameter?.positions.length ?? 0) - 1);
    if (!parameter || at === parameter.at && !byPointer && parameter.handle?.form !== "buttons") return false;
    this.#showParameter({ ...parameter, at });
    this.actions.choose(parameter.positions[at].line);
    return true;
  }

  /**
   * @param {Parameter | undefined} parameter
   * @param {{language: string, typed: boolean, playing: boolean}} state
   */
  show(parameter, { language, typed, playing }) {
    this.#showParameter(parameter?.byMoves ? undefined : parameter);
    this.arrows.element.toggleAttribute("data-playing", playing);
    const handle = this.#parameter?.handle;
    this.#opener.hidden = !typed || !handle || !!handle.form;
    if (!parameter || !handle) return;
    const [left, top, width, height] = handle.rail;
    const share = handle.places[parameter.at] ?? handle.share ?? 0;
    const value = parameter.positions[parameter.at]?.label ?? parameter.value ?? "";
    const label = `${word(language, "type-value")}: ${parameter.label}`;
    for (const node of [this.#opener, this.#field]) {
      node.style.setProperty("--x", `${100 * (left + share * width)}%`);
      node.style.setProperty("--y", `${100 * (top + height)}%`);
      setAttributes(node, { "aria-label": label });
    }
    setAttributes(this.#opener, { title: word(language, "type-value") });
    setAttributes(this.#field, { placeholder: value });
  }

  /** Puts the control over its drawing, or else into its row. */
  #place(/** @type {Parameter | undefined} */ parameter) {
    const handle = parameter?.handle;
    const pressed = handle?.form === "arrows" ? this.arrows : this.buttons;
    const { element } = handle?.form ? pressed : this.slider;
    for (const other of [this.slider, this.buttons, this.arrows]) {
      if (other.element !== element || !parameter) other.element.remove();
    }
    this.row.hidden = !parameter || !!handle;
    if (!parameter) return;
    const parent = handle ? this.overlay : this.row;
    if (element.parentNode !== parent) parent.insertBefore(element, handle ? this.#opener : null);
    placeAt(element, handle?.rail);
  }

  /** @param {Parameter | undefined} parameter */
  #showParameter(parameter) {
    this.#parameter = parameter;
    this.#place(parameter);
    if (!parameter) return;
    const { label = parameter.value ?? "", outcome = "" } = parameter.positions[parameter.at] ?? {};
    setText(this.#label, `${parameter.label}:`);
    setText(this.#value, label);
    this.buttons.show(parameter);
    this.arrows.show(parameter);
    this.slider.show(Math.max(positionOf(parameter), 0), parameter.positions.length, parameter.label,
      [label, outcome].filter(Boolean).join(": ") || null);
    this.slider.track.style.setProperty("--tones", toneGradient(parameter));
  }
}
