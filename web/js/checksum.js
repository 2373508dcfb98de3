// Checks a download against the hash in its name.
import { gunzip } from "./download.js";

/**
 * A way in which the builder puts the beginning of a SHA-256 into a name. There are two.
 * @typedef {object} NameForm
 * @property {RegExp} pattern its group is the hash
 * @property {string} digits all of them, in order
 */

/** @type {NameForm[]} */
const nameForms = [
  // See `packedAsset` in publish/site/site.go.
  { pattern: /\/a\/[^/]+\.([a-z2-7]{16})\.\w{1,8}(\.gz)?$/, digits: "abcdefghijklmnopqrstuvwxyz234567" },
  // See `hashedName` in publish/article/draw.go.
  { pattern: /\/figures\/[^/]+-([0-9a-f]{12})\.\w+$/, digits: "0123456789abcdef" },
];

/**
 * Reports whether a response has the content that its name promises, and leaves it unread. The hash
 * of a .gz file is that of the unpacked content. A name without a hash promises nothing.
 * @param {string} url
 * @param {Response} response
 * @returns {Promise<boolean>}
 */
export async function matchesName(url, response) {
  const { pathname } = new URL(url);
  for (const { pattern, digits } of nameForms) {
    const promised = pathname.match(pattern)?.[1];
    if (!promised) continue;
    const content = await contentOf(response.clone(), pathname.endsWith(".gz"));
    return !!content && spell(await crypto.subtle.digest("SHA-256", content), digits).startsWith(promised);
  }
  return true;
}

/**
 * Gives undefined if the download breaks off, or cannot be unpacked.
 * @param {Response} response
 * @param {boolean} isGzip
 * @returns {Promise<ArrayBuffer | undefined>}
 */
async function contentOf(response, isGzip) {
  try {
    return await (isGzip ? await gunzip(response, "application/octet-stream") : response).arrayBuffer();
  } catch {
    return undefined;
  }
}

/**
 * @param {ArrayBuffer} sum
 * @param {string} digits
 */
function spell(sum, digits) {
  const bits = [...new Uint8Array(sum)].map((byte) => byte.toString(2).padStart(8, "0")).join("");
  const groups = bits.match(new RegExp(`.{${Math.log2(digits.length)}}`, "g")) ?? [];
  return groups.map((group) => digits[parseInt(group, 2)]).join("");
}
