// Fetches, compiles and starts the program, and says in words how far it is and why it failed.
import { gunzip } from "./download.js";

// Failure has a code, for which the page has a sentence, and the browser's own words.
export class Failure extends Error {
  constructor(code, detail = "") {
    super(detail || code);
    this.code = code;
    this.detail = detail;
  }
}

// The smallest valid module: its magic number and version.
const emptyModule = new Uint8Array([0, 0x61, 0x73, 0x6d, 1, 0, 0, 0]);

// checkWebAssembly fails if the browser or the page's policy has no use for the download.
export async function checkWebAssembly() {
  if (typeof WebAssembly !== "object") throw new Failure("wasm");
  await WebAssembly.compile(emptyModule).catch((e) => { throw why(e); });
}

// load resolves when the program is ready to run. Progress is told in bytes.
export async function load(url, loader, size, progress, priority = "auto") {
  const [response, loaderError] = await Promise.all([get(url, "application/wasm", priority),
    import(loader).then(() => "", String)]);
  if (typeof Go !== "function") throw new Failure("loader", loaderError);
  const go = new Go();
  const { instance } = await instantiate(response, go, size, progress).catch(async (failure) => {
    if (failure.code !== "damaged") throw failure;
    // A cache keeps a damaged copy through any reload of the page, so the host is asked once more.
    return instantiate(await get(url, "application/wasm", priority, "reload"), go, size, progress);
  });
  return { go, instance };
}

/** @param {string} url of a JSON file, or of its .gz form */
export async function loadJSON(url) {
  const response = await get(url, "application/json");
  return response.json().catch((e) => {
    throw new Failure(e instanceof SyntaxError ? "damaged" : "network", String(e));
  });
}

/**
 * Downloads the fonts, with which the program measures and draws text.
 * @param {string[]} urls
 * @returns {Promise<Map<string, Uint8Array>>} by font name
 */
export async function loadFonts(urls) {
  return new Map(await Promise.all(urls.map(async (url) => [
    url.split("/").pop().split(".")[0], new Uint8Array(await (await get(url)).arrayBuffer()),
  ])));
}

async function get(url, type, priority, cache = "default") {
  let response;
  try {
    response = await fetch(url, { credentials: "omit", priority, cache });
    if (response.ok && /\.gz($|\?)/.test(url)) response = await gunzip(response, type);
  } catch (e) {
    throw new Failure(navigator.onLine === false ? "offline" : "network", String(e));
  }
  if (response.status === 500 && response.headers.get("Content-Type")?.startsWith("text/plain")) {
    throw new Failure("build", await response.text()); // why the server could not compile it
  }
  if (!response.ok) throw new Failure("missing", `${response.status} ${url}`);
  return response;
}

// What has arrived is counted on a clone, because a wrapped response loses the browser's cache of
// compiled code. A .gz file is wrapped already, so only a host that compresses gets that cache.
async function instantiate(response, go, size, progress) {
  const streams = response.headers.get("Content-Type")?.split(";")[0].trim() === "application/wasm";
  if (size) count(response.clone(), size, progress); // 0: the server compiles it on request
  try {
    if (streams) return await WebAssembly.instantiateStreaming(response, go.importObject);
    return await WebAssembly.instantiate(await response.arrayBuffer(), go.importObject);
  } catch (e) {
    throw why(e);
  }
}

/** @param {string} message of an error */
export const isPolicyError = (message) => /Content Security Policy|unsafe-eval|blocked by CSP/i.test(message);

function why(e) {
  const words = String(e?.message ?? e);
  if (isPolicyError(words)) {
    return new Failure("csp", words);
  }
  if (e instanceof WebAssembly.LinkError || e instanceof TypeError && /import/i.test(words)) {
    return new Failure("mismatch", words);
  }
  if (e instanceof RangeError || /memory/i.test(words)) return new Failure("memory", words);
  if (e instanceof WebAssembly.CompileError) return new Failure("damaged", words);
  return new Failure("network", words);
}

async function count(copy, size, progress) {
  if (!copy.body) return;
  const reader = copy.body.getReader();
  let got = 0;
  try {
    for (;;) {
      const { done, value } = await reader.read();
      if (done) return;
      got += value.byteLength;
      progress(Math.min(got, size), size);
    }
  } catch {
    // The compiler reads the same stream and reports what is wrong with it.
  }
}
