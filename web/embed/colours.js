// Gives the colours of a recording their values on a page, as CSS variables.
import { brightness } from "./theme.js";

/**
 * What publish/recording/colours.go writes. The light theme comes first.
 * @typedef {{usual: string, ground?: number, text?: number}} Mix
 * @typedef {object} Palette
 * @property {{ground: string, text: string}[]} pages
 * @property {Record<string, {themes: Mix[], accent?: boolean}>} colours
 */

// The least difference in brightness at which a note in the accent colour can be read.
const readableDifference = 0.45;

export const colourVariable = (/** @type {string} */ name) => `--c${name}`;

const channelsOfHex = (/** @type {string} */ digits) =>
  [0, 2, 4].map((i) => parseInt(digits.slice(i, i + 2), 16));

/**
 * Moves the accent towards the text until it stands out from the ground.
 * @param {number[]} accent
 * @param {number[]} text
 * @param {number[]} ground
 */
function readable(accent, text, ground) {
  const [steps, share] = [10, 0.15];
  let colour = accent;
  for (let n = 0; n < steps; n++) {
    if (Math.abs(brightness(colour) - brightness(ground)) >= readableDifference) break;
    colour = colour.map((channel, i) => channel + (text[i] - channel) * share);
  }
  return colour;
}

/**
 * @param {SVGElement} svg
 * @param {Palette} palette
 * @param {import("./engine.js").Look} look
 */
export function setColours(svg, { pages, colours }, look) {
  const theme = look.theme === "dark" ? 1 : 0;
  const usualGround = channelsOfHex(pages[theme].ground);
  const usualText = channelsOfHex(pages[theme].text);
  const ground = look.ground ?? usualGround;
  const text = look.text ?? usualText;
  const accent = look.accent && readable(look.accent, text, ground);
  for (const [name, colour] of Object.entries(colours)) {
    const mix = colour.themes[theme];
    const rgb = colour.accent && accent || channelsOfHex(mix.usual).map((channel, i) => channel +
      (mix.ground ?? 0) * (ground[i] - usualGround[i]) + (mix.text ?? 0) * (text[i] - usualText[i]));
    svg.style.setProperty(colourVariable(name), `rgb(${rgb.map(Math.round).join(" ")})`);
  }
}
