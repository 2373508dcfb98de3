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

/** @param {HTMLElement} scene which need not be in a passage */
export function wirePinning(scene) {
  const figure = scene.querySelector("highwater-figure"), passage = scene.closest(".passage");
  if (!(figure instanceof HTMLElement) || !passage) return;
  passage.removeAttribute("data-highwater-cues");
  fit(figure);
  sizes.observe(figure);
  addEventListener("resize", fitAll);
}
