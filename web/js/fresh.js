// Reloads a page that the browser took from its cache after the site was redeployed.
import { isOutdated } from "./build.js";
import "./keep-page.js";

(async () => {
  const { root } = document.documentElement.dataset;
  const [navigation] =
    /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType("navigation"));
  if (!navigation || navigation.transferSize > 0 || navigation.type === "reload") return;
  const worker = navigation.workerStart > 0 ? navigator.serviceWorker?.controller : null;
  const keeper = new URL(`${root}keeper.js`, location.href).href;
  if (worker?.scriptURL.startsWith(keeper)) return; // it has already asked the host
  if (await isOutdated()) location.reload();
})();
