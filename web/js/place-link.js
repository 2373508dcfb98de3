// A place in a chapter as the keys of an address. They are the same in every language.
import { Link } from "./fragment.js";

/**
 * @typedef {object} Place
 * @property {string} section the name of its scene, or else its heading's number in the chapter
 * @property {number} paragraph counted from that heading, which is 0. The scene counts as one
 * @property {import("../embed/spot.js").Spot | null} spot of the section's figure
 */

/** A figure asks its page for the address of its place. The event's detail has the answer, as address. */
export const addressEvent = "highwater-address";

/** @param {Place} place */
export function linkTo({ section, paragraph, spot }) {
  const keys = new Link().with({ section, paragraph: String(paragraph) });
  if (!spot) return keys;
  const { stop, value, tried, step } = spot;
  const all = keys.with({ stop, value, tried, step: step < 0 ? "" : String(step) });
  return all.filter((name) => all.get(name) !== "");
}

/**
 * @param {Link} link
 * @returns {Place | null}
 */
export function placeIn(link) {
  /** @type {(key: string, form: RegExp) => string} a figure gets no other kind of command from an address */
  const textOf = (key, form) => link.get(key)?.match(form)?.[0] ?? "";
  const count = (/** @type {string} */ key, /** @type {number} */ otherwise) => Number(textOf(key, /^\d+$/) || otherwise);
  const [section, stop] = [link.get("section"), textOf("stop", /^[\w-]+$/)];
  if (!section) return null;
  return { section, paragraph: count("paragraph", 0),
    spot: stop ? { stop, value: textOf("value", /^set [\w.-]+=.+$/), tried: textOf("tried", /^again (do|whatif)=.+$/),
      step: count("step", -1) } : null };
}
