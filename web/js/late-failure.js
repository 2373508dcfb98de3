// Finds out why a file that a page asks for long after it was opened has failed.
import { isOutdated } from "./build.js";
import { el } from "./dom.js";
import { isPolicyError } from "./load.js";
import { t } from "./say.js";

let hasOffered = false;

/** A dialog of its own also stands above the page's other dialogs. The reader may first copy their text. */
function offerReload() {
  /** @type {HTMLDialogElement} */
  const dialog = el("dialog", { id: "outdated", "aria-label": t("outdated"), onclose: () => dialog.remove() },
    el("p", {}, t("outdated")),
    el("button", { type: "button", class: "on", onclick: () => location.reload() }, t("reload")),
    el("button", { type: "button", onclick: () => dialog.close() }, t("reload-later")));
  dialog.addEventListener("keydown", (event) => event.stopPropagation());
  document.body.append(dialog);
  dialog.showModal();
}

/** Reports whether the site has been updated under this page, and then offers once to reload it. */
export async function noticeUpdate() {
  if (!await isOutdated()) return false;
  if (!hasOffered) offerReload();
  hasOffered = true;
  return true;
}

/**
 * @param {string} message the browser's own, if it has any
 * @param {string} otherwise the sentence for a failure without a known cause
 * @returns {Promise<string>} a sentence for the reader
 */
export async function explainWorkerFailure(message, otherwise) {
  if (typeof WebAssembly !== "object") return t("worker-no-wasm");
  if (isPolicyError(message)) return t("worker-policy");
  return await noticeUpdate() ? t("outdated") : otherwise;
}
