// The service worker: a page that was read opens offline, and after one lesson all of them do.
// The builder prepends `version` and
// `site`, which lists this build's files by their hashed names. The query of this script's address says
// which player the browser uses; the other modules are cached when they are first used.
//
// Pages are always requested from the host first, so a redeploy shows at once. They refer to assets
// by content hash, so a page of one build never meets the module of another.
const prefix = `highwater-${new URL("./", self.location).pathname} `;
const root = new URL("./", self.location).href;
const query = new URLSearchParams(self.location.search);

self.addEventListener("install", (e) => e.waitUntil(install()));
self.addEventListener("activate", (e) => e.waitUntil(deleteOldBuilds()));
self.addEventListener("fetch", (e) => {
  const { request } = e;
  if (request.method !== "GET" || !request.url.startsWith(root)) return;
  if (request.url.startsWith(`${root}a/`)) e.respondWith(asset(e));
  else if (request.mode === "navigate") e.respondWith(page(e));
  else if (ownPath.test(pathOf(request.url))) e.respondWith(pagePart(request));
});
self.addEventListener("message", (e) => e.waitUntil(Promise.allSettled(e.data.keep.map(keep))));

const pathOf = (url) => url.slice(root.length).replace(/(index\.html)?([?#].*)?$/, "");
const ownPath = /^((a|en|ru|figures)\/.*|embed\.js|figure(\.css|-fonts\.js)|picture\.html|)$/;

// keep stores a page that has been read, or something that it has loaded.
async function keep(url) {
  if (!url.startsWith(root) || !ownPath.test(pathOf(url))) return;
  const [cache, response] = await Promise.all([caches.open(prefix + version), fetch(url, { cache: "force-cache" })]);
  const isPage = /(\/|\.html)$/.test(url) && response.ok && !response.redirected;
  if (isPage || isAsset(response)) await cache.put(root + pathOf(url), response);
}

const pagePart = (request) =>
  fetch(request).catch(async () => await caches.match(root + pathOf(request.url)) ?? Response.error());

async function install() {
  const cache = await caches.open(prefix + version);
  const downloads = ["lessons", query.get("player") === "svg" ? "svg" : "canvas"]
    .map((key) => site.downloads[key])
    .map((file) => (query.has("gz") && !file.endsWith(".gz") ? `${file}.gz` : file));
  await Promise.all([...site.files, ...query.has("player") ? downloads : []].map(async (file) => {
    await cache.put(root + file, await download(file));
  }));
  await cachePages(cache);
  await self.skipWaiting();
}

// Some hosts answer for a missing file with their fallback page and status 200. No asset is a page.
/** @param {Response | undefined} response */
function isAsset(response) {
  return response?.status === 200 && !/html/i.test(response.headers.get("Content-Type") ?? "");
}

/** Returns an asset, from a cache if a good copy is there. @param {string} file */
async function download(file) {
  let response = await caches.match(root + file) ?? await fetch(root + file, { cache: "force-cache" });
  if (!isAsset(response)) response = await fetch(root + file, { cache: "reload" });
  if (isAsset(response)) return response;
  throw new Error(`${file}: HTTP ${response.status}, ${response.headers.get("Content-Type")}`);
}

async function cachePages(cache) {
  const response = await download(site.pages);
  const bytes = new Uint8Array(await response.arrayBuffer());
  const { body } = new Response(bytes); // a host may have had the browser decompress it
  const json = bytes[0] === 0x1f ? body.pipeThrough(new DecompressionStream("gzip")) : body;
  const headers = { "Content-Type": "text/html; charset=utf-8" };
  for (const [path, html] of Object.entries(await new Response(json).json())) {
    await cache.put(root + path, new Response(html, { headers }));
  }
}

// Other Highwater sites on this origin keep their caches. Names without a path predate that rule.
async function deleteOldBuilds() {
  const old = (await caches.keys()).filter((name) => name !== prefix + version &&
    (name.startsWith(prefix) || /^highwater-[a-z2-7]{16}$/.test(name)));
  await Promise.all(old.map((name) => caches.delete(name)));
}

async function asset(e) {
  const cache = await caches.open(prefix + version);
  const { url } = e.request;
  const cached = await cache.match(url) ?? await cache.match(url.replace(/\.gz$/, ""));
  if (cached) return cached;
  const response = await fetch(e.request).catch(() => Response.error());
  if (isAsset(response)) e.waitUntil(cache.put(url, response.clone()));
  return response;
}

async function page(e) {
  const cache = await caches.open(prefix + version);
  const path = pathOf(e.request.url);
  const response = await fetch(e.request, { cache: "no-cache" }).catch(() => null);
  if (response && response.status < 500) return response;
  return await cache.match(root + path) ?? await substitute(cache, path) ?? response ??
    Response.error();
}

// substitute answers offline for a page that is not cached.
function substitute(cache, path) {
  const preferred = navigator.language.startsWith("ru") ? "ru/" : "en/";
  const [, lang, lesson, stop] =
    (path || preferred).match(/^(en|ru)\/(?:([^/]+)\/)?(?:([^/]+)\/)?$/) ?? [];
  if (!lang) return path.startsWith("docs/") ? Response.redirect(`${root}${preferred}contents/#offline`) : null;
  if (lesson === "routes" && stop) return Response.redirect(`${root}${lang}/articles/${stop}/`);
  if (!site.lessons.includes(lesson) || !query.has("player")) {
    return Response.redirect(`${root}${lang}/contents/#offline`);
  }
  if (stop) return Response.redirect(`${root}${lang}/${lesson}/#at=${stop}`);
  return cache.match(`${root}${lang}/open/`);
}
