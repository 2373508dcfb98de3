// The hidden frame that owns the worker of a page's bare figures; see web/embed/simulator.js. It
// gives each figure's port to the worker, with the addresses of what the simulator needs.
import { downloadSuffix } from "./download.js";
import { readLesson } from "./file-drop.js";
import { noteDownloaded } from "./renderer.js";

const site = /** @type {Record<string, string>} */ (document.documentElement.dataset);
const absolute = (/** @type {string} */ url) => new URL(url, location.href).href;

/** @param {object} message */
const tell = (message) => window.parent.postMessage({ highwater: 1, ...message }, "*");

const worker = new Worker(site.worker, { type: "module" });
let hasArrived = false;
const tellFailure = (/** @type {string} */ text) => tell({ type: "error", text, died: hasArrived });
worker.onerror = (/** @type {ErrorEvent} */ { message }) =>
  tellFailure(message || `${absolute(site.worker)}: cannot start`);
worker.onmessage = (/** @type {MessageEvent} */ { data }) => {
  hasArrived = true;
  noteDownloaded("svg", site.program);
  if (data === "died") tellFailure("the simulator has stopped");
  else tell({ type: "arrived" }); // for web/js/keep-page.js
};

const downloads = downloadSuffix(site.program).then((suffix) => ({
  program: absolute(site.program + suffix), lessons: absolute(site.lessons + suffix),
  texts: { en: absolute(site.textsEn), ru: absolute(site.textsRu) },
  size: Number(site.size), loader: absolute(site.loader), fonts: site.fonts.split(" ").map(absolute),
}));

/** @param {{src?: string, blob?: Blob}} source a lesson file; it is fetched unless it is given */
async function lessonFile({ src, blob }) {
  if (!src) return null;
  const name = decodeURIComponent(src.replace(/.*\/|\?.*/g, ""));
  if (blob) return readLesson(name, blob);
  const response = await fetch(src, { cache: "no-cache", credentials: "omit" });
  if (!response.ok) throw new Error(`${src}: HTTP ${response.status}`);
  return readLesson(name, await response.blob());
}

addEventListener("message", async ({ source, data, ports: [port] }) => {
  if (source !== window.parent || data?.highwater !== 1 || !port) return;
  try {
    worker.postMessage({ downloads: await downloads, file: await lessonFile(data) }, [port]);
  } catch (error) {
    port.postMessage({ type: "error", fatal: true, text: /** @type {Error} */ (error).message });
  }
});
tell({ type: "loading" });
