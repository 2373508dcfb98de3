// Shows a link with ui=bare, for an iframe or a tab: the page is one figure. boot.js leads here.
import { currentLink } from "./fragment.js";

const figure = document.createElement("highwater-figure");
const src = new URLSearchParams(location.search).get("src");
if (src) figure.setAttribute("src", src);

function open() {
  const theme = currentLink().get("theme") ?? "";
  // A frame is transparent only if it has the color-scheme of the page around it.
  document.documentElement.style.colorScheme = ["light", "dark"].includes(theme) ? theme : "";
  figure.setAttribute("link", location.hash);
}

open();
addEventListener("hashchange", open);
document.body.append(figure);
