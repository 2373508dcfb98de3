// The development server records a figure on request. The one nearest to the reader is next.

/**
 * Makes a change without moving the heading that the address names, if that is in view.
 * @param {() => void} change
 */
function keepTarget(change) {
  const top = () => document.querySelector(":target")?.getBoundingClientRect().top ?? Infinity;
  const before = top();
  change();
  if (Math.abs(before) < innerHeight) scrollBy({ top: top() - before, behavior: "instant" });
}

/** @param {(scene: HTMLElement) => void} wireScene */
async function fetchShown(wireScene) {
  const distance = (/** @type {Element} */ node) => Math.abs(node.getBoundingClientRect().top);
  const awaited = [...document.querySelectorAll(".awaited:not([aria-busy], details:not([open]) *)")];
  for (const place of awaited) place.setAttribute("aria-busy", "true");
  while (awaited.length) {
    const [place] = awaited.sort((a, b) => distance(a) - distance(b)).splice(0, 1);
    const response = await fetch(place.getAttribute("data-src") ?? "").catch((error) =>
      new Response(String(error), { status: 503 }));
    const text = await response.text();
    if (!response.ok) {
      place.textContent = text;
      continue;
    }
    const { body } = new DOMParser().parseFromString(text, "text/html");
    const scene = body.children[0], stills = body.querySelectorAll("template");
    keepTarget(() => {
      document.querySelectorAll(`[data-still-from="${place.getAttribute("data-src")}"]`)
        .forEach((spot, i) => spot.replaceWith(stills[i].content));
      place.replaceWith(scene);
      wireScene(/** @type {HTMLElement} */ (scene));
    });
  }
}

/**
 * Fetches the figures that the page still lacks; those in a fold, once it is opened.
 * @param {(scene: HTMLElement) => void} wireScene
 */
export function fetchFigures(wireScene) {
  fetchShown(wireScene);
  addEventListener("toggle", () => fetchShown(wireScene), true);
}
