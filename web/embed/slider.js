// A slider of a bare figure. A range input would keep PageDown, with which slides are turned.
import { create, followPointer, setAttributes } from "./basics.js";

/** @type {Record<string, number>} */
const sliderKeys = { ArrowRight: 1, ArrowUp: 1, ArrowLeft: -1, ArrowDown: -1, End: Infinity,
  Home: -Infinity };

/**
 * @param {HTMLElement} element
 * @param {(by: number) => boolean} step false if there is no position in that direction
 */
export function stepByKeys(element, step) {
  element.onkeydown = (e) => {
    const modified = e.altKey || e.ctrlKey || e.metaKey;
    if (modified || !(e.key in sliderKeys)) return;
    const turnsSlides = e.key === "ArrowLeft" || e.key === "ArrowRight"; // the others would scroll
    if (!step(sliderKeys[e.key]) && turnsSlides) return;
    e.preventDefault();
    e.stopPropagation();
  };
}

export class Slider {
  track = create("div", { className: "track" });
  element = create("div", { className: "slider", tabIndex: 0, role: "slider" });

  /**
   * @param {(share: number) => void} drag to a share of the track
   * @param {(by: number) => boolean} step false if there is no position in that direction
   */
  constructor(drag, step) {
    const { element, track } = this;
    element.append(track);
    const follow = (/** @type {PointerEvent} */ e) => {
      const { left, width } = track.getBoundingClientRect();
      drag(Math.min(Math.max((e.clientX - left) / width, 0), 1));
    };
    followPointer(element, { press: follow, drag: follow, release: follow });
    stepByKeys(element, step);
  }

  /**
   * Marks each position, and fills those that have been reached.
   * @param {number} position
   * @param {number} count
   */
  mark(position, count) {
    const { track } = this;
    if (track.children.length !== count) {
      track.replaceChildren(...Array.from({ length: count }, (_, i) => {
        const mark = create("i");
        mark.style.setProperty("--share", String(i / Math.max(count - 1, 1)));
        return mark;
      }));
    }
    [...track.children].forEach((mark, i) => mark.classList.toggle("reached", i <= position));
  }

  /**
   * @param {number} position from 0; it may lie between two
   * @param {number} count of positions
   * @param {string} label
   * @param {string | null} valueText
   */
  show(position, count, label, valueText) {
    const last = Math.max(count - 1, 1);
    setAttributes(this.element, { "aria-label": label, "aria-valuemin": 1, "aria-valuemax": last + 1,
      "aria-valuenow": Math.floor(position) + 1, "aria-valuetext": valueText });
    this.track.style.setProperty("--share", String(position / last));
  }
}
