// Brings a reader who comes back from a link to the place from which they left. The browser only
// knows how far the page was scrolled, but asides have closed since, and figures may come late.

/** @typedef {{id: string, top: number}} Place a heading, and where it stood in the window */

/**
 * @param {Element} text
 * @param {MouseEvent} event
 */
function notePlace(text, event) {
  const { target } = event;
  const link = event.composedPath().find((node) => node instanceof HTMLAnchorElement);
  if (!link || link.pathname === location.pathname || !(target instanceof Element)) return;
  const heading = [...text.querySelectorAll(":is(h1, h2, h3)[id]")].findLast((other) =>
    other.compareDocumentPosition(target) & Node.DOCUMENT_POSITION_FOLLOWING && other.checkVisibility());
  if (heading) history.replaceState({ left: { id: heading.id, top: heading.getBoundingClientRect().top } }, "");
}

/**
 * Holds the place until the reader does something.
 * @param {Element} text
 * @param {Place} place
 */
function holdPlace(text, { id, top }) {
  const heading = document.getElementById(id);
  if (!heading) return;
  heading.closest("details")?.setAttribute("open", "");
  const hold = () => scrollBy({ top: heading.getBoundingClientRect().top - top, behavior: "instant" });
  const sizes = new ResizeObserver(hold);
  const release = () => {
    sizes.disconnect();
    history.scrollRestoration = "auto";
  };
  history.scrollRestoration = "manual";
  sizes.observe(text);
  for (const type of ["pointerdown", "keydown", "wheel", "hashchange", "resize"]) {
    addEventListener(type, release, { once: true, capture: true, passive: true });
  }
}

/** @param {HTMLElement} text */
export function keepPlaceOverLinks(text) {
  text.addEventListener("click", (event) => notePlace(text, event));
  addEventListener("pageshow", ({ persisted }) => persisted && history.replaceState(null, "")); // it is as it was
  const place = history.state?.left;
  if (!place) return;
  history.replaceState(null, "");
  holdPlace(text, place);
}
