// Plays the motion that leads to a cue's still; publish/recording/clip.go records it.
import { Shapes } from "../js/shapes.js";
import { loadScript } from "./basics.js";
import { colourVariable, setColours } from "./colours.js";
import { loadFonts } from "./fonts.js";
import { migrateRecording } from "./migrate.js";

/** @typedef {{version: number, rate: number, frames: import("../js/shapes.js").Changes[]} &
 *   import("./colours.js").Palette} Recording */

/** In seconds: the rest that shows where the motion begins, and the most that the motion then takes. */
const restAtStart = 0.5, lengthMost = 6;

export class Clip {
  #shapes = new Shapes((colour) => `var(${colourVariable(colour)})`);
  svg = this.#shapes.svg;
  /** The last frame whose changes have been applied. */ #applied = -1;
  #recording;

  /** @param {Recording} recording */
  constructor(recording) { this.#recording = recording; }

  /** @returns {Promise<Clip | null>} null if it cannot be had just now */
  static async load(/** @type {string} */ url) {
    const [script] = await Promise.all([loadScript(url), loadFonts()]);
    const recording = Reflect.get(script ?? {}, "recording");
    const migrated = recording && migrateRecording(recording);
    return migrated ? new Clip(migrated) : null;
  }

  /** @param {Pick<import("./engine.js").Look, "theme" | "ground">} look */
  rewind({ theme, ground }) {
    setColours(this.svg, this.#recording, { theme, ground, text: null, accent: null, width: 0, height: 0 });
    this.#shapes.clear();
    this.#applied = -1;
  }

  /**
   * Tells whether there is more to show.
   * @param {number} seconds since it was rewound
   */
  drawAt(seconds) {
    const { rate, frames } = this.#recording;
    const due = Math.max(seconds - restAtStart, 0) * Math.max(rate, frames.length / lengthMost);
    while (this.#applied + 1 <= Math.min(due, frames.length - 1)) this.#shapes.apply(frames[++this.#applied]);
    this.#shapes.draw();
    return due < frames.length;
  }
}
