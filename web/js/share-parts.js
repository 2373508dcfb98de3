// What the Share dialog and the figure editor have in common.
import { el, rich } from "./dom.js";
import { nameNow } from "./link.js";
import { program } from "./program.js";
import { t } from "./say.js";
import { wireCopy } from "./snippet.js";

/** @returns {import("./share-formats.js").Moment | null} null until the simulator runs */
export function pauseAtMoment() {
  const simulator = program();
  if (!simulator) return null;
  simulator.say("pause");
  const moment = JSON.parse(simulator.status());
  nameNow();
  return moment;
}

/** Says so if the editor has other lines than the picture. @returns {boolean} whether it has */
export function refusesToShare() {
  const reason = program()?.unplayed();
  if (!reason) return false;
  /** @type {HTMLDialogElement} */
  const dialog = el("dialog", { id: "unshared-dialog", class: "sharing", "aria-label": t("share") },
    el("div", { class: "rows" },
      heading(t("share"), () => dialog.close()), el("p", { role: "alert" }, rich(reason))));
  dialog.addEventListener("close", () => dialog.remove());
  ownKeys(dialog);
  document.body.append(dialog);
  dialog.showModal();
  return true;
}

/**
 * @param {string} id
 * @param {string} label
 * @param {() => void} onclick
 * @returns {HTMLButtonElement}
 */
export const button = (id, label, onclick, attributes = {}) =>
  el("button", { type: "button", "data-id": id, onclick, ...attributes }, label);

/**
 * @param {string} title
 * @param {() => void} close
 * @returns {HTMLElement}
 */
export const heading = (title, close) => el("div", { class: "heading" }, el("h2", {}, title),
  button("close", "×", close, { "aria-label": t("file-close") }));

/**
 * @param {string} text
 * @returns {HTMLElement} the text and a button that copies it
 */
export function copyable(text) {
  const source = el("pre", { tabindex: 0 }, text);
  const copy = el("button", {
    type: "button", class: "on", "data-id": "copy", "data-done": t("copied"), "aria-live": "polite",
  }, t("share-copy"));
  wireCopy(copy, source);
  return el("div", { class: "copyable" }, source, copy);
}

/**
 * Keeps the player's shortcuts from acting on keys pressed in a panel.
 * @param {HTMLElement} panel
 */
export function ownKeys(panel) {
  panel.addEventListener("keydown", (event) => event.stopPropagation());
}
