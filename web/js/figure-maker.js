// "Make a figure": the lesson's text beside the player. Typing replays it up to the first error,
// and actions in the player are written into it.
import { el, part, rich } from "./dom.js";
import { saveFile } from "./export.js";
import { fenced, fileName, play, previewID, request, storeText, storedText } from "./figure-draft.js";
import { LineEditor } from "./line-editor.js";
import { program, say } from "./program.js";
import { onSpeak, t } from "./say.js";
import { button, copyable, heading, ownKeys, pauseAtMoment } from "./share-parts.js";

const typingPause = 300;

/** @type {HTMLElement} */
const panel = el("section", { id: "figure-maker", class: "sharing" });
const editor = new LineEditor();
/** @type {HTMLElement} */
const problems = el("div", { class: "problems", role: "status" });
const record = { producer: "app", topic: "orders", key: "alice", value: "paid" };

/** @type {import("./figure-draft.js").Draft} */
let draft = { id: "", preview: "", problems: [], stops: [], ends: [] };
/** @typedef {"start" | "edit" | "snippet"} View */
/** @type {View} */
let view = "start";
let timer = 0; // waits for a pause in typing
let playedLine = 0; // the line that the picture shows
let failure = ""; // of the latest action
let shownLesson = "";

ownKeys(panel);
onSpeak(() => panel.isConnected && render());
editor.input.addEventListener("input", () => {
  storeText(editor.input.value);
  clearTimeout(timer);
  timer = setTimeout(replayTyped, typingPause);
  showText();
});
editor.input.addEventListener("click", () => {
  const stop = stopAtCaret();
  if (stop && !timer) say(`seek stop=${stop.id}`);
});
editor.input.addEventListener("blur", () => timer && replayTyped());

export function openFigureMaker() {
  document.body.append(panel);
  document.documentElement.dataset.making = "";
  if (!editor.input.value) replace(storedText());
  if (shownLesson === previewID && editor.input.value) resume();
  else show("start");
  panel.scrollIntoView({ block: "nearest" });
}

/**
 * Follows the player: reopens the editor after a reload, and records what the user does.
 * @param {{lesson: string, step: number, fork?: object, incident?: object}} status
 */
export function showFigureMaker({ lesson, step, fork, incident }) {
  const previous = shownLesson;
  shownLesson = lesson;
  if (!previous && lesson === previewID && window.parent === window && storedText()) {
    queueMicrotask(openFigureMaker);
  }
  if (!panel.isConnected || view === "start") return;
  if (lesson !== previewID) {
    if (previous === previewID) show("start");
    return;
  }
  if (fork && !incident && draft.preview) queueMicrotask(() => attempt(writeActions));
  const line = step && draft.ends.find((end) => end.step >= step)?.line || 0;
  if (line === playedLine) return;
  playedLine = line;
  showText();
}

function close() {
  panel.remove();
  delete document.documentElement.dataset.making;
  document.getElementById("share")?.focus();
}

/** @param {View} next */
function show(next) {
  view = next;
  render();
  /** @type {HTMLElement | null} */ (panel.querySelector("button.on"))?.focus({ preventScroll: true });
}

function resume() {
  show("edit");
  replay();
  say("end");
}

/** @param {"empty" | "screen"} source */
function startFrom(source) {
  if (!pauseAtMoment()) return;
  replace(request(source, { title: t("maker-untitled"), caption: t("maker-caption") }).edit.text);
  resume();
  editor.reveal(editor.rows.childElementCount);
  window.scrollTo(0, 0);
}

/** @param {string} text */
function replace(text) {
  if (editor.input.value || editor.canUndo()) editor.replace(0, editor.input.value.length, text);
  else editor.open(text);
}

function replay() {
  clearTimeout(timer);
  timer = 0;
  failure = "";
  storeText(editor.input.value);
  if (program()) draft = play(editor.input.value);
  showText();
}

function stopAtCaret() {
  const line = editor.caretLine();
  return draft.stops.find((stop) => stop.line <= line && line <= stop.last);
}

function replayTyped() {
  replay();
  editor.reveal(editor.caretLine());
  const stop = stopAtCaret();
  say(stop ? `seek stop=${stop.id}` : "end");
}

/** @param {() => void} action */
function attempt(action) {
  try {
    action();
  } catch (error) {
    failure = /** @type {Error} */ (error).message;
    showText();
  }
}

function writeActions() {
  const { edit } = request("record", { text: editor.input.value });
  replace(edit.text);
  replay();
  editor.reveal(edit.line);
  say(`seek ${edit.from}`);
  if (edit.to > edit.from) say(`step ${edit.to - edit.from}`);
}

function addStop() {
  const { edit } = request("stop", { text: editor.input.value, caption: t("maker-caption") });
  replace(edit.text);
  editor.draw(() => "");
  editor.select(edit.line, "en: ".length);
  replayTyped();
}

function undo() {
  editor.undoEdit();
  replay();
  say("end");
}

function showText() {
  editor.draw((line) => {
    const problem = draft.problems.find((p) => p.line === line);
    return problem ? problem.warning ? "warning" : "error" : line === playedLine ? "played" : "";
  });
  part(problems, [failure, draft.problems], () => [
    failure && el("p", { class: "error" }, failure),
    draft.problems.map(({ line, message, warning }) => el("button", {
      type: "button", class: warning ? "warning" : "error", onclick: () => editor.select(line),
    }, el("b", {}, t("maker-line", { n: line })), " ", rich(message)))]);
  panel.querySelector("[data-id=undo]")?.toggleAttribute("disabled", !editor.canUndo());
}

function render() {
  panel.setAttribute("aria-label", t("maker-title"));
  editor.input.setAttribute("aria-label", t("maker-text"));
  const parts = { start: startView, edit: editView, snippet: snippetView }[view]();
  panel.replaceChildren(heading(t("maker-title"), close), ...parts.filter(Boolean));
  showText();
  editor.reveal(draft.problems[0]?.line ?? playedLine);
}

function startView() {
  const saved = Boolean(editor.input.value);
  return [el("p", {}, t("maker-start")),
    saved && button("resume", t("maker-resume"), resume, { class: "on" }),
    button("empty", t("maker-empty"), () => startFrom("empty"), { class: !saved && "on" }),
    shownLesson !== previewID && button("screen", t("maker-screen"), () => startFrom("screen"))];
}

function editView() {
  const write = (/** @type {Event} */ event) => {
    event.preventDefault();
    attempt(() => {
      if (!draft.preview) throw new Error(t("maker-broken"));
      request("write", record);
      writeActions();
    });
  };
  const fields = /** @type {(keyof typeof record)[]} */ (Object.keys(record)).map((name) =>
    el("label", {}, t(`maker-${name}`), el("input", {
      "data-id": name, value: record[name], required: name === "producer" || name === "topic",
      placeholder: name === "value" && "tombstone", autocapitalize: "off", autocomplete: "off",
      oninput: (/** @type {{target: HTMLInputElement}} */ { target }) => {
        record[name] = target.value.trim().normalize();
      },
    })));
  return [el("form", { onsubmit: write }, fields, el("div", { class: "pills" },
    el("button", { "data-id": "write" }, t("maker-write")),
    button("mark", t("maker-mark"), () => attempt(addStop)))),
  editor.node, problems,
  el("div", { class: "pills" },
    button("finish", t("maker-finish"), () => show("snippet"), { class: "on" }),
    button("undo", t("undo"), undo),
    button("new", t("maker-new"), () => show("start")))];
}

function snippetView() {
  const text = editor.input.value;
  const unfinished = draft.problems.some((p) => !p.warning) ? "maker-broken"
    : draft.stops.length ? "" : "maker-no-stop";
  return [unfinished && el("p", { role: "alert" }, t(unfinished)),
    el("p", {}, rich(t("maker-snippet"))), copyable(fenced(text)),
    el("div", { class: "pills" },
      button("download", t("maker-download"), () => saveFile(fileName(draft), text)),
      button("return", t("maker-return"), () => show("edit")))];
}
