// Chooses which of the two players a lesson page starts: one that the browser has, or else the smaller.

/** @typedef {"canvas" | "svg"} Player */

/** How sure it is that a module needs no download. The browser's own cache cannot be asked quietly. */
const [absent, downloadedBefore, keptOffline] = [0, 1, 2];

const absolute = (/** @type {string} */ url) => new URL(url, location.href).href;

/**
 * @param {Player} player
 * @param {string} url of its module, without the suffix of download.js
 */
export function noteDownloaded(player, url) {
  try {
    localStorage.setItem(`highwater.module.${player}`, absolute(url));
  } catch {
    // Without storage, only the offline copy counts.
  }
}

/**
 * @param {Player} player
 * @param {string} url
 */
async function presence(player, url) {
  try {
    if (await window.caches?.match(url) ?? await window.caches?.match(`${url}.gz`)) return keptOffline;
    const noted = localStorage.getItem(`highwater.module.${player}`);
    return noted === absolute(url) ? downloadedBefore : absent;
  } catch {
    return absent;
  }
}

/** The value of ?renderer=. The tab remembers it, because the page rewrites its address. */
function askedRenderer() {
  const asked = new URLSearchParams(location.search).get("renderer");
  if (asked && !["canvas", "svg", "auto"].includes(asked)) {
    console.warn(`Highwater ignores renderer=${asked}. Use canvas, svg or auto.`);
  }
  try {
    if (asked) sessionStorage.setItem("highwater.renderer", asked);
    return sessionStorage.getItem("highwater.renderer");
  } catch {
    return asked;
  }
}

/**
 * @param {string} ability of the browser, as `painter` in engine.js names it
 * @param {Record<Player, string>} modules their addresses
 * @returns {Promise<{player: Player, isStandIn: boolean, isAtHand: boolean}>} a stand-in draws until
 *   the canvas has arrived. One that is at hand needs no download
 */
export async function choosePlayer(ability, modules) {
  const asked = askedRenderer();
  const has = { svg: await presence("svg", modules.svg), canvas: await presence("canvas", modules.canvas) };
  const isChosen = asked === "svg" || asked === "canvas" || ability !== "canvas";
  const isStandIn = !isChosen && (has.canvas === absent || has.svg > has.canvas);
  const isCanvas = asked === "canvas" ? ability !== "svg" : !isChosen && !isStandIn;
  const player = isCanvas ? "canvas" : "svg";
  return { player, isStandIn, isAtHand: has[player] !== absent };
}

/**
 * Downloads the canvas player into the caches, for the next page.
 * @param {string} url
 * @param {string} suffix
 */
export async function prefetchCanvas(url, suffix) {
  if (Reflect.get(navigator, "connection")?.saveData || !navigator.onLine) return;
  try {
    const response = await fetch(url + suffix, { credentials: "omit", priority: "low" });
    await response.body?.pipeTo(new WritableStream());
    if (response.ok) noteDownloaded("canvas", url);
  } catch {
    // The next page tries again.
  }
}
