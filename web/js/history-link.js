// Reads a history's link before the simulator has arrived, which then reads it again and has the
// last word. text/packed has the format, and book/lesson/history.go the title and the note.
import { withTodaysMark } from "./migrate.js";
import { t } from "./say.js";

const linkVersion = "b";
const linkLengthMax = 1 << 18; // trace.LinkBytesMax
const textBytesMax = 1 << 18; // lesson.BytesMax
const titleLengthMax = 160;
/** Deflate expands its input up to a thousand times, so small pieces keep the limit in sight. */
const pieceBytes = 1024;

/**
 * @param {string} link
 * @returns {Promise<string>} its text, or an error with a sentence for the reader
 */
export async function unpack(link) {
  if (link.length > linkLengthMax) throw new Error(t("history-link-long"));
  if (withTodaysMark(link, linkVersion)[0] !== linkVersion || /[^\w-]/.test(link)) throw new Error(t("history-link-damaged"));
  const bytes = await inflate(link.slice(1)).catch(() => {
    throw new Error(t("history-link-damaged"));
  });
  if (bytes.size > textBytesMax) throw new Error(t("history-link-long"));
  return bytes.text();
}

/** Stops soon after the limit. @param {string} base64url */
async function inflate(base64url) {
  const packed = Uint8Array.from(atob(base64url.replaceAll("-", "+").replaceAll("_", "/")), (c) => c.charCodeAt(0));
  let at = 0;
  const reader = new ReadableStream({
    pull: (stream) => at < packed.length ? stream.enqueue(packed.subarray(at, at += pieceBytes)) : stream.close(),
  }).pipeThrough(new DecompressionStream("deflate-raw")).getReader();
  const pieces = [];
  for (let size = 0; size <= textBytesMax;) {
    const { done, value } = await reader.read();
    if (done) return new Blob(pieces);
    pieces.push(value);
    size += value.length;
  }
  await reader.cancel();
  return new Blob(pieces);
}

/**
 * What the simulator removes from a text or reads in its own way: the marks of a post or a chat,
 * a continued empty line, unusual spaces and bytes. A link that Highwater has made seldom has any.
 */
const needsCleaning = /^ *([>$`~]|[\\^] *$)|[\0\t\r\u00a0\u2002\u2003\u2007\u2009\u202f\u3000\ufffd]|^(?![ -~]|$)/m;

/**
 * @param {string} text
 * @returns {{title: string, remarks: string}} both empty if only the simulator can tell them
 */
export function headingOf(text) {
  if (needsCleaning.test(text)) return { title: "", remarks: "" };
  const lines = text.normalize().split("\n").map((line) => line.replace(/[\u00ad\u200b\u200e\u200f\u2060\ufeff]/g, "").trim());
  const firstCommand = lines.findIndex((line) => line && !line.startsWith("#"));
  const comments = lines.flatMap((line, i) => {
    const words = line.replace(/^[# ]+/, "").replace(/[^\p{L}\p{M}\p{N}\p{P}\p{S} ]/gu, "");
    return line.startsWith("#") && words ? [{ words, isInHead: i < firstCommand }] : [];
  });
  const title = [...(comments[0]?.isInHead && comments.shift()?.words) || t("history-untitled")];
  return {
    title: title.slice(0, titleLengthMax).join("") + (title.length > titleLengthMax ? "…" : ""),
    remarks: comments.map(({ words }) => words).join(" "),
  };
}
