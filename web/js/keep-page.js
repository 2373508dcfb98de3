// Has the service worker keep a page of the book, with all that it loads. A chapter installs the worker.
import { keep } from "./offline.js";

/** The first figure has the network to itself for so many milliseconds. */
const headStart = 2000;

async function keepPage() {
  const { root, route } = document.documentElement.dataset;
  const workers = navigator.serviceWorker;
  if (!await workers.getRegistration()) {
    if (!route) return;
    await new Promise((resolve) => setTimeout(resolve, headStart));
    keep(root, "", false);
  }
  const registration = await workers.ready;
  registration.active?.postMessage({ keep: [location.origin + location.pathname] });
  new PerformanceObserver((list) => {
    registration.active?.postMessage({ keep: list.getEntries().map((entry) => entry.name) });
  }).observe({ type: "resource", buffered: true });
}

if (window.parent === window && navigator.serviceWorker && !("lesson" in document.documentElement.dataset)) {
  addEventListener("load", keepPage);
}
