// Starts the page: settles what the engine may do, fetches the program, connects the two, and
// says in words what is going on until the first picture is there, or why there is none.
import { $, el, rich, text } from "./dom.js";
import { downloadSuffix } from "./download.js";
import { leaveEarlySandbox, showSandboxEarly } from "./early-sandbox.js";
import {
  adopt, dismiss, gate, guard, measure, painter, rest, resting, spare, turn, turns,
} from "./engine.js";
import { setExportContent } from "./export.js";
import { contentFor } from "./figure-content.js";
import { showFigureMaker } from "./figure-maker.js";
import { currentLink, Link } from "./fragment.js";
import * as frame from "./frame.js";
import { showProgress } from "./history.js";
import { keys } from "./keys.js";
import { showLayoutDialog } from "./layout.js";
import {
  awaitingFile, loadLessonFile, noteLinkedHistory, openPendingFile, opensLinkedHistory, wireLessonFiles,
} from "./lesson-file.js";
import { nameNow } from "./link.js";
import { checkWebAssembly, load, loadFonts, Failure } from "./load.js";
import { keep } from "./offline.js";
import * as page from "./page.js";
import { showLinkedStill } from "./poster.js";
import { connect, disconnect, program, say } from "./program.js";
import { search } from "./quest.js";
import { choosePlayer, noteDownloaded, prefetchCanvas } from "./renderer.js";
import { showWayBack } from "./route.js";
import { languages, named, onSpeak, speak, t } from "./say.js";
import { Shapes } from "./shapes.js";
import { openShareDialog } from "./share.js";
import * as side from "./side.js";
import * as stage from "./stage.js";
import { follow, wanted } from "./system.js";
import * as transport from "./transport.js";

const html = document.documentElement;

let picture = "";
let lessons = [];
let texts = "";
// The sandbox starts with its own lesson in one language.
let partial = false;
let hasStarted = false;
let downloads = null;
let fonts = new Map();
let measureStage = () => {};
const shapes = new Shapes();

const host = {
  options: () => ({ ...wanted(), webgl: picture === "canvas", lessons, partial,
    lesson: html.dataset.lesson }),
  address,
  texts: () => texts,
  font: (name) => fonts.get(name),
  connect: (functions) => {
    connect(functions);
    openPendingFile();
    measureStage = stage.watch((w, h, ratio) => program()?.resize(w, h, ratio));
    adopt($("stage")); // the engine has made its canvas, whether it will be used or not
    if (picture !== "canvas") {
      dismiss();
      without(picture === "svg" ? "no-webgl" : "");
    }
  },
  status: (json) => {
    const s = JSON.parse(json);
    noteLinkedHistory(s);
    if (awaitingFile()) return;
    const catchUp = window.highwater.last ? null : leaveEarlySandbox();
    window.highwater.last = s;
    page.show(s);
    if (catchUp) queueMicrotask(catchUp); // the program is in the middle of its first report
    showFigureMaker(s);
    showLayoutDialog(s);
    frame.report(s);
    search(s.quest);
    if (!$("poster").hidden) measureStage(); // the first status lays out the page
  },
  still: (yes) => rest("still", yes),
  drawn: () => arrived(),
  cursor: (name) => { $("stage").dataset.cursor = name; },
  over: page.over,
  progress: showProgress,
  completeContent,
  turn,
  show: (changes) => still(changes),
  fallback: (why) => {
    dismiss();
    without("no-webgl", why);
  },
  linkError: (message) => awaitingFile() || frame.reportLinkError(message),
  fail: (code, detail) => fail(new Failure(code, detail)),
};

// completeContent gives the program all lessons in both languages, and lets it go on.
async function completeContent(again) {
  try {
    ({ lessons, texts } = await contentFor(downloads));
    const problem = partial && program()?.complete(lessons, texts);
    if (problem) throw new Failure("program", problem);
    partial = false;
    setExportContent({ lessons, texts, fonts });
    hideFailure();
    again();
  } catch (e) {
    fail(e);
  }
}

// address is the link of the page; a page of one lesson opens that lesson unless the link names
// another, so "#at=pass" is enough.
function address() {
  const { lesson } = html.dataset;
  return String(new Link().with(lesson ? { lesson } : {}).merge(currentLink()));
}

// without goes on without a canvas: the program hands over the picture as a document. Where that is
// not what the browser would do by itself, it is said.
function without(key, detail = "") {
  picture = "svg";
  $("still").hidden = false;
  text($("notice"), key && t(key));
  $("notice").title = detail;
  $("notice").hidden = !key || "framed" in html.dataset; // an article's reader can do nothing about it
}

// still applies the changes to the page's SVG.
function still(changes) {
  shapes.apply(JSON.parse(changes));
  shapes.draw();
  if (!shapes.svg.isConnected) $("still").replaceChildren(shapes.svg);
}

function arrived() {
  if (!$("poster").hidden) performance.mark("first-picture");
  $("figure").classList.remove("loading");
  $("poster").hidden = true;
  $("still").hidden = picture === "canvas";
  $("wait").hidden = true;
}

// Progress is shown only to those who have to wait.
function waiting() {
  const timer = setTimeout(() => {
    $("wait").hidden = !$("failure").hidden || $("poster").hidden;
  }, 300);
  const bar = $("wait-bar");
  text($("wait-text"), t("loading"));
  return {
    progress: (got, of) => {
      bar.max = of;
      bar.value = got;
      text($("wait-text"), got < of
        ? t("loading-of", { percent: Math.floor(100 * got / of) }) : t("starting"));
    },
    started: () => {
      bar.removeAttribute("value");
      text($("wait-text"), t("starting"));
    },
    done: () => clearTimeout(timer),
  };
}

// The failures whose details say more than the page's sentence: a compiler's or the program's own.
const detailed = ["build", "program"];

// fail says why there is no simulator, and leaves the way back to this very moment.
function fail(e) {
  const failure = e instanceof Failure ? e : new Failure("program", String(e?.message ?? e));
  showProgress("");
  $("figure").classList.add("failed");
  $("wait").hidden = true;
  $("failure").hidden = false;
  $("failure").title = failure.detail;
  $("failure-text").replaceChildren(...rich(t(`fail-${failure.code}`)));
  text($("failure-detail"), detailed.includes(failure.code) ? failure.detail : "");
  $("retry").hidden = failure.code === "csp";
  $("failure-link").href = location.href;
  frame.reportFailure($("failure-text").textContent);
}

function hideFailure() {
  $("failure").hidden = true;
  $("figure").classList.remove("failed");
}

// lost is called when the GPU took the context away. The program itself is unharmed: it goes on
// with documents, and the page is loaded again for a new context, at the same moment — but not
// over and over, if contexts keep being lost.
function lost() {
  rest("still", true);
  dismiss();
  nameNow();
  const last = Number(recall("highwater.lost") ?? 0);
  remember("highwater.lost", String(Date.now()));
  if (Date.now() - last > 60e3) {
    location.reload();
    return;
  }
  without("lost");
  program()?.stills();
}

function recall(key) {
  try {
    return sessionStorage.getItem(key);
  } catch {
    return null; // a frame of an opaque origin has no storage
  }
}

function remember(key, value) {
  try {
    sessionStorage.setItem(key, value);
  } catch {
    // as above
  }
}

// wire connects what the reader can do to lines.
function wire() {
  document.addEventListener("click", (e) => {
    const saying = e.target.closest("[data-say]");
    if (!saying || e.ctrlKey || e.metaKey || e.shiftKey && saying.matches("a")) return;
    e.preventDefault(); // a link is followed by the program, without loading anything
    if (saying.getAttribute("aria-disabled") !== "true") say(saying.dataset.say);
    saying.closest("details.menu")?.removeAttribute("open");
  });
  for (const id of ["lang", "theme", "motion"]) {
    $(id).addEventListener("change", (e) => say(`${id} ${e.target.value}`));
  }
  toggle("more", $("figure"), "more");
  toggle("why-all", $("now"), "all");
  toggle("settings-open", $("settings"), "open");
  document.addEventListener("pointerdown", (e) => {
    for (const m of document.querySelectorAll("details.menu[open]")) {
      if (!m.contains(e.target)) m.open = false;
    }
    if (!$("settings").contains(e.target)) close("settings-open", $("settings"), "open");
  });
  $("sheet").addEventListener("click", (e) => {
    const entry = e.target.closest("a, button");
    if (!entry) return;
    close("settings-open", $("settings"), "open");
    $("settings-open").focus();
    const list = entry.dataset.opens && $(entry.dataset.opens);
    if (!list) return;
    list.open = true;
    list.querySelector("summary").focus();
  }, true);
  for (const id of ["share", "menu-share", "history-share"]) $(id).addEventListener("click", openShareDialog);
  // Another path with another hash is told by the one event only, another hash by both.
  for (const type of ["hashchange", "popstate"]) {
    window.addEventListener(type, () => program()?.open(address()));
  }
  follow(program);
  window.addEventListener("beforeprint", () => {
    if (program()) still(program().picture());
  });
  page.wire();
  side.wire();
  transport.wire();
  frame.listen();
  stage.point(program);
  stage.seen();
  keys(program);
}

// toggle makes a button open and close what stands beside it.
function toggle(button, node, name) {
  $(button).addEventListener("click", () => {
    const open = node.classList.toggle(name);
    $(button).setAttribute("aria-expanded", String(open));
  });
}

function close(button, node, name) {
  node.classList.remove(name);
  $(button).setAttribute("aria-expanded", "false");
}

// choices fills the selects with what there is to choose, in the language in use.
function choices() {
  const fill = (id, values, label) => $(id).replaceChildren(...values.map((v) =>
    el("option", { value: v, lang: id === "lang" ? v : null }, label(v))));
  fill("lang", languages, (v) => named[v] ?? v);
  fill("theme", ["auto", "light", "dark", "contrast"], (v) => t(`theme-${v}`));
  fill("motion", ["auto", "full", "none"], (v) => t(`motion-${v}`));
}

// How long the program's download leaves the network to the first picture, in milliseconds.
const headStart = 4000;

const modules = { canvas: html.dataset.program, svg: html.dataset.svgProgram };

// needsOfPage is undefined unless the page is known to start with one lesson.
function needsOfPage() {
  const link = currentLink();
  const isSandbox = opensLinkedHistory() && !link.has("of") || html.dataset.lesson === "sandbox" && !html.dataset.draft &&
    (link.get("lesson") ?? "sandbox") === "sandbox";
  return isSandbox && html.dataset.textsEn ? { lesson: "sandbox", language: wanted().lang } : undefined;
}

// download fetches the program that suits this browser, and everything that it needs to start.
async function download(ability, choice, firstPicture, progress) {
  const data = html.dataset;
  const { player, isStandIn } = await choice;
  picture = player === "svg" && ability !== "svg" ? "soft" : player; // a choice needs no notice
  const [url, size] = [modules[player], player === "canvas" ? data.size : data.svgSize];
  const file = loadLessonFile();
  const [suffix] = await Promise.all([downloadSuffix(url), checkWebAssembly(),
    Promise.race([firstPicture, new Promise((resolve) => setTimeout(resolve, headStart))])]);
  const absolute = (address) => new URL(address, location.href).href;
  downloads = { lessons: data.lessons + suffix, texts: { en: absolute(data.textsEn), ru: absolute(data.textsRu) } };
  const needs = needsOfPage();
  let loaded;
  [loaded, { lessons, texts, isPartial: partial }, fonts] = await Promise.all([
    load(url + suffix, absolute(data.loader), Number(size), progress),
    contentFor(downloads, needs).catch((e) => needs ? contentFor(downloads) : Promise.reject(e)), // as kept offline
    loadFonts(data.fonts.split(" ")), file]);
  setExportContent({ lessons, texts, fonts });
  keep(data.root, player, suffix);
  noteDownloaded(player, url);
  if (isStandIn) prefetchCanvas(modules.canvas, suffix);
  return loaded;
}

async function start() {
  const w = wanted();
  speak(w.lang);
  onSpeak(choices);
  // What a script of the reader's, or a test, may use: say lines, read the last status, and see
  // what the picture costs.
  window.highwater = { host, say, last: null, resting, turns, cost: () => program()?.cost() };
  wireLessonFiles();
  guard(lost);
  gate();
  measure();
  spare();
  wire();
  const keys = new Link(address());
  showWayBack({ lesson: keys.get("lesson") ?? "", variant: keys.get("variant") ?? "", stop: keys.get("at") ?? "" });
  const ability = painter();
  const choice = choosePlayer(ability, modules);
  const firstPicture = opensLinkedHistory() ? showSandboxEarly(choice.then(({ isAtHand }) => isAtHand)) : showLinkedStill();
  if (html.dataset.watch) {
    new EventSource(html.dataset.watch).addEventListener("built", () => location.reload());
  }
  const run = () => runProgram((progress) => download(ability, choice, firstPicture, progress));
  // A reload would lose what the reader has typed and pressed in a sandbox that has not started yet.
  $("retry").addEventListener("click", () => html.dataset.early && !hasStarted ? run() : location.reload());
  await run();
}

async function runProgram(downloadAll) {
  hideFailure();
  const wait = waiting();
  try {
    const { go, instance } = await downloadAll(wait.progress);
    hasStarted = true;
    wait.started();
    await go.run(instance);
    throw new Failure("ended");
  } catch (e) {
    disconnect();
    fail(e);
  } finally {
    wait.done();
  }
}

start();
