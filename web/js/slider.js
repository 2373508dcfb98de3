// A slider's control for the keyboard and screen readers. The picture draws the slider itself.
import { byID, setAttribute, text } from "./dom.js";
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
  range.max = String(positions.length - 1);
  range.value = String(slider.at);
  setAttribute(range, "aria-valuetext", outcome ? `${label}: ${outcome}` : label);
}
