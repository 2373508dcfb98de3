// The timed list of an incident's events. It follows the moment on display until the user scrolls.
import { around, byID, childrenOf, el, keyed, part, rich, setAttribute, text } from "./dom.js";
import { t } from "./say.js";

/**
 * @typedef {object} Entry
 * @property {string} id
 * @property {string} time
 * @property {"action" | "event" | "warning" | "damage"} tone
 * @property {string} text
 * @property {string} line
 * @property {boolean} later
 * @property {{line: string, reasons: string[]}} why
 */

/** @type {HTMLElement | null} the latest entry at the moment on display */
let current = null;

/** @type {HTMLElement | null} the entry whose explanation was just opened; it stays in view */
let explained = null;

/** @type {HTMLElement | null} the list is one stop for Tab, and the arrows move in it */
let tabStop = null;

let following = true;
let pressed = false;
let lastAction = "";

/** Where the list was last seen to stand, and how high its content was. */
let scrolledTo = 0;
let contentHeight = 0;

const rewindOf = (/** @type {Element} */ entry) => childrenOf(entry)[0];

export function wireEntries() {
  const log = byID("incident-log");
  log.addEventListener("scroll", noticeScroll, { passive: true });
  log.addEventListener("pointerdown", () => { pressed = true; });
  for (const type of ["pointerup", "pointercancel"]) {
    document.addEventListener(type, () => {
      if (pressed) setTimeout(reveal); // after the click
      pressed = false;
    });
  }
  log.addEventListener("focusin", (event) => setTabStop(around(event, ".entry") ?? tabStop));
  log.addEventListener("keydown", (event) => {
    const entry = around(event, ".entry");
    const next = { ArrowUp: entry?.previousElementSibling, ArrowDown: entry?.nextElementSibling }[event.key];
    if (!next) return;
    rewindOf(next).focus();
    event.preventDefault();
  });
  byID("incident-newer").addEventListener("click", () => {
    [explained, following] = [null, true];
    if (current) rewindOf(current).focus({ preventScroll: true });
    reveal();
  });
  new ResizeObserver(() => {
    noticeScroll();
    reveal();
  }).observe(log);
}

/** @param {{entries: Entry[], omitted: string}} incident */
export function showEntries({ entries, omitted }) {
  const list = byID("incident-entries");
  noticeScroll(); // its event may come only after this update
  part(byID("incident-note"), entries.length ? omitted : t("incident-empty"), rich);
  if (!keyed(list, entries, (entry) => entry.id, create, update)) return;
  const action = entries.findLast((entry) => entry.tone === "action")?.id ?? "";
  if (action !== lastAction) [lastAction, explained, following] = [action, null, true];
  current?.removeAttribute("aria-current");
  current = childrenOf(list)[entries.findLastIndex((entry) => !entry.later)] ?? null;
  current?.setAttribute("aria-current", "step");
  if (!list.contains(document.activeElement)) setTabStop(current ?? childrenOf(list)[0] ?? null);
  reveal();
}

const create = () => el("li", {},
  el("button", { type: "button", class: "rewind", tabindex: "-1" }, el("time"), " ", el("span")),
  el("button", { type: "button", class: "why", tabindex: "-1" }), el("ol", { class: "chain" }));

/** @param {HTMLElement} node @param {Entry} entry */
function update(node, entry) {
  const [rewind, why, reasons] = childrenOf(node);
  const [time, sentence] = childrenOf(rewind);
  const open = entry.why.reasons.length > 0;
  if (open && !reasons.firstChild) explained = node;
  else if (!open && explained === node) explained = null;
  node.className = `entry ${entry.tone}${entry.later ? " later" : ""}`;
  text(time, entry.time);
  part(sentence, entry.text, rich);
  sentence.id = `entry-${encodeURIComponent(entry.id)}`;
  rewind.dataset.say = entry.line;
  rewind.title = t("incident-rewind");
  text(why, t("incident-why"));
  why.hidden = !entry.why.line;
  why.dataset.say = entry.why.line;
  why.setAttribute("aria-expanded", String(open));
  why.setAttribute("aria-describedby", sentence.id);
  part(reasons, entry.why.reasons, () => entry.why.reasons.map((reason) => el("li", {}, rich(reason))));
}

/** @param {HTMLElement | null} entry */
function setTabStop(entry) {
  tabStop?.querySelectorAll("button").forEach((button) => setAttribute(button, "tabindex", "-1"));
  entry?.querySelectorAll("button").forEach((button) => setAttribute(button, "tabindex", "0"));
  tabStop = entry;
}

function currentInView() {
  const { scrollTop, clientHeight } = byID("incident-log");
  const end = current ? current.offsetTop + rewindOf(current).offsetHeight : 0;
  return end >= scrollTop && end <= scrollTop + clientHeight + 8;
}

/**
 * Stops following if the user has scrolled away. The browser also scrolls by itself: when the lines
 * wrap anew, and when a list that stands at its end gets more room.
 */
function noticeScroll() {
  const { scrollTop, scrollHeight, clientHeight } = byID("incident-log");
  const expected = Math.min(scrolledTo, scrollHeight - clientHeight);
  const byUser = scrollHeight === contentHeight && Math.abs(scrollTop - expected) > 1;
  [scrolledTo, contentHeight] = [scrollTop, scrollHeight];
  if (!byUser) return;
  [explained, following] = [null, currentInView()];
  showNewer();
}

/** Scrolls as little as is needed, and not under a pressed button. */
function reveal() {
  const log = byID("incident-log");
  let top = log.scrollTop;
  for (const node of pressed ? [] : [following ? current : null, explained]) {
    if (!node?.isConnected) continue;
    top = Math.min(Math.max(top, node.offsetTop + node.offsetHeight - log.clientHeight), node.offsetTop);
  }
  if (top !== log.scrollTop) log.scrollTop = top;
  [scrolledTo, contentHeight] = [log.scrollTop, log.scrollHeight];
  showNewer();
}

function showNewer() {
  byID("incident-newer").hidden = currentInView() || !current ||
    current.offsetTop < byID("incident-log").scrollTop;
}
