// Fits the scene of each passage into the window, where it stays beside the text.
// css/passage.css does the rest.

const besideText = matchMedia("screen and (min-width: 1100px) and (min-height: 560px)"); // as in passage.css

/** The room above and under a figure together, in pixels. */
const air = 16;

/**
 * The width of the still that the browser has chosen, divided by its height.
 * @param {Element} figure
 */
function aspectOf(figure) {
  const still = [...figure.querySelectorAll("source")].find(({ media }) => matchMedia(media).matches) ??
    figure.querySelector("img");
  return Number(still?.getAttribute("width")) / Number(still?.getAttribute("height"));
}

/** @param {HTMLElement} figure */
function fit(figure) {
  const { style } = /** @type {HTMLElement} */ (figure.closest(".passage"));
  const image = figure.querySelector("img");
  if (!besideText.matches || !image || !figure.offsetWidth) return;
  if (!figure.matches("[data-steps], [data-try]")) {
    const rows = figure.clientHeight - image.offsetHeight;
    const barHeight = parseFloat(getComputedStyle(figure).getPropertyValue("--bar"));
    const room = document.documentElement.clientHeight - barHeight - air - rows;
    style.setProperty("--fitted", `${Math.floor(Math.min(room * aspectOf(figure), figure.offsetWidth))}px`);
  }
  style.setProperty("--whole", `${figure.offsetHeight}px`);
}

const fitAll = () => document.querySelectorAll(".passage highwater-figure")
  .forEach((figure) => fit(/** @type {HTMLElement} */ (figure)));

// A size that changed within the observer's own turn would be reported as an error.
const sizes = new ResizeObserver(() => requestAnimationFrame(fitAll));

/** The shortest step of any browser's PageDown, which leaves out the page's scroll padding. */
const shortestPage = () => 0.875 * (innerHeight - 60);

/** So much of what follows a passage must come into view to be read, with the margin above it, in pixels. */
const nextLines = 190;

/**
 * Adds to the room that a style sheet's length gives up.
 * @param {HTMLElement} element
 * @param {string} property
 * @param {number} pixels
 */
function spend({ style }, property, pixels) {
  if (pixels >= 1) style.setProperty(property, `${(parseFloat(style.getPropertyValue(property)) || 0) + pixels}px`);
}

/** @returns {{ passage: HTMLElement, last: HTMLElement, isReached: boolean }[]} each passage with its last moment */
const ends = () => [.../** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll(".passage"))].flatMap((passage) => {
  const last = /** @type {HTMLElement | undefined} */ ([...passage.querySelectorAll(".moment")].at(-1));
  return last ? [{ passage, last, isReached: last.getBoundingClientRect().top <= innerHeight / 2 }] : [];
});

/** Gives its room back to each last moment that is ahead of the reader again. */
function restoreEnds() {
  for (const { passage, last } of ends().filter(({ isReached }) => !isReached)) {
    last.style.removeProperty("--spent");
    passage.style.removeProperty("--spent-end");
  }
}

/**
 * A passage's last moment holds for longer than any PageDown, so a short step could end in it twice.
 * Before a step from there, it gives up that room, all of which lies below the window. A reader who
 * scrolls needs the room, which keeps the picture whole until the text has gone.
 * @param {KeyboardEvent} event
 */
function shortenEnds({ key, shiftKey, defaultPrevented }) {
  if (!["PageDown", " "].includes(key) || shiftKey || defaultPrevented || !besideText.matches) return;
  restoreEnds();
  for (const { passage, last, isReached } of ends()) {
    if (!isReached || !last.firstElementChild) continue;
    const excess = passage.getBoundingClientRect().bottom + nextLines - innerHeight - shortestPage();
    const spare = last.getBoundingClientRect().bottom - last.firstElementChild.getBoundingClientRect().bottom;
    spend(last, "--spent", Math.min(excess, spare));
    spend(passage, "--spent-end", excess - spare);
  }
}

/** @param {HTMLElement} scene which need not be in a passage */
export function wirePinning(scene) {
  const figure = scene.querySelector("highwater-figure"), passage = scene.closest(".passage");
  if (!(figure instanceof HTMLElement) || !passage) return;
  passage.removeAttribute("data-highwater-cues");
  fit(figure);
  sizes.observe(figure);
  addEventListener("resize", fitAll);
  addEventListener("keydown", shortenEnds);
  addEventListener("scrollend", restoreEnds);
}
