// Until the simulator has loaded, or if it cannot, a link to a stop shows that stop's still.
import { byID } from "./dom.js";

/** @returns {Promise<void>} resolves when the picture needs the network no more */
export async function showLinkedStill() {
  const data = document.documentElement.dataset; // boot.js has read the link
  const isDrawn = data.still && (data.stillsLang || data.lang) === data.lang;
  if (!isDrawn || !("elsewhere" in data) || "framed" in data) return;
  const isDark = data.theme ? data.theme === "dark" : matchMedia("(prefers-color-scheme: dark)").matches;
  const src = `${data.still}${isDark && "darkStills" in data ? ".dark" : ""}.svg`;
  const image = Object.assign(new Image(), { src, alt: document.title, className: "linked" });
  // If the lesson has no such stop, the simulator will say so.
  await image.decode().then(() => byID("poster").replaceChildren(image), () => {});
}
