// What stands around the picture in free play: the verdict with its offers, and the tools. The
// status arrives ten times a second, so nodes are updated in place: a click that has begun must
// find its button still there.
import { byID, el, keyed, part, rich, setAttribute } from "./dom.js";
import { plain } from "./markup.js";

/**
 * @typedef {{id: string, label: string, short: string, line: string, on: boolean, off: boolean,
 *   reason: string}} Control
 * @typedef {{verdict: string, text: string, news: string, tone: string, offers: Control[],
 *   tools: Control[], bar: Control[], buttons: Control[], scenarios: Control[]}} Sandbox
 */

/** The sandbox has no drawer, so these parts of it stand elsewhere. */
const placeOf = { console: "history-field", state: "incident-state", checks: "incident-state" };

/** @param {Control} control */
const closesComparison = ({ id }) => id === "fix" || id === "compare";

/** @param {Sandbox} [sandbox] */
export function showSandbox(sandbox) {
  document.documentElement.toggleAttribute("data-sandbox", !!sandbox);
  const compares = !!sandbox?.bar.some(closesComparison);
  if (compares !== document.documentElement.hasAttribute("data-comparing")) byID("main").scrollTop = 0;
  document.documentElement.toggleAttribute("data-comparing", compares);
  for (const [id, place] of Object.entries(placeOf).reverse()) {
    const parent = byID(sandbox ? place : "drawer");
    if (byID(id).parentElement !== parent) parent[id === "console" ? "append" : "prepend"](byID(id));
  }
  setAttribute(byID("now"), "data-tone", sandbox?.tone || null);
  part(byID("harm"), sandbox?.verdict ?? "", rich);
  showControls("offers", inOrderOfArrival(sandbox?.offers));
  part(byID("news"), sandbox?.news ?? "", rich);
  showControls("history-tools", sandbox?.tools);
  showControls("sandbox-bar", sandbox?.bar);
  showControls("sandbox-buttons", sandbox?.buttons);
}

/**
 * Puts new offers after those on the page, so that none takes the place of a button that is being aimed at.
 * @param {Control[]} [offers]
 */
function inOrderOfArrival(offers = []) {
  const shown = [...byID("offers").querySelectorAll("button")].map((button) => button.dataset.id);
  const placeOfOffer = (/** @type {Control} */ { id }) => shown.includes(id) ? shown.indexOf(id) : shown.length;
  return [...offers].sort((a, b) => placeOfOffer(a) - placeOfOffer(b));
}

/**
 * An offer that goes, or a longer verdict, may move a button while it is pressed. The press then stays with it,
 * unless the pointer leaves the place where the button was.
 * @param {HTMLElement} button
 */
function keepingPress(button) {
  button.addEventListener("pointerdown", ({ pointerId }) => {
    const { left, right, top, bottom } = button.getBoundingClientRect();
    button.setPointerCapture(pointerId);
    button.onpointermove = ({ clientX, clientY }) => {
      const hasLeft = clientX < left || clientX > right || clientY < top || clientY > bottom;
      if (hasLeft && button.hasPointerCapture(pointerId)) button.releasePointerCapture(pointerId);
    };
  });
  return button;
}

/** @param {string} id @param {Control[]} [controls] */
function showControls(id, controls = []) {
  keyed(byID(id), controls, (control) => control.id,
    (control) => keepingPress(el("button", { type: "button", "data-id": control.id, "data-key": `${id}-${control.id}` })),
    (button, { label, short, line, on, off, reason }) => {
      const opens = /^(menu|panel)\b/.test(line);
      part(button, label, rich);
      setAttribute(button, "data-say", line);
      setAttribute(button, "title", [short, plain(reason)].filter(Boolean).join("\n") || null);
      setAttribute(button, "aria-disabled", off ? "true" : null);
      setAttribute(button, "aria-haspopup", line.startsWith("menu") ? "menu" : null);
      setAttribute(button, "aria-expanded", opens ? String(on) : null);
    });
}
