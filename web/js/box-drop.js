// What is dropped on the front page: a lesson opens in the player, a text goes into the box, and
// a directory or any other file opens in the inspector.
import { enterFile } from "./box.js";
import { el } from "./dom.js";
import { droppedFiles } from "./dropped-files.js";
import { onDrop } from "./file-drop.js";
import { openInPlayer } from "./to-player.js";

const INSPECTING = "#inspector";
/** A segment, an index or an archive has a zero among this many first bytes. */
const PROBE_BYTES = 512;

/** @param {File} file */
async function isText(file) {
  const bytes = new Uint8Array(await file.slice(0, PROBE_BYTES).arrayBuffer());
  const isUTF16 = bytes[0] + bytes[1] === 0xff + 0xfe;
  return isUTF16 || bytes.length > 0 && !bytes.includes(0);
}

/**
 * The inspector's page opens in a frame, because files would outlive a navigation only in storage.
 * @param {unknown[]} files
 */
function inspect(files) {
  const { root, lang, inspector } = document.documentElement.dataset;
  /** @type {HTMLIFrameElement} */
  const frame = el("iframe", { id: "inspector", title: inspector, src: `${root}${lang}/files/` });
  frame.addEventListener("load", () => {
    frame.contentWindow?.dispatchEvent(new CustomEvent("files", { detail: files }));
    frame.focus();
  }, { once: true });
  history.pushState(null, "", INSPECTING);
  addEventListener("hashchange", () => frame.remove(), { once: true });
  document.body.append(frame);
}

onDrop(async (file, items) => {
  if (file.name.endsWith(".lesson")) return openInPlayer(file);
  const files = await droppedFiles(items);
  const isAlone = files.length <= 1 && !files[0]?.[0].endsWith("/");
  return isAlone && await isText(file) ? enterFile(file) : inspect(files);
});
