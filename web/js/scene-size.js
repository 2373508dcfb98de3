// Enlarges a figure to fill the window. It keeps the layout that it has in a chapter, and is never
// smaller than there.

/** The widths of a figure's layouts, as in publish/article/widths.go. */
const [wide, narrow, narrowUpTo] = [720, 360, 520];

/** The room around the figure, and beside it on a phone, in pixels. */
const [margin, narrowSide] = [8, 14];
const mostScale = 1.6;

/**
 * @param {HTMLElement} holder takes the figure's size; css/scene.css reads its properties
 * @param {HTMLElement} figure
 */
function fit(holder, figure) {
  const isNarrow = innerWidth <= narrowUpTo;
  const room = document.body.clientWidth - 2 * (isNarrow ? narrowSide : margin);
  const width = Math.min(room, isNarrow ? narrow : wide);
  holder.style.setProperty("--width", String(width));
  const height = figure.offsetHeight;
  const others = [...document.querySelectorAll("header, main > p")]
    .reduce((sum, element) => sum + element.getBoundingClientRect().height, 2 * margin);
  const fitting = isNarrow ? mostScale : (innerHeight - others) / height; // a phone scrolls
  const beside = Number(getComputedStyle(holder).getPropertyValue("--beside"));
  holder.style.setProperty("--height", String(height));
  holder.style.setProperty("--scale", String(Math.max(1, Math.min(room / (width + beside), fitting, mostScale))));
}

/**
 * @param {HTMLElement} holder
 * @param {HTMLElement} figure its only child
 * @returns {() => void} ends the fitting
 */
export function keepFitted(holder, figure) {
  const refit = () => fit(holder, figure);
  // A size that changed within the observer's own turn would be reported as an error.
  const sizes = new ResizeObserver(() => requestAnimationFrame(() => figure.isConnected && refit()));
  for (const element of [figure, ...document.querySelectorAll("main > p")]) sizes.observe(element);
  const panel = new MutationObserver(refit);
  panel.observe(figure, { attributeFilter: ["data-panel"] });
  addEventListener("resize", refit);
  refit();
  return () => {
    sizes.disconnect();
    panel.disconnect();
    removeEventListener("resize", refit);
  };
}
