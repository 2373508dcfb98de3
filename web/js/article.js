// Fills in the embed snippets of an article page; they depend on where the site is hosted.
import { snippet, wireCopy } from "./snippet.js";

for (const details of document.querySelectorAll("details")) {
  const { lesson = "", at = "", variant, alt = "" } = details.dataset;
  const code = details.querySelector("pre");
  const button = details.querySelector("button");
  if (!code || !button) continue;
  code.textContent = snippet({ lesson, at, variant, alt }).html;
  wireCopy(button, code);
  details.hidden = false;
}
