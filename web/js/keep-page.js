// Has the service worker keep a page of the book, with all that it loads. A chapter installs the worker,
// and is kept whole once its simulator has arrived, so that the two downloads do not compete.
import { keep } from "./offline.js";

/** The first figure has the network to itself for so many milliseconds. */
const headStart = 2000;

const address = location.origin + location.pathname;
const loaded = new Set([address]);
let hasSimulator = false;

/** @param {{keep?: string[], chapter?: string}} request */
async function tellWorker(request) {
  const { active } = await navigator.serviceWorker.ready;
  active?.postMessage({ keep: [], ...request });
}

/** @param {MessageEvent} event from web/js/picture.js */
function noteSimulator({ origin, data }) {
  if (origin !== location.origin || data?.highwater !== 1 || data.type !== "arrived") return;
  hasSimulator = true;
  tellWorker({ chapter: address });
}

async function keepPage() {
  const { root, route } = document.documentElement.dataset;
  const workers = navigator.serviceWorker;
  if (!await workers.getRegistration()) {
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

if (window.parent === window && navigator.serviceWorker && !("lesson" in document.documentElement.dataset)) {
  addEventListener("load", keepPage);
  addEventListener("message", noteSimulator);
}
