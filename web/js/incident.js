// The "What happened" panel of a running cluster: the whole outcome, with all repairs and settings.
// It opens on request. The status arrives ten times a second, so nodes are updated in place: a
// click that has begun must find its button still there.
import { byID, childrenOf, el, keyed, part, rich, setAttribute, text } from "./dom.js";
import { showOutcome } from "./incident-outcome.js";
import { program } from "./program.js";
import { t } from "./say.js";
import { pageAddress, sharedLink } from "./share-formats.js";
import { copyable, heading, ownKeys, refusesToShare } from "./share-parts.js";
import { copyText } from "./snippet.js";

/**
 * @typedef {{text: string, line: string}} Item a damaged record
 * @typedef {{kind: string, text: string, cause: string, listLine: string, records: Item[],
 *   folded?: boolean}} Damage
 * @typedef {object} Incident
 * @property {import("./incident-outcome.js").Card | null} outcome
 * @property {import("./incident-outcome.js").Again | null} again
 * @property {Damage[]} damage
 */

const html = document.documentElement;

/** Finds the address of a link in Markdown. */
const markdownTarget = /(?<=\]\(<)[^>]+/g;

/** @typedef {{incident?: Incident, panel: string, lang: string, lesson: string}} Status */
/** @type {Status | null} */
let status = null;
/** While a pointer is down in the panel, the outcome keeps its size, and so nothing moves. */
let pressed = false;

export function wireIncident() {
  byID("incident-copy").addEventListener("click", copyReport);
  byID("incident").addEventListener("pointerdown", () => {
    const result = byID("incident-result");
    pressed = true;
    result.style.flex = `0 0 ${result.getBoundingClientRect().height}px`;
  });
  for (const type of ["pointerup", "pointercancel"]) {
    document.addEventListener(type, () => {
      setTimeout(release); // after the click
    });
  }
}

function release() {
  const wasPressed = pressed;
  pressed = false;
  byID("incident-result").style.flex = "";
  if (wasPressed && status) showIncident(status);
}

/** @param {Status} next */
export function showIncident(next) {
  status = next;
  const { incident } = next;
  const open = Boolean(incident) && next.panel === "incident";
  showState(incident ? open ? "open" : "" : null);
  if (!incident) return;
  byID("incident-open").classList.toggle("damaged", /bad|warn/.test(incident.outcome?.tone ?? ""));
  if (pressed || !open) return;
  showOutcome(incident);
  showDamage(incident.damage);
}

/** @param {"open" | "" | null} state null in a lesson whose clock stands still */
function showState(state) {
  const previous = html.getAttribute("data-incident");
  if (state === previous) return;
  const hadFocus = byID("incident").contains(document.activeElement);
  setAttribute(html, "data-incident", state);
  byID("incident-open").setAttribute("aria-expanded", String(state === "open"));
  if (state === "open") byID("incident-close").focus({ preventScroll: true });
  else if (previous === "open" && hadFocus) opener().focus({ preventScroll: true });
}

/** @returns {HTMLElement} the button that opens the panel */
const opener = () => document.querySelector("#offers [data-id=more]") ?? byID("incident-open");

/** Damage of one kind opens together. The list that was asked for comes into view. */
function showDamage(/** @type {Damage[]} */ damage) {
  const list = byID("incident-damage");
  const open = () => childrenOf(list).filter((node) => node.lastChild?.firstChild);
  const before = open();
  keyed(list, damage, (_, i) => i, createDamage, updateDamage);
  const opened = open().filter((node) => !before.includes(node));
  const wanted = opened.find((node) => node.contains(document.activeElement)) ?? opened[0];
  if (wanted) wanted.scrollIntoView({ block: "nearest" });
}

const createDamage = () =>
  el("li", {}, el("p", { class: "what" }), el("p"), el("button", { type: "button" }), el("ul"));

/** @param {HTMLElement} node @param {Damage} damage */
function updateDamage(node, damage) {
  const [what, cause, toggle, records] = childrenOf(node);
  const open = damage.records.length > 0;
  part(what, damage.text, rich);
  what.hidden = Boolean(damage.folded);
  part(cause, damage.cause, rich);
  text(toggle, t(open ? "incident-hide-records" : "incident-show-records"));
  toggle.hidden = !damage.listLine;
  toggle.dataset.say = damage.listLine;
  toggle.setAttribute("aria-expanded", String(open));
  keyed(records, damage.records, (_, i) => i,
    () => el("li", {}, el("button", { type: "button" })), (item, record) => {
      const [button] = childrenOf(item);
      part(button, record.text, rich);
      button.dataset.say = record.line;
    });
}

/** Without access to the clipboard, a dialog shows the report, selected. */
async function copyReport() {
  const simulator = program();
  if (!simulator || !status || refusesToShare()) return;
  const report = simulator.incidentReport(pageAddress(status))
    .replace(markdownTarget, (/** @type {string} */ link) => String(sharedLink(link)));
  if (await copyText(byID("incident-copy"), report, t("copied"))) return;
  /** @type {HTMLDialogElement} */
  const dialog = el("dialog", { id: "report-dialog", class: "sharing", "aria-label": t("happened") },
    el("div", { class: "rows" }, heading(t("happened"), () => dialog.close()),
      el("p", {}, t("incident-copy-by-hand")), copyable(report)));
  dialog.addEventListener("close", () => dialog.remove());
  ownKeys(dialog);
  document.body.append(dialog);
  dialog.showModal();
  getSelection()?.selectAllChildren(dialog.querySelector("pre") ?? dialog);
}
