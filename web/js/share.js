// The Share dialog: a link, the element, an iframe, or Markdown with an image.
import { el } from "./dom.js";
import { hasExporter, runExport, saveFile } from "./export.js";
import { openFigureMaker } from "./figure-maker.js";
import { Link } from "./fragment.js";
import { keepPress, program } from "./program.js";
import { t } from "./say.js";
import { formats, markdown, pageAddress } from "./share-formats.js";
import { button, copyable, heading, ownKeys, pauseAtMoment, refusesToShare } from "./share-parts.js";
import { stillImage } from "./still-image.js";

/**
 * @typedef {import("./share-formats.js").Moment} Moment
 * @typedef {(moment: Moment, signal: AbortSignal) => (Node | null)[]} Tab
 */

/** @type {Record<string, Tab>} */
const tabs = {
  link(moment) {
    const { link, still, alt, hasPreview } = formats(moment);
    if (!link) return [el("p", {}, t("share-local-file"))];
    return [
      copyable(link),
      el("p", {}, t(hasPreview ? "share-link-preview" : "share-link-exact")),
      still ? el("img", { src: still, alt, width: 760, height: 460 }) : null,
    ];
  },
  thread: (moment) => [copyable(program().historyMarkdown(pageAddress(moment))), el("p", {}, t("share-thread"))],
  element(moment) {
    const { element, file } = formats(moment);
    return [copyable(element), el("p", {}, t("share-element")),
      file ? el("p", {}, t("share-upload-file", { name: file.name })) : null];
  },
  iframe(moment) {
    const { iframe } = formats(moment);
    return iframe ? [copyable(iframe), el("p", {}, t("share-iframe"))]
      : [el("p", {}, t("share-local-file"))];
  },
  image: imageTab,
};

export function openShareDialog() {
  if (!program()) return keepPress("share", openShareDialog);
  const moment = pauseAtMoment();
  if (!moment || refusesToShare()) return;
  let shown = new AbortController();
  const body = el("div");
  const offered = Object.keys(tabs).filter((id) => id !== "thread" || moment.history);
  const buttons = offered.map((id) => button(id, t(`share-tab-${id}`), () => show(id)));
  const show = (/** @type {string} */ id) => {
    shown.abort();
    shown = new AbortController();
    for (const b of buttons) b.setAttribute("aria-pressed", String(b.dataset.id === id));
    body.replaceChildren(el("div", { class: "rows" }, tabs[id](moment, shown.signal)));
  };
  const embedded = document.documentElement.dataset.form === "figure" && window.parent !== window;
  /** @type {HTMLDialogElement} */
  const dialog = el("dialog", { id: "share-dialog", class: "sharing", "aria-label": t("share") },
    el("div", { class: "rows" },
      heading(t("share"), () => dialog.close()), el("div", { class: "pills" }, buttons), body,
      /^(localhost|127\.0\.0\.1|\[::1\])$/.test(location.hostname)
        ? el("p", { class: "note" }, t("share-loopback")) : null,
      embedded ? null : el("div", { class: "heading own" }, el("p", {}, t("share-own")),
        button("make", t("maker-title"), () => {
          dialog.close();
          openFigureMaker();
        }))));
  dialog.addEventListener("pointerdown", ({ target }) => target === dialog && dialog.close());
  dialog.addEventListener("close", () => {
    shown.abort();
    dialog.remove();
  });
  ownKeys(dialog);
  show(formats(moment).link ? "link" : "element");
  document.body.append(dialog);
  dialog.showModal();
  body.querySelector("button")?.focus();
}

/** @type {Tab} */
function imageTab(moment, signal) {
  const atStop = new Link(moment.link).get("at") === moment.stop;
  const earlier = moment.turn || !hasExporter ? [] : moment.stops.slice(0, moment.stopIndex + (atStop ? 0 : 1));
  /** @type {HTMLSelectElement} */
  const choice = el("select", { "aria-label": t("share-tab-image") },
    moment.history ? el("option", { value: "diagram:" }, t("share-answer")) : null,
    moment.history ? el("option", { value: "steps:" }, t("share-answer-steps")) : null,
    el("option", { value: "png:" }, t("share-png")),
    hasExporter ? el("option", { value: "gif:" }, moment.turn ? t("share-gif-steps") : t("share-gif")) : null,
    earlier.map(({ id }, i) =>
      el("option", { value: `gif:${id}` }, t("share-gif-from", { n: i + 1 }))));
  const result = el("div", { class: "rows" });
  let job = new AbortController();
  const update = () => {
    job.abort();
    job = new AbortController();
    const [format, from] = choice.value.split(":");
    renderImage(result, moment, { format, from }, job.signal);
  };
  signal.addEventListener("abort", () => job.abort());
  choice.addEventListener("change", update);
  update();
  return [choice, result];
}

/**
 * @param {HTMLElement} result shows the progress, then the image or the error
 * @param {Moment} moment
 * @param {{format: string, from: string}} kind
 * @param {AbortSignal} signal
 */
async function renderImage(result, moment, kind, signal) {
  const bar = el("progress", { "aria-label": t("export-working") });
  result.replaceChildren(el("p", {}, t("export-working")), bar);
  const theme = ["dark", "night"].includes(moment.themeName) ? "dark" : "light";
  try {
    const isAnswer = ["diagram", "steps"].includes(kind.format);
    const type = isAnswer ? "png" : kind.format;
    const image = { ...kind, link: String(new Link(moment.link).with({ theme })) };
    const bytes = await (type === "png" ? stillImage(image, signal)
      : runExport({ image }, { signal, progress: (fraction) => { bar.value = fraction; } }));
    signal.throwIfAborted();
    const src = URL.createObjectURL(new Blob([bytes], { type: `image/${type}` }));
    signal.addEventListener("abort", () => URL.revokeObjectURL(src));
    const { alt, link } = formats(moment);
    const name = isAnswer ? "history.png" : `${moment.lesson}-${moment.stop || "start"}.${type}`;
    result.replaceChildren(el("img", { src, alt, width: 760, height: 460 }),
      button("download", t("share-download", { name }), () => saveFile(name, bytes)),
      copyable(markdown(alt, name, link)), el("p", {}, t("share-markdown")));
  } catch (error) {
    if (signal.aborted) return;
    result.replaceChildren(el("p", { role: "alert" }, /** @type {Error} */ (error).message));
  }
}
