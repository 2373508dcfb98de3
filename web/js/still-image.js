// Makes a PNG with the simulator that is already running. It draws an SVG, and the browser the pixels.
import { program } from "./program.js";
import { t } from "./say.js";

const pixelsPerPoint = 2;

/**
 * @param {{link: string, format: string}} image the formats are those of cmd/wasm/image_js.go
 * @param {AbortSignal} signal
 * @returns {Promise<Uint8Array<ArrayBuffer>>}
 */
export async function stillImage({ link, format }, signal) {
  const { svg, width, height, error } = await new Promise((resolve, reject) => {
    signal.addEventListener("abort", () => reject(signal.reason));
    program().stillImage(link, format, signal, resolve);
  });
  if (error) throw new Error(error);
  const src = URL.createObjectURL(new Blob([svg], { type: "image/svg+xml" }));
  const image = Object.assign(new Image(), { src });
  await image.decode().finally(() => URL.revokeObjectURL(src));
  const canvas = Object.assign(document.createElement("canvas"),
    { width: Math.ceil(width * pixelsPerPoint), height: Math.ceil(height * pixelsPerPoint) });
  canvas.getContext("2d")?.drawImage(image, 0, 0, canvas.width, canvas.height);
  /** @type {Blob | null} */
  const png = await new Promise((resolve) => canvas.toBlob(resolve));
  if (!png) throw new Error(t("export-failed"));
  return new Uint8Array(await png.arrayBuffer());
}
