// What a figure and the page around it say to each other; docs/reference/figures.md lists the
// messages. Commands act on the figure's own simulation and on nothing else, so whoever shows the
// figure may send them; only the page that holds the frame is listened to.
import { say } from "./program.js";

const version = 1;
const framed = window.parent !== window;
let last = null;
let fault = "";

function tell(type, more = {}) {
  if (framed) window.parent.postMessage({ highwater: version, type, ...more }, "*");
}

// report tells the page around of a new moment.
export function report(s) {
  if (!framed) return;
  const first = !last;
  const moved = first || ["lesson", "stop", "step", "link"].some((k) => last[k] !== s[k]);
  last = s;
  if (first) tell("ready", { stops: s.stops.map((stop) => stop.id) });
  if (moved) {
    const { lesson, stop, step, caption, link } = s;
    tell("moment", { lesson, stop, step, caption, link, own: !!s.fork });
  }
  const wrong = s.console?.error ? `${s.console.line}: ${s.console.error}` : "";
  const stop = wrong && s.console.line.match(/^seek stop=(\S+)$/)?.[1];
  if (wrong && wrong !== fault) tell("error", { text: wrong, ...stop && { stop } });
  fault = wrong;
  askForRoom();
}

// stageHeight is the most that the picture can get in a 760x460 still.
const stageHeight = 400;
let requested = 0;

// askForRoom requests enough height for the live picture to show all that its still does.
function askForRoom() {
  const page = document.documentElement;
  const stage = document.getElementById("stage").offsetHeight;
  const missing = page.dataset.form === "figure" ? Math.max(stageHeight - stage, 0) : 0;
  const height = page.scrollHeight + missing;
  if (!last || height <= window.innerHeight || height === requested) return;
  requested = height;
  tell("resize", { height });
}

export const reportLinkError = (text) => tell("error", { text });
export const reportFailure = (text) => tell("error", { text, fatal: true });

// requestFile asks the embedding page for the lesson file.
export function requestFile() {
  tell("file");
  return new Promise((resolve) => window.addEventListener("message", ({ source, data }) => {
    if (source === window.parent && data?.highwater === version && data.file instanceof Blob) {
      resolve({ name: String(data.name), file: data.file });
    }
  }));
}

// go leads to a stop: the next one is played, so that it is seen how it comes about.
function go(id) {
  const i = last?.stops.findIndex((s) => s.id === id) ?? -1;
  if (i >= 0 && i === last.stopIndex + 1 && !last.reduced && !last.stops[i].aside) say("play");
  else if (last?.stop !== id || last.playing) say(`seek stop=${id}`);
}

// passKey gives the page a key that turns slides, if the lesson has no stop left in its direction.
export function passKey({ key, keyCode, shiftKey, target }) {
  const by = { PageDown: 1, ArrowRight: 1, PageUp: -1, ArrowLeft: -1 }[key];
  if (!framed || !by || !last || last.playing || shiftKey) return false;
  if (key.startsWith("Arrow") && target.closest("input, [role=menu]")) return false;
  const ended = by > 0 ? last.atEnd : last.beat <= (last.stops[0]?.beat ?? 0);
  if (ended) tell("key", { key, keyCode });
  return ended;
}

export function listen() {
  if (!framed) return;
  tell("loading");
  new ResizeObserver(askForRoom).observe(document.getElementById("stage"));
  window.addEventListener("message", ({ source, data }) => {
    if (source !== window.parent || data?.highwater !== version) return;
    const said = (name) => (typeof data[name] === "string" ? data[name].trim() : "");
    if (said("lang")) say(`lang ${said("lang")}`);
    if (said("theme")) say(`theme ${said("theme")}`);
    if (said("do")) say(said("do"));
    if (said("moment")) go(said("moment"));
  });
}
