// A figure runs while it can be seen or is about to be, and stops when it is far from the viewport.

/** @typedef {import("./view.js").View} View */

/** @type {Map<Element, View>} the figures in the document */
export const views = new Map();

/** @type {Set<View>} those that are brought up to date before the next paint */
const stale = new Set();

/**
 * @param {IntersectionObserverInit} options
 * @param {(view: View, entry: IntersectionObserverEntry) => void} note
 */
const observe = (options, note) => new IntersectionObserver((entries) => {
  for (const entry of entries) {
    const view = views.get(entry.target);
    if (view) note(view, entry);
  }
  refresh();
}, options);

const observers = [
  observe({ rootMargin: "30% 0px" }, (view, entry) => { view.near = entry.isIntersecting; }),
  observe({ rootMargin: "100% 0px" }, (view, entry) => { view.far = !entry.isIntersecting; }),
  observe({ threshold: [0, 0.01, 0.2, 0.4, 0.6, 0.8, 1] }, (view, entry) => {
    view.share = Math.max(entry.intersectionRatio, entry.intersectionRect.height / innerHeight);
  }),
];

/** @param {View} view */
export function enrol(view) {
  views.set(view.element, view);
  for (const observer of observers) observer.observe(view.element);
}

/** @param {View} view */
export function withdraw(view) {
  views.delete(view.element);
  for (const observer of observers) observer.unobserve(view.element);
}

/** Brings all figures up to date before the next paint. */
export function refresh() { views.forEach(refreshOne); }

/**
 * Each update reads styles and sizes, so a drag must not pay for the other figures of its page.
 * @param {View} changed
 */
export function refreshOne(changed) {
  const scheduled = stale.size > 0;
  stale.add(changed);
  if (scheduled) return;
  requestAnimationFrame(() => {
    const due = new Set(stale);
    stale.clear();
    for (const view of views.values()) {
      if (!due.has(view)) continue;
      if (view.far) view.recover(); // it tries again when the reader comes back
      view.update();
      const wanted = view.visible && !view.failure && (view.near || view.running && !view.far);
      if (wanted && !view.running) view.start();
      if (!wanted && view.running) view.stop();
    }
  });
}
