// The fonts of the pictures. A shadow tree cannot declare fonts, so they are added to the page.
import { loadScript, root } from "./basics.js";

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

/** Of the page's own files, only those that every picture uses are loaded ahead. */
async function addFonts() {
  const foreign = root.origin !== location.origin;
  /** @type {Record<string, string> | undefined} */
  const encoded = foreign && Reflect.get(await loadScript(`${root}figure-fonts.js`) ?? {}, "fonts");
  if (foreign && !encoded) return;
  const faces = fontFiles.map(({ family, weight, file }) => {
    const source = encoded ? Uint8Array.from(atob(encoded[file]), (byte) => byte.charCodeAt(0))
      : `url("${root}a/${file}")`;
    return new FontFace(family, source, { weight, display: "swap" });
  });
  for (const face of faces) document.fonts.add(face);
  await Promise.all(faces.slice(0, 2).map((face) => face.load()));
}

/** Never rejects: without its fonts, a picture is still right. */
export function loadFonts() {
  fontsLoaded ??= Promise.race([Promise.allSettled([addFonts()]),
    new Promise((resolve) => { setTimeout(resolve, fontTime); })]);
  return fontsLoaded;
}
