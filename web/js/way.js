// Where a link to a lesson of the library leads: into the book or to a scene's page, and only on
// request to the lesson's own player. book/lessonsearch/way.go has the same rules.

/** @typedef {import("./fragment.js").Link} Link */

/** The pages that show any scene and any history, from the directory of a language. */
export const [scenePage, sandboxPage] = ["scene/", "sandbox/"];

/** It asks for a layout, or has what its reader did in the player. */
export const needsPlayer = (/** @type {Link} */ link) =>
  ["ui", "j", "whatif", "topic", "cure", "steps", "follow"].some((key) => link.has(key));

/** Its keys name nothing inside its lesson. */
export const isBare = (/** @type {Link} */ link) =>
  !link.without("lesson", "route", "v", "lang", "theme", "motion", "back").size;

/**
 * The keys of the scene that a link names or stops in, or else of its lesson's first.
 * @param {Link} link
 */
export function sceneKeys(link) {
  const hasRange = ["scene", "from", "to"].some((key) => link.has(key));
  return link.without("route").with(hasRange ? {} : { scene: "" });
}
