// Keeps the large downloads small on hosts that do not compress; see publish/site/delivery.go.

/**
 * Returns ".gz" if the page should download the gzip copies of the large files, and otherwise "".
 * @param {string} url of the player's module
 */
export async function downloadSuffix(url) {
  if (document.documentElement.dataset.delivery !== "precompressed") return "";
  const response = await fetch(url, { method: "HEAD", credentials: "omit" }).catch(() => null);
  return response?.ok && response.headers.has("Content-Encoding") ? "" : ".gz";
}

/**
 * Decompresses a .gz file, unless the host sent it with Content-Encoding and the browser has.
 * @param {Response} response
 * @param {string} type the content type of the result
 */
export async function gunzip(response, type) {
  if (!response.body) return response;
  const [probe, body] = response.body.tee();
  const reader = probe.getReader();
  const { value } = await reader.read();
  reader.cancel().catch(() => {}); // whoever reads the body gets the same error
  const plain = value?.[0] === 0x1f ? body.pipeThrough(new DecompressionStream("gzip")) : body;
  return new Response(plain, { headers: { "Content-Type": type } });
}
