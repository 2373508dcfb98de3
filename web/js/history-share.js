// The three ways to send a history: its link, its steps as Markdown, and its diagram.
import { byID, text } from "./dom.js";
import { hasExporter, runExport, saveFile } from "./export.js";
import { program } from "./program.js";
import { t } from "./say.js";
import { pageAddress } from "./share-formats.js";
import { copyText } from "./snippet.js";

/** @typedef {import("./share-formats.js").Moment} Moment */

/** @param {HTMLElement} button @param {string} content is shown instead, if there is no clipboard */
async function copy(button, content) {
  if (await copyText(button, content, t("history-copied"))) return;
  text(byID("history-result"), content);
  getSelection()?.selectAllChildren(byID("history-result"));
}

/** @type {Record<string, (button: HTMLElement, moment: Moment) => Promise<void>>} */
const ways = {
  link: (button, moment) => copy(button, pageAddress(moment) + moment.link),
  markdown: (button, moment) => copy(button, program().historyMarkdown(pageAddress(moment))),
  async image(_, moment) {
    const link = `${moment.link}&ui=bare&from=start&to=end&steps=on`;
    text(byID("history-result"), t("export-working"));
    saveFile("history.png", await runExport({ image: { link, format: "diagram", from: "" } }, {}));
    text(byID("history-result"), "");
  },
};

/** @param {(then: () => void) => void} runEdits plays what was typed, and goes on if it could */
export function wireHistorySharing(runEdits) {
  byID("history-image").hidden = !hasExporter;
  for (const [name, share] of Object.entries(ways)) {
    const button = byID(`history-${name}`);
    button.addEventListener("click", () => {
      text(byID("history-result"), "");
      runEdits(() => share(button, JSON.parse(program().status()))
        .catch((error) => text(byID("history-result"), error.message)));
    });
  }
}
