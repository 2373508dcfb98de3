// What a figure leaves in its tab when the reader follows "Full screen". The scene's page names its
// place by that, and the figure takes it back when the reader returns.

/**
 * @typedef {object} Detour
 * @property {string} figure tells it from all others, and from its own earlier builds
 * @property {string} heading under which it stands
 * @property {string} address that the reader has followed
 * @property {import("../embed/rules.js").Memory} memory
 * @property {boolean} edited it shows something that its recording does not have
 * @property {number} answer the index of the reader's prediction, or -1
 */

const detourKey = "highwater.detour";

/** @returns {Detour | null} */
export function loadDetour() {
  try {
    return JSON.parse(sessionStorage.getItem(detourKey) ?? "null");
  } catch {
    return null; // storage is blocked
  }
}

/** @param {Detour | null} detour */
export function storeDetour(detour) {
  try {
    sessionStorage.setItem(detourKey, JSON.stringify(detour));
  } catch {
    // Storage is blocked or full, so the figure will start afresh.
  }
}
