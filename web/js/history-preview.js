// Shows the title, the note and the lines of a linked history while the simulator loads.
import { byID, text } from "./dom.js";
import { currentLink } from "./fragment.js";
import { headingOf, unpack } from "./history-link.js";
import { program } from "./program.js";
import { t } from "./say.js";

const linked = () => currentLink().get("history");

/** @param {string} lines */
function show(lines) {
  const { title, remarks } = headingOf(lines);
  if (title) document.title = `${title} · Highwater`;
  text(byID("preview-title"), title);
  byID("preview-title").hidden = !title;
  text(byID("preview-remarks"), remarks && `${t("history-remarks")} ${remarks}`);
  text(byID("preview-lines"), lines);
  byID("history-preview").hidden = false;
}

/** @param {(reason: string) => void} showRefusal gets no reason for a good link */
export function previewLinkedHistory(showRefusal) {
  const preview = async () => {
    const link = linked();
    if (link === null || program()) return;
    const { lines, reason } = await unpack(link).then((lines) => ({ lines, reason: "" }),
      (error) => ({ lines: "", reason: error.message }));
    if (link !== linked() || program()) return;
    byID("history-preview").hidden = true;
    showRefusal(reason);
    if (!reason) show(lines);
  };
  preview();
  addEventListener("hashchange", preview);
}
