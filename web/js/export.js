// Renders GIF files and checks layouts in a worker, which is downloaded on first use.
import { explainWorkerFailure } from "./late-failure.js";
import { openedFiles } from "./lesson-file.js";
import { language, t } from "./say.js";

/** @typedef {{link: string, format: string, from: string}} ImageRequest */

/** The copy of the simulator in a post's assets may lack the worker. */
export const hasExporter = !!document.documentElement.dataset.exporter;

let content = {};

/**
 * @param {{lessons: object[], texts: string, fonts: Map<string, Uint8Array>}} downloaded
 */
export function setExportContent(downloaded) {
  content = downloaded;
}

/**
 * @param {{image: ImageRequest}} request
 * @param {{signal?: AbortSignal, progress?: (fraction: number) => void}} options
 * @returns {Promise<Uint8Array<ArrayBuffer>>}
 */
export async function runExport(request, options) {
  return (await runInWorker(request, options)).bytes;
}

/**
 * @param {object} request
 * @param {{signal?: AbortSignal, progress?: (fraction: number) => void}} options
 * @returns {Promise<any>} the worker's last message
 */
export async function runInWorker(request, { signal, progress } = {}) {
  const url = (/** @type {string} */ name) =>
    new URL(document.documentElement.dataset[name] ?? "", location.href).href;
  const worker = new Worker(url("worker"));
  return new Promise((resolve, reject) => {
    signal?.addEventListener("abort", () => reject(signal.reason));
    worker.onerror = async ({ message }) => reject(new Error(
      await explainWorkerFailure(message, "image" in request ? t("export-failed") : t("layout-failed"))));
    worker.onmessage = ({ data }) => {
      if (data.bytes || data.table || data.pasted) resolve(data);
      else if (data.error) reject(new Error(data.error));
      else progress?.(data.progress);
    };
    worker.postMessage({
      task: { ...content, ...request, lang: language(), files: [...openedFiles.values()] },
      loader: url("loader"), program: url("exporter"),
    });
  }).finally(() => worker.terminate());
}

/**
 * @param {string} name
 * @param {BlobPart} data
 */
export function saveFile(name, data) {
  const href = URL.createObjectURL(new Blob([data], { type: "application/octet-stream" }));
  Object.assign(document.createElement("a"), { href, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60e3);
}
