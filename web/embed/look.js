// The size and colours of a bare figure's picture, and its place over the still.
import { create } from "./basics.js";
import { backdrop, channels } from "./theme.js";

/** @typedef {import("./view.js").View} View */

/** Hidden elements that take the page's colours for the figure. */
export const colourProbes = () => ["accent", "text"].map((name) =>
  create("i", { hidden: true }, `color:var(--highwater-${name},transparent)`));

/**
 * @param {View} view
 * @param {HTMLElement[]} probes
 * @returns {import("./engine.js").Look}
 */
export function lookOf({ theme, element, still, box }, probes) {
  const { dark, ground } = backdrop(element);
  const [accent, text] = probes.map((probe) => channels(getComputedStyle(probe).color));
  const size = still.size ?? { width: box.clientWidth,
    height: Number(element.getAttribute("size")?.split("x")[1]) || 0 };
  return { ...size, theme, accent, text, ground: dark === (theme === "dark") ? ground : null };
}

/**
 * Gives the still's box the shape of a picture that decides its own height, or else its own shape.
 * Steps and a try shrink, within a limit, so that they fit the screen with what stands under them.
 * @param {HTMLElement} still
 * @param {{width: number, height: number}} picture its height is 0 if it is the still's
 * @param {{leastScale: number, others: number} | null} fit others is the height that they leave free
 */
export function shapeStill({ style }, { width, height }, fit) {
  const fitting = fit && `max(${fit.leastScale * width}px, (100svh - ${fit.others}px) * ${width / height})`;
  Object.assign(style, { aspectRatio: height ? `${width} / ${height}` : "", objectFit: height ? "contain" : "",
    maxWidth: fit ? `min(100%, ${fitting})` : "100%" });
  style.setProperty("margin-inline", fit ? "auto" : "", "important");
}

/**
 * Lays the picture over the author's still, or else gives the box the picture's height.
 * @param {View} view
 * @param {number} height
 * @param {{layers: HTMLElement[], under: HTMLElement}} parts
 */
export function layOut({ still: { own, site }, box }, height, { layers, under }) {
  const px = (/** @type {number} */ n) => `${n}px`;
  box.classList.toggle("sized", !own && height > 0);
  box.style.setProperty("--height", px(height));
  if (site) Object.assign(site.style, { maxHeight: height ? px(height) : "", objectFit: "contain" });
  if (!own) return;
  // Offsets, unlike client rectangles, ignore the scale of a slide.
  const [left, top, width] = [own.offsetLeft - box.offsetLeft, own.offsetTop - box.offsetTop, own.offsetWidth];
  for (const { style } of layers) {
    Object.assign(style, { left: px(left), top: px(top), width: px(width),
      height: px(own.offsetHeight) });
  }
  Object.assign(under.style, { marginLeft: px(left), maxWidth: px(width) });
}
