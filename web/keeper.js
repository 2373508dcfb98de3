// The service worker: a page that was read opens offline, and so does every lesson once a
// simulator has arrived. The builder prepends `version` and
// `site`, which lists this build's files by their hashed names. The query of this script's address says
// which player the browser uses; the other modules are cached when they are first used.
//
// Pages are always requested from the host first, so a redeploy shows at once. They refer to assets
// by content hash, so a page of one build never meets the module of another. An asset is kept only
// if it has that hash, because the host is never asked for it again.
import { matchesName } from "./js/checksum.js";
import { gunzip } from "./js/download.js";
import { Link } from "./js/fragment.js";

const prefix = `highwater-${new URL("./", self.location).pathname} `;
const root = new URL("./", self.location).href;
const query = new URLSearchParams(self.location.search);

self.addEventListener("install", (e) => e.waitUntil(install()));
self.addEventListener("activate", (e) => e.waitUntil(activate()));
self.addEventListener("fetch", (e) => {
  const { request } = e;
  if (!request.url.startsWith(root)) return;
  const hasHash = isHashed(pathOf(request.url));
  if (request.method === "HEAD" && hasHash) e.respondWith(assetHead(request.url));
  if (request.method !== "GET") return;
  if (hasHash) e.respondWith(asset(e));
  else if (request.mode === "navigate") e.respondWith(page(request));
  else if (ownPath.test(pathOf(request.url))) e.respondWith(pagePart(request));
});
self.addEventListener("message", (e) => e.waitUntil(keepRead(e.data)));

const pathOf = (url) =>
  new URL(url, root).pathname.slice(new URL(root).pathname.length).replace(/index\.html$/, "");
const ownPath = /^((a|en|ru|figures)\/.*|embed\.js|figure(\.css|-fonts\.js)|)$/;
const isHashed = (path) => /^(a|figures)\//.test(path);
const simulatorFrame = "picture.html";
/** It is kept only with the stills that it lists, which tells the next build to keep its own. */
const chapterList = "offline-files.json";

/** So many files are fetched at once, which leaves room for the scene that the reader comes to. */
const lanes = 3;

/**
 * Keeps what a page has loaded, and all of a chapter and of the front page; see web/js/keep-page.js.
 * @param {{keep: string[], chapter?: string, stills?: boolean}} request
 */
async function keepRead({ keep: urls, chapter = "", stills = false }) {
  const paths = urls.filter((url) => url.startsWith(root)).map(pathOf).filter((path) => ownPath.test(path));
  await Promise.allSettled(paths.map(keep));
  if (!site.chapters.includes(pathOf(chapter))) return;
  await keepChapter(pathOf(chapter), { withSimulator: true, withStills: stills });
  const front = pathOf(chapter).replace(/\/.*/, "/");
  if (site.chapters.includes(front)) await keepChapter(front, { withSimulator: false, withStills: false });
}

/** @param {string} path */
async function keep(path) {
  const cache = await caches.open(prefix + version);
  if (isHashed(path) && await cache.match(root + path)) return;
  await cache.put(root + path, await (isHashed(path) ? download(path) : downloadLatest(path)));
}

/** @param {string[]} paths */
function keepAll(paths) {
  const queue = [...paths];
  return Promise.all(Array.from({ length: lanes }, async () => {
    while (queue.length) await keep(queue.shift());
  }));
}

/**
 * Keeps the files that publish/site/chapter_files.go lists. A page is stored after them.
 * @param {string} path
 * @param {{withSimulator: boolean, withStills: boolean}} parts a wide screen shows no stills of cues
 */
async function keepChapter(path, { withSimulator, withStills }) {
  const list = await (await downloadLatest(path + chapterList)).json();
  const program = withSimulator && await programOf(list);
  if (program) {
    await keepAll([program, ...list.simulator]);
    await keep(simulatorFrame);
    // This is all that "Step by step" needs besides, so it does not wait for the figures.
    await keep(copyOf(site.downloads.lessons, program.endsWith(".gz")));
  }
  await keepAll([...list.page, ...withStills ? [...list.stills, path + chapterList] : []]);
  await keep(path);
}

/** @type {(file: string, isGzip: boolean) => string} */
const copyOf = (file, isGzip) => (isGzip && !file.endsWith(".gz") ? `${file}.gz` : file);

/**
 * The copy that the page downloads, by the rule of web/js/download.js.
 * @param {{program: string, delivery: string}} list
 */
async function programOf({ program, delivery }) {
  if (delivery !== "precompressed") return program;
  const response = await assetHead(root + program);
  return response.ok && response.headers.has("Content-Encoding") ? program : `${program}.gz`;
}

/** Keeps this build's version of each chapter that was read. Until it has, the old build stays. */
async function carryChapters() {
  for (const cacheName of await oldBuilds()) {
    const had = async (path) => !!await caches.match(root + path, { cacheName });
    for (const path of site.chapters) {
      if (!await had(path)) continue;
      await keepChapter(path, { withSimulator: await had(simulatorFrame), withStills: await had(path + chapterList) });
    }
  }
}

async function install() {
  const cache = await caches.open(prefix + version);
  const downloads = ["lessons", query.get("player") === "svg" ? "svg" : "canvas"]
    .map((key) => copyOf(site.downloads[key], query.has("gz")));
  await keepAll([...site.files, ...query.has("player") ? downloads : []]);
  await cachePages(cache);
  await carryChapters();
  await self.skipWaiting();
}

// Some hosts answer for a missing file with their fallback page and status 200. No asset is a page.
/** @param {Response | undefined} response */
function isAsset(response) {
  return response?.status === 200 && !/html/i.test(response.headers.get("Content-Type") ?? "");
}

/** Returns an asset, from a cache if a good copy is there. @param {string} file */
async function download(file) {
  return wholeAsset(root + file, await caches.match(root + file) ?? await fetch(root + file, { cache: "force-cache" }));
}

/**
 * Returns a response that is the whole asset, or else asks the host once more. That also replaces
 * a bad copy in the browser's own cache.
 * @param {string} url
 * @param {Response} first
 */
async function wholeAsset(url, first) {
  if (isAsset(first) && await matchesName(url, first)) return first;
  const second = await fetch(url, { cache: "reload" });
  if (!isAsset(second)) throw new Error(`${url}: HTTP ${second.status}, ${second.headers.get("Content-Type")}`);
  if (!await matchesName(url, second)) throw new Error(`${url}: the host has sent a cut or changed file`);
  return second;
}

/** Returns a file whose name has no hash. @param {string} path */
async function downloadLatest(path) {
  const response = await fetch(root + path, { cache: "no-cache" });
  const isPage = /(^|\/|\.html)$/.test(path);
  // Some hosts redirect NAME.html to NAME. A redirected response cannot answer a navigation, but a copy can.
  const isElsewhere = response.redirected && `${response.url.replace(/\/$/, "")}.html` !== root + path;
  if (isPage ? response.ok && !isElsewhere : isAsset(response)) return new Response(response.body, response);
  throw new Error(`${path}: HTTP ${response.status} from ${response.url}`);
}

async function cachePages(cache) {
  const pages = await gunzip(await download(site.pages), "application/json");
  const headers = { "Content-Type": "text/html; charset=utf-8" };
  for (const [path, html] of Object.entries(await pages.json())) {
    await cache.put(root + path, new Response(html, { headers }));
  }
}

// Other Highwater sites on this origin keep their caches.
async function oldBuilds() {
  const names = await caches.keys();
  return names.filter((name) => name.startsWith(prefix) && name !== prefix + version);
}

async function deleteOldBuilds() {
  await Promise.all((await oldBuilds()).map((name) => caches.delete(name)));
}

/** The browser holds every request back until this ends. The next build deletes what is left. */
async function activate() {
  await within(longPatience, deleteOldBuilds());
  await self.clients.claim();
}

/**
 * Gives undefined for work that fails, or has not ended in time.
 * @template T
 * @param {number} limit in milliseconds
 * @param {Promise<T>} work
 * @returns {Promise<T | undefined>}
 */
function within(limit, work) {
  return new Promise((resolve) => {
    const timer = setTimeout(resolve, limit);
    work.then(resolve, () => resolve(undefined)).finally(() => clearTimeout(timer));
  });
}

/**
 * A storage that fails or hangs has no copy, so the host can still answer.
 * @param {(cache: Cache) => Promise<Response | undefined>} find
 */
const findCopy = (find) => within(longPatience, caches.open(prefix + version).then(find));

async function asset(e) {
  const { url } = e.request;
  const cached = await findCopy(async (cache) =>
    await cache.match(url) ?? cache.match(url.replace(/\.gz$/, "")));
  if (cached) return cached;
  const response = await fetch(e.request).catch(() => Response.error());
  // The page does not wait for the check, so that it can compile a module while that arrives.
  if (isAsset(response)) e.waitUntil(keepWhole(url, response.clone()));
  return response;
}

/**
 * @param {string} url
 * @param {Response} response
 */
async function keepWhole(url, response) {
  const whole = await wholeAsset(url, response);
  await (await caches.open(prefix + version)).put(url, whole);
}

/**
 * Answers the question of web/js/download.js so that the page takes the module that is kept.
 * @param {string} url
 */
async function assetHead(url) {
  const head = await findCopy(async (cache) => {
    const plain = await cache.match(url);
    if (plain) return new Response(null, { headers: plain.headers });
    return await cache.match(`${url}.gz`) && new Response();
  });
  return head ?? fetch(url, { method: "HEAD" });
}

/** A file that has a copy must arrive whole in so many milliseconds. */
const patience = 3000;

/** A page without a copy must begin to arrive in so many milliseconds, and the storage must answer. */
const longPatience = 30000;

/** A wait has run out. The rest of that page does not wait again, but the next page does. */
let isHostSlow = false;

/**
 * Returns the host's answer, or the copy if the host fails or is slow. Without a copy, only a
 * navigation is given up.
 * @param {Request} request
 * @param {Response | undefined} copy
 * @param {RequestInit} [options]
 */
async function latestOr(request, copy, options) {
  if (!copy && request.mode === "navigate") return firstAnswer(request, options);
  if (!copy) return fetch(request, options).catch(() => Response.error());
  if (isHostSlow) return copy;
  const wait = new AbortController();
  const timer = setTimeout(() => {
    isHostSlow = true;
    wait.abort();
  }, patience);
  try {
    const response = await fetch(request, { ...options, signal: wait.signal });
    await response.clone().arrayBuffer(); // a link can also hang after the headers
    return hasFailed(response) ? copy : response;
  } catch {
    return copy;
  } finally {
    clearTimeout(timer);
  }
}

/**
 * Returns the host's answer as soon as it begins. The rest may take as long as it needs.
 * @param {Request} request
 * @param {RequestInit} [options]
 */
async function firstAnswer(request, options) {
  const wait = new AbortController();
  const response = await within(longPatience, fetch(request, { ...options, signal: wait.signal }));
  if (!response) wait.abort();
  return response ?? Response.error();
}

/** A timeout and a rate limit are troubles of the host, and say nothing about the file. */
const busyStatuses = [408, 429];

/** @param {Response} response */
const hasFailed = (response) =>
  response.type === "error" || response.status >= 500 || busyStatuses.includes(response.status);

/** @param {Request} request */
async function pagePart(request) {
  return latestOr(request, await findCopy((cache) => cache.match(root + pathOf(request.url))));
}

/** @param {Request} request */
async function page(request) {
  const path = pathOf(request.url);
  if (request.destination === "document") isHostSlow = false;
  const copy = await findCopy(async (cache) =>
    await cache.match(root + path) ?? lessonPage(cache, new URL(request.url)));
  const response = await latestOr(request, copy, { cache: "no-cache" });
  return hasFailed(response) ? substitute(path) ?? response : response;
}

/** Matches a language, a lesson and a stop. */
const pagePath = /^(en|ru)\/(?:([^/]+)\/)?(?:([^/]+)\/)?$/;

/**
 * The page that opens lesson files is the copy of every lesson's.
 * @param {Cache} cache
 * @param {URL} url
 */
async function lessonPage(cache, { href, search, hash }) {
  const [, lang, lesson, stop] = pathOf(href).match(pagePath) ?? [];
  if (!site.lessons.includes(lesson)) return undefined;
  const lessons = root + site.downloads.lessons;
  if (!await cache.match(lessons) && !await cache.match(`${lessons}.gz`)) return undefined;
  if (!stop) return cache.match(`${root}${lang}/open/`);
  const page = new Link(`${root}${lang}/${lesson}/${search}`);
  return Response.redirect(String(page.with({ at: stop }).merge(new Link(hash))));
}

// substitute answers offline for a page that has no copy.
function substitute(path) {
  const preferred = navigator.language.startsWith("ru") ? "ru/" : "en/";
  if (!path) return Response.redirect(root + preferred);
  const [, lang, lesson, stop] = path.match(pagePath) ?? [];
  if (!lang) return path.startsWith("docs/") ? Response.redirect(`${root}${preferred}contents/#offline`) : null;
  if (lesson === "contents" && !stop) return null; // it would lead to itself
  if (lesson === "routes" && stop) return Response.redirect(`${root}${lang}/articles/${stop}/`);
  return Response.redirect(`${root}${lang}/contents/#offline`);
}
