// The HTML that embeds a figure in an article, and the button that copies it.
import { Link } from "./fragment.js";

/** @typedef {{lesson: string, at: string, variant?: string, alt: string, ui?: string}} Figure */

/** @param {string} text */
export const escapeHTML = (text) => text.replace(/[&<>"]/g, (c) => `&#${c.charCodeAt(0)};`);

/**
 * @param {Figure} figure
 * @returns {{html: string, picture: string}} the snippet and the URL of its still
 */
export function snippet({ lesson, at, variant, alt, ui = "bare" }) {
  const { lang, dataset } = document.documentElement;
  const root = new URL(dataset.root || ".", location.href).href;
  const page = `${root}${lang}/${lesson}/`;
  const picture = `${page}${at}${variant ? `.${variant}` : ""}.svg`;
  const link = String(new Link(page).with(variant ? { at, variant } : { at }));
  const html = `<script defer src="${root}embed.js"></script>
<highwater-figure${ui && ` ui="${ui}"`} lesson="${lesson}" at="${at}"${variant ? ` variant="${variant}"` : ""} lang="${lang}">
  <a href="${escapeHTML(link)}"><img src="${picture}" width="760" height="460"
    alt="${escapeHTML(alt)}"></a>
</highwater-figure>`;
  return { html, picture };
}

/**
 * Makes a button copy an element's text. Without clipboard access it selects the text instead.
 * @param {HTMLElement} button its data-done attribute is the confirmation
 * @param {HTMLElement} source
 */
export function wireCopy(button, source) {
  button.addEventListener("click", async () => {
    if (await copyText(button, source.textContent ?? "", button.dataset.done ?? "")) return;
    getSelection()?.selectAllChildren(source);
  });
}

/**
 * Puts text on the clipboard, and confirms it on a button for two seconds.
 * @param {HTMLElement} button
 * @param {string} text
 * @param {string} done the confirmation
 * @returns {Promise<boolean>} false without clipboard access
 */
export async function copyText(button, text, done) {
  try {
    await navigator.clipboard.writeText(text);
  } catch {
    return false;
  }
  const label = button.textContent;
  if (done && label !== done) {
    button.textContent = done;
    setTimeout(() => { if (button.textContent === done) button.textContent = label; }, 2000);
  }
  return true;
}

/** @param {Element} holder has a figure's block, and the button that copies it */
export function wireSource(holder) {
  const code = holder.querySelector("pre");
  const button = code?.nextElementSibling;
  if (!code || !(button instanceof HTMLElement)) return;
  wireCopy(button, code);
  button.hidden = false;
}
