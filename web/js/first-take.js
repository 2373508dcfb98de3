// Asks for the recording of a chapter's first figure while embed.js is still on its way. On a slow
// network, it would otherwise queue behind the fonts and the stills. The figure then joins that request.

function requestFirstTake() {
  const figure = document.querySelector("highwater-figure[recording]");
  const image = figure?.querySelector("img");
  const isNeededFirst = !location.hash && !customElements.get("highwater-figure");
  if (!figure || !image || !isNeededFirst) return;
  const still = [...figure.querySelectorAll("source")].find(({ media }) => matchMedia(media).matches) ?? image;
  const name = figure.getAttribute("recording")?.split(", ").map((take) => take.split(" "))
    .find(([, width]) => width === `${still.getAttribute("width")}w`)?.[0];
  if (!name) return;
  const script = document.createElement("script");
  script.src = new URL(name, image.src).href;
  script.onload = script.onerror = () => script.remove(); // the figure reports a file that is missing
  document.head.append(script);
}

requestFirstTake();
