// The controls of a bare figure: the stop's line, the parameter, and play with the timeline. The
// parameter's slider lies over its handle in the picture. A recording without one gets a row.
import { Arrows } from "./arrows.js";
import { create, setAttributes, setText, word } from "./basics.js";
import { Buttons } from "./buttons.js";
import { Slider } from "./slider.js";

/**
 * @typedef {import("./engine.js").Parameter} Parameter
 * @typedef {object} Actions
 * @property {() => void} toggle
 * @property {(share: number) => void} scrub to a share of the range
 * @property {(by: number) => boolean} step by stops; false if there is none in that direction
 * @property {(line: string) => void} choose
 * @property {(line: string, stop: string, pressed: boolean) => void} aim at an arrow, or play on from a stop
 * @property {() => void} approach the reader may be about to choose
 * @property {(by: number) => void} turn plays to the next stop, or opens the previous
 * @property {(text: string) => void} type a value of the parameter
 * @typedef {object} State
 * @property {string} language
 * @property {string} name of the figure
 * @property {number} count of stops; 0 while unknown
 * @property {number} position in stops
 * @property {string} title of the last stop reached
 * @property {string | null} line null if the figure has no such row
 * @property {boolean} playing
 * @property {boolean} waiting to do what the reader asked
 * @property {boolean} failed
 * @property {boolean} endless its clock runs, so it has no range
 * @property {string} href the lesson; empty if it has no page
 * @property {Parameter | undefined} parameter
 * @property {boolean} isScene
 * @property {boolean} typed the parameter takes a typed value
 * @property {string} refusal of that value
 * @property {number | null} loaded the share of the simulator, or NaN, while the reader waits for it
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

export class Controls {
  /** @type {Parameter | undefined} */ #parameter;
  #line = create("p", { className: "line" });
  #label = create("span");
  #value = create("b");
  #link = create("a", window.parent === window ? {} : { target: "_blank" });
  #parameterRow = create("div", { className: "parameter" });
  #row = create("div", { className: "row" });
  #back = create("button", { type: "button", className: "turn back" });
  #next = create("button", { type: "button", className: "turn next" });
  #typed = create("input", { type: "text", maxLength: 80, enterKeyHint: "done" });
  #refusal = create("p", { className: "refusal", role: "alert" });
  #loading = create("p", { className: "loading" });
  #loadingText = create("span");
  #progress = create("progress");
  element = create("div", { className: "controls", role: "group" });
  /** It covers the picture. */ overlay = create("div", { className: "overlay" });

  /** @param {Actions} actions */
  constructor(actions) {
    this.actions = actions;
    this.play = create("button", { type: "button", className: "play", onclick: actions.toggle });
    this.#row.onkeydown = (e) => {
      const presses = e.target instanceof HTMLButtonElement && (e.key === " " || e.key === "Enter");
      if (presses || e.target === this.#typed) e.stopPropagation(); // it would turn a slide
    };
    this.#back.onclick = () => actions.turn(-1);
    this.#next.onclick = () => actions.turn(1);
    this.#typed.onchange = () => {
      if (this.#typed.value.trim()) actions.type(this.#typed.value);
    };
    this.#loading.append(this.#loadingText, this.#progress);
    this.overlay.append(this.#loading);
    this.timeline = new Slider(actions.scrub, actions.step);
    this.values = new Slider((share) => this.#choose(this.#nearest(share)),
      (by) => this.#choose((this.#parameter?.at ?? 0) + by));
    this.buttons = new Buttons((at) => this.#choose(at));
    this.arrows = new Arrows((at, pressed) => {
      const { positions = [], handle } = this.#parameter ?? {};
      actions.aim(positions[at].line, handle?.preview ?? "", pressed);
    });
    const heading = create("p");
    heading.append(this.#label, this.#value);
    this.#parameterRow.append(heading);
    for (const type of ["pointerenter", "focusin"]) {
      this.element.addEventListener(type, actions.approach);
      this.overlay.addEventListener(type, actions.approach);
    }
    this.#link.part.add("lesson");
    this.#row.part.add("row");
    this.#row.append(this.play, this.#back, this.timeline.element, this.#next, this.#typed, this.#link);
    this.element.append(this.#line, this.#parameterRow, this.#row, this.#refusal);
  }

  /** The value that is nearest to a share of the slider. */
  #nearest(/** @type {number} */ share) {
    const { positions = [], handle } = this.#parameter ?? {};
    const distances = positions.map((_, i) =>
      Math.abs((handle?.places[i] ?? i / Math.max(positions.length - 1, 1)) - share));
    return distances.indexOf(Math.min(...distances));
  }

  /** Puts the control over its drawing, or else into its row. */
  #placeSlider(/** @type {Parameter | undefined} */ parameter) {
    const handle = parameter?.handle;
    const pressed = handle?.form === "arrows" ? this.arrows : this.buttons;
    const { element } = handle?.form ? pressed : this.values;
    for (const other of [this.values, this.buttons, this.arrows]) {
      if (other.element !== element) other.element.remove();
    }
    const parent = handle ? this.overlay : this.#parameterRow;
    if (element.parentNode !== parent) parent.append(element);
    this.#parameterRow.hidden = !parameter || !!handle;
    const [left, top, width, height] = handle?.rail.map((share) => `${100 * share}%`) ?? [];
    Object.assign(element.style, { left, top, width, height });
  }

  /** Tells whether the value has changed. */
  #choose(/** @type {number} */ index) {
    const parameter = this.#parameter;
    const at = Math.min(Math.max(index, 0), (parameter?.positions.length ?? 0) - 1);
    if (!parameter || at === parameter.at && parameter.handle?.form !== "buttons") return false;
    this.#typed.value = "";
    this.#showParameter({ ...parameter, at });
    const { line } = parameter.positions[at];
    if (parameter.handle?.preview) this.actions.aim(line, parameter.handle.preview, true);
    else this.actions.choose(line);
    return true;
  }

  /** @param {State} state */
  show(state) {
    const { language, count, position, failed, endless, href } = state;
    const { play, timeline } = this;
    setAttributes(this.element, { lang: language, "aria-label": state.name });
    play.hidden = failed || count === 1 && !endless;
    timeline.element.hidden = play.hidden || endless;
    setAttributes(play, { "aria-label": word(language, state.playing ? "pause" : "play"),
      "data-state": state.waiting ? "waiting" : state.playing ? "playing" : null });
    const place = word(language, "stop-of", { n: Math.floor(position) + 1, of: count });
    timeline.show(position, count, word(language, "timeline"),
      count ? `${place} ${state.title}`.trim() : null);
    setText(this.#link, word(language, "lesson"));
    setAttributes(this.#link, { href: href || null, hidden: href && !failed ? null : "" });
    this.#line.hidden = state.line === null;
    setText(this.#line, state.line ?? "");
    this.#showParameter(failed ? undefined : state.parameter);
    // Beside a control, the timeline is only dots, so that the figure has one handle.
    this.#row.classList.toggle("dots", !!this.#parameter || state.isScene);
    this.arrows.element.toggleAttribute("data-playing", state.playing);
    this.#showTurns(state);
    this.#showOwnValue(state);
    this.#showLoading(state);
  }

  /** @param {State} state */
  #showTurns({ language, isScene, position, count }) {
    this.#back.hidden = this.#next.hidden = !isScene || this.timeline.element.hidden;
    setAttributes(this.#back, { "aria-label": word(language, "back"), "aria-disabled": String(position <= 0) });
    setAttributes(this.#next, { "aria-label": word(language, "next"),
      "aria-disabled": String(position >= count - 1) });
  }

  /** @param {State} state */
  #showOwnValue({ language, typed, parameter, refusal }) {
    const label = word(language, "own-value");
    this.#typed.hidden = !typed || !parameter || !!parameter.handle?.form;
    setAttributes(this.#typed, { placeholder: label, "aria-label": `${label}: ${parameter?.label}` });
    setText(this.#refusal, refusal.replaceAll("`", ""));
  }

  /** @param {State} state */
  #showLoading({ language, loaded }) {
    this.#loading.hidden = loaded === null;
    setText(this.#loadingText, word(language, "loading"));
    setAttributes(this.#progress, { "aria-label": word(language, "loading"), value: loaded || null });
  }

  /** @param {Parameter | undefined} parameter */
  #showParameter(parameter) {
    const chosen = parameter?.positions[parameter.at];
    this.#parameter = parameter;
    this.values.element.hidden = !parameter;
    this.#placeSlider(parameter);
    setText(this.#label, parameter ? `${parameter.label}:` : "");
    setText(this.#value, chosen?.label ?? "");
    if (!parameter) return;
    this.buttons.show(parameter);
    this.arrows.show(parameter);
    this.values.show(Math.max(parameter.at, 0), parameter.positions.length, parameter.label,
      chosen ? [chosen.label, chosen.outcome].filter(Boolean).join(": ") : null);
    this.values.track.style.setProperty("--tones", toneGradient(parameter));
  }
}
