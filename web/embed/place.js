// Turns a figure's attributes into the keys of a link; see docs/reference/figures.md.
import { Link } from "../js/fragment.js";

/** The attributes that are link keys too. The first three can also come from a link's path. */
export const keyAttributes = ["lang", "lesson", "at", "variant", "theme", "ui", "from", "to", "show",
  "hide", "control", "rename", "scene", "steps", "follow"];

/** @param {HTMLElement} figure */
export function keysOf(figure) {
  const link = new Link(figure.getAttribute("link") ?? "");
  const keys = link.on("");
  const parts = link.page.match(/.*\/(en|ru)\/([^/]+)\/(?:([^/]+)\/)?$/) ?? [];
  keyAttributes.forEach((name, i) => {
    const value = figure.getAttribute(name) || keys.get(name) || parts[i + 1];
    if (value) keys.set(name, value);
  });
  const pairs = /(\S+?)=(\d\S*(?:\s+[^\s=]+(?!\S))*|\S+)/g; // a quantity can have spaces: 36 hours
  for (const [, name, value] of (figure.getAttribute("set") ?? "").matchAll(pairs)) {
    keys.set(`set.${name}`, value);
  }
  return keys;
}

/** Reports whether a link shows something that the site has no stills of. */
export const isCustom = (/** @type {URLSearchParams} */ keys) =>
  [...keys.keys()].some((key) => /^(j$|moves$|world$|compare$|cure$|rename$|set\.)/.test(key));

// The keys that mean nothing to the lesson's own page.
export const figureKeys = ["ui", "scene", "from", "to", "show", "hide", "control", "theme", "motion"];

/**
 * The keys that open a bare figure's moment on its lesson's page.
 * @param {Link} figure its keys
 * @param {string} stop the last one reached, if that is known
 */
export function lessonKeys(figure, stop) {
  const keys = figure.without(...figureKeys);
  const at = stop || (figure.get("at") ?? figure.get("to"));
  return at && !keys.has("j") ? keys.with({ at }) : keys;
}

/**
 * The keys that open a bare figure's moment on its scene's page.
 * @param {Link} figure its own keys
 * @param {Link} moment its link, which has a range in place of a scene
 * @param {string} [stop] the last one reached, if that is known
 */
export function fullScreenKeys(figure, moment, stop) {
  const keys = moment.without("ui", "theme", "motion", "lang").merge(figure.filter((key) => key === "scene"));
  return stop ? keys.with({ at: stop }) : keys;
}
