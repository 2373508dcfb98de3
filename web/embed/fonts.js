// The fonts of the pictures. A shadow tree cannot declare fonts, so they are added to the page.
import { root } from "./basics.js";

// The site builder replaces these file names by the hashed ones.
const fontFiles = [
  { family: "Highwater Sans", weight: "400", file: "Inter-Regular.ttf" },
  { family: "Highwater Sans", weight: "600", file: "Inter-SemiBold.ttf" },
  { family: "Highwater Mono", weight: "400", file: "JetBrainsMono-Regular.ttf" },
  { family: "Highwater Mono", weight: "600", file: "JetBrainsMono-SemiBold.ttf" },
];

// How long a picture waits for its fonts, in milliseconds. Others take the same room.
const fontTime = 400;

/** @type {Promise<unknown> | undefined} */
let fontsLoaded;

/** Never rejects. Only the fonts that every picture uses are loaded ahead. */
export function loadFonts() {
  if (fontsLoaded) return fontsLoaded;
  const faces = fontFiles.map(({ family, weight, file }) =>
    new FontFace(family, `url("${root}a/${file}")`, { weight, display: "swap" }));
  for (const face of faces) document.fonts.add(face);
  fontsLoaded = Promise.race([Promise.allSettled(faces.slice(0, 2).map((face) => face.load())),
    new Promise((resolve) => { setTimeout(resolve, fontTime); })]);
  return fontsLoaded;
}
