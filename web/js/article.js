// Article pages: the buttons that copy a figure's block, and the reloading of a preview.
import { wireSource } from "./snippet.js";

document.querySelectorAll("details.source").forEach(wireSource);

const { version } = document.documentElement.dataset;
if (version) {
  const builds = new EventSource("/watch");
  builds.addEventListener("built", () => location.reload());
  // A build may have ended while this page was loading.
  builds.addEventListener("open", async () => {
    if (await (await fetch("/version.txt")).text() !== version) location.reload();
  });
}
