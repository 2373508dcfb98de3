// Has the service worker keep a page of the book, with all that it loads. A chapter installs the worker,
// and is kept whole once its simulator has arrived, so that the two downloads do not compete.
import { canKeep, keep } from "./offline.js";

/** The first figure has the network to itself for so many milliseconds. */
const headStart = 2000;

const { root = "", route } = document.documentElement.dataset;
const address = location.origin + location.pathname;
const loaded = new Set([address]);
let hasSimulator = false;

/** The site may lie in the scope of another worker, such as a blog's, which does not count. */
async function ownRegistration() {
  const registration = await navigator.serviceWorker.getRegistration();
  return registration?.scope === new URL(root || ".", address).href ? registration : undefined;
}

/**
 * A worker that is not active yet is told everything when it takes the page over.
 * @param {{keep?: string[], chapter?: string}} request
 */
async function tellWorker(request) {
  const stills = [...document.querySelectorAll("[data-highwater-still]")].some((still) => still.getClientRects().length);
  (await ownRegistration())?.active?.postMessage({ keep: [], stills, ...request });
}

/** @param {MessageEvent} event from web/js/picture.js */
function noteSimulator({ origin, data }) {
  if (origin !== location.origin || data?.highwater !== 1 || data.type !== "arrived") return;
  hasSimulator = true;
  tellWorker({ chapter: address });
}

/**
 * Loads, and thereby keeps, the stills of an aside that the reader may leave folded.
 * @param {Element} aside
 */
async function loadStills(aside) {
  const images = /** @type {HTMLImageElement[]} */ ([...aside.querySelectorAll("highwater-figure img")]);
  for (const place of aside.querySelectorAll(".awaited")) { // see awaited.js
    const response = await fetch(place.getAttribute("data-src") ?? "").catch(() => null);
    if (!response?.ok) continue;
    const figure = new DOMParser().parseFromString(await response.text(), "text/html");
    for (const picture of figure.querySelectorAll("picture")) {
      images.push(...document.adoptNode(picture).querySelectorAll("img"));
    }
  }
  for (const image of images) image.loading = "eager";
}

function watchAsides() {
  const observer = new IntersectionObserver((entries) => {
    for (const { target } of entries.filter((entry) => entry.isIntersecting)) {
      observer.unobserve(target);
      loadStills(target);
    }
  });
  for (const aside of document.querySelectorAll(".highwater-aside")) observer.observe(aside);
}

async function keepPage() {
  watchAsides();
  const workers = navigator.serviceWorker;
  if (!await ownRegistration()) {
    if (!route) return;
    await new Promise((resolve) => setTimeout(resolve, headStart));
    keep(root, "", false);
  }
  const tellAll = () => tellWorker({ keep: [...loaded], chapter: hasSimulator ? address : "" });
  workers.addEventListener("controllerchange", tellAll); // a new build's worker has a new cache
  tellWorker({ keep: [address] });
  new PerformanceObserver((list) => {
    const urls = list.getEntries().map((entry) => entry.name);
    for (const url of urls) loaded.add(url);
    tellWorker({ keep: urls });
  }).observe({ type: "resource", buffered: true });
}

if (canKeep() && !("lesson" in document.documentElement.dataset)) {
  addEventListener("load", keepPage);
  addEventListener("message", noteSimulator);
}
