// Compares the page with the site that it came from.

/** Reports whether the host has another build by now. Without an answer from the host, it has not. */
export async function isOutdated() {
  const { root, build } = document.documentElement.dataset;
  try {
    const response = await fetch(`${root}build.txt`, { cache: "no-cache" });
    return response.ok && await response.text() !== build;
  } catch {
    return false;
  }
}
