// The controls of a bare figure: the stop's line, the parameter, and play with the timeline. The
// parameter's slider lies over its handle in the picture. A recording without one gets a row.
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
 * @property {() => void} approach the reader may be about to choose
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
  element = create("div", { className: "controls", role: "group" });
  /** It covers the picture. */ overlay = create("div", { className: "overlay" });

  /** @param {Actions} actions */
  constructor(actions) {
    this.actions = actions;
    this.play = create("button", { type: "button", className: "play", onclick: actions.toggle });
    this.play.onkeydown = (e) => {
      if (e.key === " " || e.key === "Enter") e.stopPropagation(); // they would turn a slide
    };
    this.timeline = new Slider(actions.scrub, actions.step);
    this.values = new Slider((share) => this.#choose(this.#nearest(share)),
      (by) => this.#choose((this.#parameter?.at ?? 0) + by));
    this.buttons = new Buttons((at) => this.#choose(at));
    const heading = create("p");
    heading.append(this.#label, this.#value);
    this.#parameterRow.append(heading);
    for (const type of ["pointerenter", "focusin"]) {
      this.element.addEventListener(type, actions.approach);
      this.overlay.addEventListener(type, actions.approach);
    }
    this.#link.part.add("lesson");
    this.#row.append(this.play, this.timeline.element, this.#link);
    this.element.append(this.#line, this.#parameterRow, this.#row);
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
    const { element } = handle?.form ? this.buttons : this.values;
    (handle?.form ? this.values : this.buttons).element.remove();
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
    this.#showParameter({ ...parameter, at });
    this.actions.choose(parameter.positions[at].line);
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
  }

  /** @param {Parameter | undefined} parameter */
  #showParameter(parameter) {
    const chosen = parameter?.positions[parameter.at];
    this.#parameter = parameter;
    this.values.element.hidden = !parameter;
    this.#placeSlider(parameter);
    setText(this.#label, parameter ? `${parameter.label}:` : "");
    setText(this.#value, chosen?.label ?? "");
    // Beside a control, the timeline is only dots, so that the figure has one handle.
    this.#row.classList.toggle("dots", !!parameter);
    if (!parameter) return;
    this.buttons.show(parameter);
    this.values.show(Math.max(parameter.at, 0), parameter.positions.length, parameter.label,
      chosen ? [chosen.label, chosen.outcome].filter(Boolean).join(": ") : null);
    this.values.track.style.setProperty("--tones", toneGradient(parameter));
  }
}
