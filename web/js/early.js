// Runs before the page is first shown, so that nothing jumps or flashes: the form of the page by
// its size and its surroundings, and the theme that the address asks for.
import "./boot.js";
import { currentLink } from "./fragment.js";

(() => {
  const html = document.documentElement;
  const asked = currentLink();
  const theme = asked.get("theme");
  html.dataset.theme = ["light", "dark"].includes(theme) ? theme : "";
  html.dataset.ui = asked.get("ui") ?? "";
  if (html.dataset.ui === "lab") html.dataset.mode = "experimenting";
  const framed = window.parent !== window;
  html.toggleAttribute("data-framed", framed);

  // Full: the stage, under it the words, then the transport. Stack: the same on a phone, and the
  // rest under it.
  // Figure: stage, a sentence or two and the transport fit into what there is, without scrolling.
  const form = () => {
    const w = window.innerWidth;
    const h = window.innerHeight;
    const besideEditor = "making" in html.dataset && w >= 700 && w < 1300;
    const figure = html.dataset.ui === "figure" || h < 600 || framed && w < 560 || besideEditor;
    html.dataset.form = figure ? "figure" : w >= 900 ? "full" : "stack";
  };
  window.addEventListener("resize", form, true); // before anybody can keep it to himself
  new MutationObserver(form).observe(html, { attributeFilter: ["data-ui", "data-making"] });
  form();
})();
