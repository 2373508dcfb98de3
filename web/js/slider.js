// A slider's control. The picture draws a stop's slider, so this one then serves only the keyboard
// and screen readers. Under a comparison's table it shows its values on a track.
import { byID, el, part, setAttribute, text } from "./dom.js";
import { say } from "./program.js";

/**
 * @typedef {{label: string, line: string, outcome: string, tone: string}} Position
 * @typedef {{name: string, label: string, positions: Position[] | null, at: number}} Slider
 */

const range = /** @type {HTMLInputElement} */ (byID("slider-range"));

/** @type {Position[]} */
let positions = [];

export function wireSlider() {
  range.addEventListener("input", () => say(positions[range.valueAsNumber]?.line));
}

/** @param {Slider | undefined} slider without positions, it only keeps its room */
export function showSlider(slider) {
  positions = slider?.positions ?? [];
  byID("slider").hidden = !slider;
  byID("slider").classList.toggle("ahead", positions.length === 0);
  if (!slider || positions.length === 0) return;
  const { label, outcome } = positions[slider.at];
  text(byID("slider-label"), slider.label);
  text(byID("slider-value"), label);
  byID("slider").style.setProperty("--positions", String(positions.length));
  part(byID("slider-track"), positions,
    () => positions.map((position) => el("i", { class: position.tone })));
  range.max = String(positions.length - 1);
  range.value = String(slider.at);
  setAttribute(range, "aria-valuetext", outcome ? `${label}: ${outcome}` : label);
}
