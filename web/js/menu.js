// Shows the open menu beside its object, and the action bar. The program owns the
// entries; this file owns placement and keyboard focus.
import { el, part } from "./dom.js";
import { hasExporter } from "./export.js";
import { say } from "./program.js";
import { t } from "./say.js";

/**
 * @typedef {{id: string, label: string, line: string, opens: boolean, current: boolean,
 *   reason: string}} Item
 * @typedef {{line: string, title: string, back: string, items: Item[], anchor: number[]}} Menu
 * @typedef {{id: string, label: string, short: string, line: string, on: boolean, off: boolean,
 *   reason: string}} Control
 */

const margin = 8;

/** @type {HTMLElement} */
const popup = el("div", { id: "object-menu", role: "menu", tabindex: "-1", hidden: true });

/** @type {Menu | null} */
let shown = null;

/** Selector of the element that gets the focus back. */
let opener = "#stage";

/** The click that ends a tap on the stage must not activate a menu that opened under the finger. */
let pressedOutside = false;

/** An action was chosen and the menu is about to close: a double click must not repeat it. */
let acting = false;

/** @param {string} selector */
const find = (selector) => /** @type {HTMLElement | null} */ (document.querySelector(selector));

/** Adds the menu to the page and installs the ways to operate and dismiss it. */
export function wireMenu() {
  find("#main")?.append(popup);
  popup.addEventListener("keydown", onKey);
  popup.addEventListener("click", (event) => {
    if (acting || pressedOutside && event.detail > 0) event.stopPropagation();
    else if (event.target instanceof Element) {
      acting = event.target.closest("[data-say^='do ']:not([aria-disabled])") !== null;
    }
  });
  document.addEventListener("pointerdown", ({ target }) => {
    if (!(target instanceof Element)) return;
    pressedOutside = !popup.contains(target);
    if (shown && pressedOutside && !target.closest("#stage, [data-say='menu']")) say("menu");
  });
  document.addEventListener("click", ({ target }) => {
    const key = target instanceof Element && !popup.contains(target) &&
      target.closest("[data-say^='menu ']")?.getAttribute("data-key");
    if (key) opener = `[data-key="${CSS.escape(key)}"]`;
  }, true);
  window.addEventListener("resize", place);
  window.addEventListener("scroll", place);
}

/** @param {Control[]} controls */
export function showActionBar(controls) {
  part(find("#action-bar"), controls, () => controls.map((c) => el("button", {
    type: "button", "data-key": c.id, "data-id": c.id, "data-say": c.line,
    title: c.reason || c.label, "aria-disabled": c.off && "true",
    "aria-haspopup": !c.short && "menu", "aria-expanded": !c.short && String(c.on),
  }, c.short || c.label)));
}

/** @param {Menu | null} menu */
export function showMenu(menu) {
  const previous = shown;
  shown = menu;
  acting = false;
  if (!menu) {
    if (!previous) return;
    if (popup.contains(document.activeElement)) find(opener)?.focus({ preventScroll: true });
    popup.hidden = true;
    opener = "#stage";
    return;
  }
  popup.hidden = false;
  popup.dataset.page = menu.line;
  popup.setAttribute("aria-label", menu.title);
  part(popup, menu, () => [heading(menu), offered(menu.items).map(entry)]);
  place();
  if (previous?.line === menu.line) return;
  const items = [...popup.querySelectorAll("button")].filter((b) => b.parentElement === popup);
  const returned = previous?.back === menu.line;
  popup.scrollTop = 0;
  (items.find((b) => returned && b.dataset.say === previous?.line) ?? items[0])?.focus();
}

/**
 * "Your cluster" needs the exporter, and is often all that the scenarios of a machine have. So they
 * are left out without it. The full picture has a button for them too, and the entry then says why.
 * @param {Item[]} items
 */
function offered(items) {
  if (hasExporter) return items;
  return items.filter((item) => item.line !== "menu * scenarios")
    .map((item) => item.line === "panel layout" ? { ...item, line: "", reason: t("layout-absent") } : item);
}

/** @param {Menu} menu */
function heading(menu) {
  /** @param {string} id @param {string} line @param {string} sign @param {string} label */
  const button = (id, line, sign, label) => el("button", {
    type: "button", role: "menuitem", tabindex: "-1", "data-id": id, "data-say": line,
    "aria-label": label,
  }, sign);
  return el("div", { class: "heading", role: "none" },
    menu.back ? button("menu-back", menu.back, "←", t("menu-back")) : null,
    el("b", { "aria-hidden": "true" }, menu.title),
    button("menu-close", "menu", "×", t("menu-close")));
}

/** @param {Item} item @param {number} index */
function entry(item, index) {
  if (!item.line && !item.reason) return el("div", { class: "section", role: "none" }, item.label);
  return el("button", {
    type: "button", role: "menuitem", tabindex: index ? "-1" : "0", "data-key": `item-${item.id}`,
    "data-id": item.id, "data-say": item.line, "aria-haspopup": item.opens && "menu",
    "aria-current": item.current && "true", "aria-disabled": item.reason !== "" && "true",
    title: item.line.startsWith("do ") && item.line.slice("do ".length),
  }, el("span", {}, item.label, item.reason ? el("small", {}, item.reason) : null));
}

/** Puts the menu beside its object if there is room, else below or above it, inside the window. */
function place() {
  const stage = find("#stage")?.getBoundingClientRect();
  if (!shown || !stage) return;
  const [x, y, w, h] = shown.anchor;
  const button = find(opener === "#stage" ? "#sandbox-bar button, html:not([data-sandbox]) #action-bar button" : opener);
  const object = w > 0 ? new DOMRect(stage.x + x, stage.y + y, w, h)
    : (button?.offsetParent ? button : find("#tools"))?.getBoundingClientRect() ?? stage;
  const maxLeft = document.documentElement.clientWidth - popup.offsetWidth - margin;
  const maxTop = window.innerHeight - popup.offsetHeight - margin;
  const before = object.left - popup.offsetWidth - margin;
  const above = object.top - popup.offsetHeight - margin;
  let { left, top } = object;
  if (w > 0 && object.right + margin <= maxLeft) left = object.right + margin;
  else if (w > 0 && before >= margin) left = before;
  else top = object.bottom + margin - maxTop > Math.max(-above, 0) ? above : object.bottom + margin;
  popup.style.left = `${Math.max(Math.min(left, maxLeft), margin)}px`;
  popup.style.top = `${Math.max(Math.min(top, maxTop), margin)}px`;
}

/** @param {KeyboardEvent} event */
function onKey(event) {
  if (event.ctrlKey || event.metaKey || event.altKey) return;
  const items = [...popup.querySelectorAll("button")].filter((b) => b.parentElement === popup);
  const at = items.findIndex((item) => item === document.activeElement);
  switch (event.key) {
    case "ArrowDown": items[(at + 1) % items.length].focus(); break;
    case "ArrowUp": items.at(Math.max(at, 0) - 1)?.focus(); break;
    case "Home": items[0].focus(); break;
    case "End": items.at(-1)?.focus(); break;
    case "ArrowRight": if (items[at]?.hasAttribute("aria-haspopup")) items[at].click(); break;
    case "ArrowLeft": if (shown?.back) say(shown.back); break;
    case "Enter": event.stopPropagation(); return; // the button handles it
    case " ": if (event.target instanceof HTMLElement) event.target.click(); break;
    case "Escape": case "Tab": say("menu"); break;
    default:
      if (event.key.length > 1) return;
      [...items.slice(at + 1), ...items]
        .find((item) => item.textContent?.toLowerCase().startsWith(event.key.toLowerCase()))?.focus();
  }
  event.preventDefault();
  event.stopPropagation();
}
